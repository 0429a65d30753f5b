/** Converts HTML to Markdown. */
export { htmlToMarkdown } from './src/converters/html-to-markdown.ts'
