/** Reads a Jupyter notebook, and tells which of its cells are hidden. */
export { parseNotebook } from './src/converters/notebook/parse-notebook.ts'
export { isPrivateCell } from './src/converters/notebook/visibility.ts'
