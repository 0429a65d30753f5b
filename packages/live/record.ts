/** The recorder behind scene blocks, watches and labs. It loads kubectl, so import it on demand. */
export { readListedCommand } from './src/record/read-commands.ts'
export type { Recorder, RecorderOptions } from './src/record/recorder.ts'
export { createRecorder, endSetup, recordCommand } from './src/record/recorder.ts'
export { listRefusedEvictions } from './src/record/run-command.ts'
export { startRecordedCluster } from './src/record/start-cluster.ts'
