/** Writes a PowerPoint file. Import it on demand, because it is large. */
export { createPptx } from './src/pptx/create-pptx.ts'
