/** The tags, their props and the scenes that they stand for. */
export type { SceneTag } from './src/scene-tags.ts'
export { getTagInput, isSceneTag, listTagProps, SCENE_TAGS, withCaptionsProp, withTagScene } from './src/scene-tags.ts'
