import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin, WebSocketServer } from 'vite'
import type { ZodType } from 'zod'
import type { PositionUpdate, ScreenState, SlidePosition } from '#client/slidev'
import type { RelayedState } from '../extension.ts'
import { mapPositionAfterEdit } from '#client/slidev'
import { joinSchema, onValidMessage, screenSchema, stepSchema, videoSchema } from './window-messages.ts'

/** How many deck edits a window can lag behind and still find its slide. */
const MAX_SLIDE_LISTS = 50

/** How long windows may take to reconnect after a server restart. */
const RECONNECT_GRACE_MS = 60_000

/**
 * State that survives when Slidev restarts its server and reloads this module, for example when an article gets its
 * first formula.
 */
interface SyncState {
  talk?: PositionUpdate
  screen?: ScreenState
  relayed?: RelayedState
  /** The list of slide names after each change. */
  slideLists: string[][]
}

const statesByDeck = ((globalThis as { podiumTalks?: Map<string, SyncState> }).podiumTalks ??= new Map<
  string,
  SyncState
>())

/** Creates a function that maps a position onto the current deck, even if its slide has since been removed. */
function createPositionResolver(
  getSlideNames: () => string[],
  slideLists: string[][],
): (position: SlidePosition) => SlidePosition | undefined {
  return position => {
    const names = getSlideNames()
    if (slideLists.at(-1)?.join('\n') !== names.join('\n'))
      slideLists.splice(0, slideLists.length, ...slideLists.slice(-MAX_SLIDE_LISTS), names)
    const found = names.includes(position.slide)
      ? position
      : slideLists
          .slice(1)
          .reduce((position, list, index) => mapPositionAfterEdit(position, slideLists[index]!, list), position)
    return names.includes(found.slide) ? found : undefined
  }
}

/** Passes the black screen, zoom, videos and interactive mode on to the other windows. */
function relayMessages(ws: WebSocketServer, state: SyncState): void {
  function relay<Message>(event: string, schema: ZodType<Message>, accept: (message: Message) => boolean): void {
    onValidMessage(ws, event, schema, (message, sender) => {
      if (!accept(message)) return
      for (const client of ws.clients) if (client !== sender) client.send(event, message)
    })
  }

  relay('podium:look', screenSchema, screen => {
    state.screen = screen
    return true
  })
  relay('podium:video', videoSchema, () => true)
  // A new talk replaces `state.relayed`.
  if (state.relayed) relay(state.relayed.event, state.relayed.schema, message => state.relayed!.apply(message))
}

/**
 * Stores the talk's position. A new window requests it first (`podium:join`). Navigation in any window is sent here
 * (`podium:step`) and broadcast (`podium:place`), so all windows see the same order.
 */
export function createWindowSyncPlugin(
  { data, mode, entry }: ResolvedSlidevOptions,
  createRelayedState?: () => RelayedState,
): Plugin {
  const getSlideNames = () => data.slides.map(({ frontmatter }, index) => String(frontmatter.routeAlias ?? index + 1))
  const state = statesByDeck.get(entry) ?? { slideLists: [], relayed: createRelayedState?.() }
  statesByDeck.set(entry, state)
  const resolvePosition = createPositionResolver(getSlideNames, state.slideLists)
  const windows = new Set<object>()
  const reconnectDeadline = state.talk ? Date.now() + RECONNECT_GRACE_MS : 0
  return {
    name: 'podium:window-sync',
    configureServer({ ws }) {
      if (mode !== 'dev') return
      ws.on('vite:client:disconnect', (_, client) => windows.delete(client))
      onValidMessage(ws, 'podium:join', joinSchema, (request, client) => {
        windows.add(client)
        // A window opened after all others were closed starts a new talk instead of resuming the last one.
        if (windows.size === 1 && !request.isReloaded && Date.now() > reconnectDeadline)
          Object.assign(state, { talk: undefined, screen: undefined, relayed: createRelayedState?.() })
        const { talk } = state
        const isFirstPresenter = request.isPresenter && !talk?.isPresented
        const isPresented = request.isPresenter || (talk?.isPresented ?? false)
        // A reconnecting presenter window may be ahead of the server. The audience follows the presenter, never the
        // reverse.
        const isNewest = request.isPresenter && request.isReloaded && (request.isAhead || !talk?.isPresented)
        const shared = isNewest ? resolvePosition(request) : talk && resolvePosition(talk)
        const position = (isPresented ? shared : undefined) ?? resolvePosition(request)
        const stored = shared ?? position
        state.talk = stored && { slide: stored.slide, steps: stored.steps, isPresented }
        // The window handles an unknown slide itself and joins again with a valid one.
        const { slide, steps } = position ?? request
        // The window shows its slide once it has joined, so a black screen must arrive first.
        if (state.screen) client.send('podium:look', state.screen)
        const { relayed } = state
        relayed?.listMessages().forEach(message => client.send(relayed.event, message))
        client.send('podium:joined', { slide, steps, isPresented, isNew: !talk })
        if (state.talk && (isFirstPresenter || isNewest)) ws.send('podium:place', state.talk)
      })
      onValidMessage(ws, 'podium:step', stepSchema, update => {
        const position = resolvePosition(update)
        if (!position) return
        state.talk = {
          slide: position.slide,
          steps: position.steps,
          isPresented: update.isPresented || (state.talk?.isPresented ?? false),
        }
        ws.send('podium:place', { ...state.talk, step: update.step })
      })
      relayMessages(ws, state)
    },
  }
}
