/** Runs a scene's script in Node, and saves each step's cluster. */
export type { Chapter, RunningChapter } from './src/frames/play-chapter.ts'
export { playChapter } from './src/frames/play-chapter.ts'
