/** Taints and tolerations, without the simulator. */
export { findUntoleratedTaints, HARD_TAINT_EFFECTS } from './src/scheduler/tolerations.ts'
