/** The scene step where the cluster is idle with three pods. Exercises, and scenes without a cluster, start from it. */
export const DEFAULT_CHECKPOINT = 'the-board/2'
