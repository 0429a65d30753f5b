/** This window's interactive sessions. They outlive the components, which Slidev remounts when the deck changes. */
import type { OpenControls, Session, SessionMessage } from './session-state.ts'
import { applySessionMessage, createSessionState, toSessionMessages } from './session-state.ts'

/** What interactive mode needs from the presentation around it (`packages/live/src/ui/interactive-sync.ts`). */
export interface Presentation {
  /** Stays the same across a reload. */
  windowId: string
  /** Whether this window may steer the others. */
  canSend: () => boolean
  send: (message: SessionMessage) => void
  /** Missing if the deck has no presenter mode. */
  toggleBlackScreen?: (() => void) | undefined
}

/** A mounted scene or exercise. */
interface SessionView {
  scene: string
  /** Whether it is in interactive mode. */
  isOpen: () => boolean
  /** Called when another window has changed the scene's session, or it has ended. */
  onChange: () => void
}

const state = createSessionState()
/** Sessions that ended because this window moved on, which may have been a stray click. By scene. */
const suspended = new Map<string, Session>()
const views = new Set<SessionView>()
let presentation: Presentation = { windowId: '', canSend: () => false, send: () => {} }

export function setPresentation(value: Presentation): void {
  presentation = value
}

export const getPresentation = (): Presentation => presentation
export const getSession = (scene: string): Session | undefined => state.running.get(scene)
export const getOpenControls = (scene: string): OpenControls | undefined => state.controls.get(scene)
export const getSessionMessages = (): SessionMessage[] => toSessionMessages(state)

/** Whether a session still runs the cluster of this step. */
export function isClusterInUse(beginning: string): boolean {
  return [...state.running.values()].some(session => session.beginning === beginning)
}

/** Returns a function that unregisters the view. */
export function registerView(view: SessionView): () => void {
  views.add(view)
  return () => views.delete(view)
}

const findViews = (scene: string) => [...views].filter(view => view.scene === scene)

export function receiveMessage(message: SessionMessage): void {
  if (applySessionMessage(state, message))
    findViews(message.type === 'update' ? message.session.scene : message.scene).forEach(view => view.onChange())
}

export function publishMessage(message: SessionMessage): void {
  if (applySessionMessage(state, message) && presentation.canSend()) presentation.send(message)
}

/** Ends a session in all windows. A window that may not steer only forgets it, and rejoins with the next update. */
export function endSession(scene: string): void {
  const session = getSession(scene)
  if (session && presentation.canSend()) publishMessage({ type: 'end', scene, id: session.id })
  state.running.delete(scene)
  findViews(scene).forEach(view => view.onChange())
}

/** Ends a session, but lets `takeSuspendedSession` continue it. */
export function suspendSession(scene: string): void {
  const session = getSession(scene)
  if (session) suspended.set(scene, session)
  endSession(scene)
}

/** Returns, once, the suspended session that started from this step. */
export function takeSuspendedSession(scene: string, beginning: string): Session | undefined {
  const session = suspended.get(scene)
  if (session?.beginning !== beginning) return undefined
  suspended.delete(scene)
  return session
}

/**
 * Call when a person moves to another slide.
 * @param movesAllWindows whether the other windows move too. If not, sessions that only they show go on.
 */
export function leaveSlide(movesAllWindows: boolean): void {
  for (const scene of [...state.running.keys()]) {
    if (movesAllWindows || findViews(scene).some(view => view.isOpen())) suspendSession(scene)
    else state.running.delete(scene)
  }
}
