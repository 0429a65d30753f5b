/** What the recorder returns, and the helpers that read it. They don't load kubectl. */
export type { ClusterState, PodState, WorkloadState } from './src/record/cluster-state.ts'
export { formatOutput } from './src/record/format-output.ts'
export { getCachedResource, getCurrentRevision } from './src/record/observe-revisions.ts'
export type { PodName, PodNames } from './src/record/pod-names.ts'
export { assignLetters, letterGeneratedPods } from './src/record/pod-names.ts'
export type * from './src/record/recording.ts'
export { CommandError } from './src/record/recording.ts'
