/** Reports progress and problems in the terminal. */
export type { Problem } from './src/build/format-problems.ts'
export { formatProblem } from './src/build/format-problems.ts'
export { formatCount, logProgress, logSummary } from './src/build/log.ts'
export { withProgress } from './src/build/progress.ts'
export { formatSetVariable } from './src/format-shell-command.ts'
