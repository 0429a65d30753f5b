/** The duration of a scene's `sleep`. It doesn't load the Markdown parser. */
export { MAX_SLEEP_SECONDS, parseSleepSeconds, SLEEP_USAGE } from './src/transform/scene-blocks/sleep-duration.ts'
