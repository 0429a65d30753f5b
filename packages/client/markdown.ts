/** Renders a slide's Markdown to HTML. */
export { renderSlots } from './src/renderer/render-markdown.ts'
