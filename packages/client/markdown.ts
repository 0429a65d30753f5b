/** Renders a slide's Markdown to HTML. */
export type { ComponentTag } from './src/renderer/inspect-markdown.ts'
export { inspectMarkdown } from './src/renderer/inspect-markdown.ts'
export { renderSlots } from './src/renderer/render-markdown.ts'
