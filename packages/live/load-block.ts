/** A scene block's cached frames. It loads the simulator on demand. */
export { getBlockName, isBlockName } from './src/scene-block/block-name.ts'
export { loadBlockCheckpoints, loadBlockFrames, loadBlockLinks } from './src/scene-block/load-scene-block.ts'
export type { PublishedBlock } from './src/scene-block/published-block.ts'
