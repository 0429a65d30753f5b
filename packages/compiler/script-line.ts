/** Parses `$ `, `! ` and `sleep` in a scene's commands. It doesn't load the Markdown parser. */
export { MAX_SLEEP_SECONDS, parseScriptLine, SLEEP_USAGE } from './src/transform/scene-blocks/parse-script-line.ts'
