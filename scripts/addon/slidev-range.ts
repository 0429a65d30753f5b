/**
 * Slidev refuses to start outside this range, so it ends at a major version. Try the packed addon on a new one before
 * you include it.
 */
export const SLIDEV_RANGE = '>=52.20.1 <54.0.0'
