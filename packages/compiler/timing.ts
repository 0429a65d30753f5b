/** The running times in a deck's notes. It doesn't load the Markdown parser. */
export { formatTiming, listTimings } from './src/slides/running-times.ts'
