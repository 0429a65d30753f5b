/** Converts an audit log to a recording, and a recording to steps. */
export { buildRecordingSteps, getStepsBetween, removeMessages } from './src/recording/build-steps.ts'
export type { RecordingCue } from './src/recording/cluster-story.ts'
export { collectDisclosedNames, formatDisclosedNames } from './src/recording/disclosed-names.ts'
export { convertAuditLog } from './src/recording/from-audit-log.ts'
export { parseAuditRecord } from './src/recording/parse-audit-log.ts'
export type { JsonRecord } from './src/recording/split-json-records.ts'
export { createRecordSplitter, MAX_RECORD_LENGTH } from './src/recording/split-json-records.ts'
