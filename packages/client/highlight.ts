/** Highlights code as Slidev does. Import it on demand, because it is large. */
export { createHighlighter } from './src/renderer/create-highlighter.ts'
export { highlightCode } from './src/renderer/highlight-code.ts'
export { encodeCommands, findContinuedLines } from './src/shared/continued-commands.ts'
