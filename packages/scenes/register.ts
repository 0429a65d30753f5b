/** Hands a drawn scene to `<Scene>`, with the player and its styles. */
export type { SceneData } from './src/player/played-scene.ts'
export { createPlayedScene, registerScene } from './src/player/played-scene.ts'
