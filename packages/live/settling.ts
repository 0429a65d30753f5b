/** Finds the time at which a cluster stops changing. */
export { findSettledTime, STILL_CHANGING } from './src/record/settle.ts'
