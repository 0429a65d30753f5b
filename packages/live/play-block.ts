/** Simulates a scene block, in Node or in a browser. */
export { createFrames } from './src/scene-block/create-frames.ts'
export { playSceneBlock } from './src/scene-block/play-scene-block.ts'
