/** The running times in a deck's notes. It doesn't load the Markdown parser. */
export type { SlideTiming } from './src/layout/slides/running-times.ts'
export { formatDuration, formatTimer, formatTiming, listTimings } from './src/layout/slides/running-times.ts'
