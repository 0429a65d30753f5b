/** Escapes and formats text, without a framework. */
export { renderInlineCode, splitInlineCode } from './src/inline-code.ts'
export { escapeHtml } from './src/site/escape-html.ts'
export { getPageCounter } from './src/slide/page-counter.ts'
