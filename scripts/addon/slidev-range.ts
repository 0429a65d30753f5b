/** Slidev refuses to start outside this range. Try the packed addon on a version before you include it. */
export const SLIDEV_RANGE = '>=52.20.1 <53.6.0'
