/** Escapes and formats text, without a framework. */
export { escapeHtml } from '#base/html'
export { renderInlineCode, splitInlineCode } from './src/inline-code.ts'
export { getCountedLayout, getPageCounter } from './src/slide/page-counter.ts'
