/** Resolves an article's scene blocks for the compiler. */
export { embedFiles } from './src/scene-block/embed-files.ts'
export { publishBlock } from './src/scene-block/publish-block.ts'
export { resolveSceneBlock } from './src/scene-block/resolve-scene-block.ts'
