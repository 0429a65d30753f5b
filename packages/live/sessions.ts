/** Shares interactive mode among a presentation's windows. Every deck loads it. */
export { syncInteractiveMode } from './src/ui/interactive-sync.ts'
export { getOpenControls, leaveSlide, publishMessage, registerView } from './src/ui/session-store.ts'
