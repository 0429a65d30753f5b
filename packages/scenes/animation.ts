/** Shows and animates a drawing without Vue. */
export type { MountedDrawing } from './src/player/mounted-drawing.ts'
export { adoptDrawing, mountDrawing, renderDrawingMarkup, showDrawing } from './src/player/mounted-drawing.ts'
export type { TransitionSelector } from './src/player/play-transitions.ts'
export { createTransitionPlayer } from './src/player/play-transitions.ts'
