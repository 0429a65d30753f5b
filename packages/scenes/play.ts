/** Runs a scene's script, in Node or in a browser. */
export { migrateSceneInput } from './src/frames/migrate-input.ts'
export { playInput } from './src/frames/play-input.ts'
export { playScene, playWithCheckpoints, prepareAndPlay } from './src/frames/play.ts'
