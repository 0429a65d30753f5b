/** Defines a command, and lets it write files safely. */
export { writeAtomically } from './src/build/atomic-write.ts'
export { backUpFile } from './src/build/safe-write/backup.ts'
export type { OutputFormat } from './src/build/safe-write/overwrite.ts'
export { assertCanOverwrite } from './src/build/safe-write/overwrite.ts'
export { resolveRealPath, statEntry } from './src/build/safe-write/real-path.ts'
export { deckArgs, defineSubcommand, loopbackPortArg, realClusterArgs } from './src/define-subcommand.ts'
export { explainListenError, parseIntegerOption, parsePort } from './src/parse-option-values.ts'
export { onShutdown } from './src/shutdown.ts'
