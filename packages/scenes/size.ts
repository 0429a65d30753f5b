/** The size of a drawing. */
export { SCENE_SIZE, VIEW_SIZE } from './src/draw/view-size.ts'
