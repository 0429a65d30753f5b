export { findHiddenParts } from './index.ts'
