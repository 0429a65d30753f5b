/** Explains the answers to a question about the scheduler's choice. */
export { loadNodeFeedback } from './src/scheduler/controls/load-node-feedback.ts'
export type { NodeInput, PodInput } from './src/scheduler/input/cluster-input.ts'
export { findBlockingTaint, findFailedFilter } from './src/scheduler/input/find-failed-filter.ts'
export type { NodeQuestion } from './src/scheduler/script/explain-node-choices.ts'
