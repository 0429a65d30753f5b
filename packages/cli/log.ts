export { formatSetVariable } from './src/format-shell-command.ts'
/** Reports progress and problems in the terminal. */
export type { Problem } from './src/log/format-problems.ts'
export { formatProblem } from './src/log/format-problems.ts'
export { formatCount, logProgress, logSummary } from './src/log/log.ts'
export { withProgress, yieldToProgress } from './src/log/progress.ts'
export { assertPublishable } from './src/log/publication-gate.ts'
