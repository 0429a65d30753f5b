/** The messages between pages and the dev server. */
export type { HostRequest, ShellState } from './src/ui/protocol.ts'
export { HMR_CHANNEL } from './src/ui/protocol.ts'
export { STEPS_PATH } from './src/ui/real-cluster/protocol.ts'
export type { OpenControls, Session, SessionMessage } from './src/ui/session-state.ts'
export { applySessionMessage, createSessionState, toSessionMessages } from './src/ui/session-state.ts'
