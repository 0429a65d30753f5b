/** The running times in a deck's notes. It doesn't load the Markdown parser. */
export { formatTiming, listTimings } from './src/layout/slides/running-times.ts'
