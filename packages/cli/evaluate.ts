/** Runs the current version of modules, and caches the result. */
export type { Evaluated } from './src/evaluate/evaluate-modules.ts'
export { evaluateModules } from './src/evaluate/evaluate-modules.ts'
export { toPascalCase } from './src/slidev/component-names.ts'
