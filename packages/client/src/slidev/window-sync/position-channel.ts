import type { ViteHotContext } from 'vite/types/hot.d.ts'
import type { JoinRequest, PositionUpdate, StepUpdate } from '../../shared/talk-position.ts'
import { slidesTitle } from '@slidev/client'

/** Carries the talk's position between windows. */
export interface PositionChannel {
  /** Requests the current position. Sends this window's position, which is used if no other window is open. */
  join: (request: JoinRequest) => Promise<PositionUpdate>
  /** Broadcasts a user's navigation to all windows, including this one. */
  publish: (update: StepUpdate) => void
  listen: (onUpdate: (update: PositionUpdate) => void) => void
}

/** sessionStorage key that is set when the user navigates while the server is unreachable. */
export const UNSENT_STEP_KEY = 'podium:ahead'

/** After this time, a window shows its own slide. It follows the talk once the reply arrives. */
const JOIN_TIMEOUT_MS = 5000

/** Syncs through the dev server, which stores the position (`packages/cli/src/slidev/window-sync.ts`). */
export function createServerChannel(hot: ViteHotContext): PositionChannel {
  let onUpdate: (update: PositionUpdate) => void = () => {}
  let resolveJoin: typeof onUpdate | undefined
  let joinTimer: ReturnType<typeof setTimeout> | undefined
  let isDisconnected = false
  hot.on('vite:ws:disconnect', () => (isDisconnected = true))
  hot.on('podium:joined', (current: PositionUpdate) => (resolveJoin ?? onUpdate)(current))
  return {
    join: request =>
      new Promise(resolve => {
        clearTimeout(joinTimer)
        resolveJoin = current => {
          resolveJoin = undefined
          resolve(current)
        }
        joinTimer = setTimeout(() => resolveJoin?.({ ...request, isPresented: request.isPresenter }), JOIN_TIMEOUT_MS)
        hot.send('podium:join', request)
      }),
    publish(update) {
      if (isDisconnected) sessionStorage.setItem(UNSENT_STEP_KEY, '')
      else hot.send('podium:step', update)
    },
    listen(listener) {
      onUpdate = listener
      hot.on('podium:place', onUpdate)
    },
  }
}

/**
 * Syncs the windows of one browser, for a built site. There is no server, so an open presenter view answers position
 * requests.
 */
export function createBrowserChannel(): PositionChannel {
  const channel = new BroadcastChannel(`podium ${slidesTitle}`)
  let current: PositionUpdate | undefined
  let onUpdate: (update: PositionUpdate) => void = () => {}
  channel.onmessage = ({ data }: MessageEvent<PositionUpdate | 'where?'>) => {
    if (data === 'where?') {
      if (current?.isPresented) channel.postMessage({ ...current, step: undefined })
      return
    }

    // A reply reaches every window, and may be older than a step that this one has seen.
    const isStaleReply = data.step === undefined && current?.step !== undefined
    if (!isStaleReply) onUpdate((current = data))
  }
  return {
    async join({ slide, steps, isPresenter }) {
      channel.postMessage('where?')
      return (current = { slide, steps, isPresented: isPresenter })
    },
    publish(update) {
      channel.postMessage((current = update))
      onUpdate(update)
    },
    listen(listener) {
      onUpdate = listener
    },
  }
}
