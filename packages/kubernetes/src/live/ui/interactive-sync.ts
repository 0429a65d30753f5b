import type { SessionMessage } from './session-state.ts'
import { useNav } from '@slidev/client'
import { createTransport, readAfterReload, saveForReload } from '#client/window-sync'
import { getSessionMessages, leaveSlide, receiveMessage, setPresentation } from './session-store.ts'

const WINDOW_ID_KEY = 'podium:window-id'

interface InteractiveSyncOptions {
  /** Default: true. */
  canSend?: () => boolean
  canReceive?: () => boolean
  toggleBlackScreen?: () => void
}

/** Shares interactive mode with the other windows of the talk. */
export function syncInteractiveMode(options: InteractiveSyncOptions = {}): void {
  const { canSend = () => true, canReceive = () => true, toggleBlackScreen } = options
  const { send, listen } = createTransport<SessionMessage>('interactive', getSessionMessages)
  const windowId = readAfterReload<string>(WINDOW_ID_KEY) ?? Math.random().toString(36).slice(2)
  saveForReload(WINDOW_ID_KEY, windowId)
  setPresentation({ windowId, canSend, send, toggleBlackScreen })
  listen(message => canReceive() && receiveMessage(message))
}

/** Ends interactive mode at every slide change. For decks where nothing tells a person's steps from other changes. */
export function endSessionsOnNavigation(): void {
  useNav().router.afterEach((to, from) => {
    if (from.params.no !== undefined && to.params.no !== from.params.no) leaveSlide(false)
  })
}
