/** Reads a user's PowerPoint template, as the second input of `pptx.ts`. */
export type { TemplateColors, UserTemplate } from './src/pptx/template/read-template.ts'
export { MAX_TEMPLATE_BYTES, readTemplate, TemplateError } from './src/pptx/template/read-template.ts'
