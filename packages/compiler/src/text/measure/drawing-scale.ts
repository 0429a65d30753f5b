/** Below this, a drawing's `small` label of 18 px has less than 14 px. */
export const MIN_DRAWING_SCALE = 14 / 18
