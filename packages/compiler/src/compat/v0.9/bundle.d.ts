export { resolveHiddenParts } from './index.ts'
