/** The time of day on a slide, for pages, which don't load the compiler. */
export { toMinutesSinceNoon } from './src/model/clock.ts'
