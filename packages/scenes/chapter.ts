/** Runs a scene's script in Node, and saves each step's cluster. */
export type { Chapter, PlayedChapter, RunningChapter } from './src/frames/play-chapter.ts'
export { createCheckpoints, playChapter } from './src/frames/play-chapter.ts'
