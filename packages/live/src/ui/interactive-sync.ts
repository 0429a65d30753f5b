import type { SessionMessage } from './session-state.ts'
import { createTransport, readAfterReload, saveForReload } from '#client/window-sync'
import { deferOpenKeyWhileLoading } from './open-key.ts'
import { getSessionMessages, receiveMessage, setPresentation } from './session-store.ts'

const WINDOW_ID_KEY = 'podium:window-id'

interface InteractiveSyncOptions {
  /** Default: true. */
  canSend?: () => boolean
  canReceive?: () => boolean
  toggleBlackScreen?: () => void
}

/** Shares interactive mode with the other windows of the talk. */
export function syncInteractiveMode(options: InteractiveSyncOptions): void {
  const { canSend = () => true, canReceive = () => true, toggleBlackScreen } = options
  const { send, listen } = createTransport<SessionMessage>('interactive', getSessionMessages)
  const windowId = readAfterReload<string>(WINDOW_ID_KEY) ?? Math.random().toString(36).slice(2)
  saveForReload(WINDOW_ID_KEY, windowId)
  setPresentation({ windowId, canSend, send, toggleBlackScreen })
  listen(message => canReceive() && receiveMessage(message))
  deferOpenKeyWhileLoading()
}
