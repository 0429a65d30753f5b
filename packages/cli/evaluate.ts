/** Runs a module through Vite, and caches its result. */
export { toPascalCase } from './src/slidev/component-names.ts'
export type { Evaluated } from './src/slidev/evaluate-module.ts'
export { evaluateModule } from './src/slidev/evaluate-module.ts'
