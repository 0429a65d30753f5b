/** Copies and serializes a running simulation. */
export { checkpoint, copyWithoutHistory, deserializeSimulation, serializeSimulation } from './src/checkpoint.ts'
