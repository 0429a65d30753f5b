/** Prepares a Chromium page for `render.ts`, from Node. */
export { preparePage } from './src/mermaid/prepare-page.ts'
