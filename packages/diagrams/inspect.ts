/** Tells how a diagram will be rendered, and what would be missing. */
export { chooseRenderer, hasDirectives } from './src/mermaid/choose-renderer.ts'
export { findOmissions } from './src/mermaid/find-omissions.ts'
