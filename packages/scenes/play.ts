/** Runs a scene's script, in Node or in a browser. */
export { playInput } from './src/frames/play-input.ts'
export { playScene, playWithCheckpoints, prepareAndPlay } from './src/frames/play.ts'
