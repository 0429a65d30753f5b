/** Draws any scene, including the components' charts. */
export { drawPortraitScene, drawScene } from './src/draw-scene.ts'
export { drawStory } from './src/draw-story.ts'
export { loadRenderers } from './src/load-renderers.ts'
