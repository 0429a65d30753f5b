/** Reads and writes a recording, without the simulator. */
export { compressRecording } from './src/recording/compress.ts'
export type { Exclusions } from './src/recording/file-format.ts'
export { parseRecording, sliceByLines, sliceByTime } from './src/recording/file-format.ts'
