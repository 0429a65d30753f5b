/** Reads terminal sessions for the highlighter. Slides don't load it. */
export { extractCommands, listSessionCommands } from './src/text/code/session-commands.ts'
