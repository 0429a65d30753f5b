/** Reads a diagram's name and steps from its source. */
export { getDiagramName } from './src/mermaid/diagram-name.ts'
export { parseSteps } from './src/mermaid/parse-highlight-steps.ts'
