/** The state of interactive mode. Every window and the dev server derive their copy from the same messages. */
import type { PlaybackState, ShellState } from './protocol.ts'

/** One run of interactive mode on a scene or exercise. */
export interface Session {
  id: string
  /** Name of the scene, or `task/ID`. A scene has at most one session. */
  scene: string
  /** The step that the cluster started from: `node-lost/3`. */
  beginning: string
  /** The step has no cluster of its own and uses the default one. */
  isRest: boolean
  /** ID of the window that runs the cluster's clock. */
  leader: string
  /** Increases with each new leader, so that the previous leader's late updates can be ignored. */
  term: number
  shown: PlaybackState
  shell?: ShellState | undefined
}

export type SessionMessage =
  | { type: 'update'; session: Session }
  | { type: 'shell'; scene: string; id: string; shell: ShellState }
  | { type: 'end'; scene: string; id: string }

export interface SessionState {
  /** By scene. */
  running: Map<string, Session>
  /** IDs of recently ended sessions, which an update that was still in flight must not restart. */
  ended: string[]
}

const MAX_REMEMBERED = 50

export function createSessionState(): SessionState {
  return { running: new Map(), ended: [] }
}

function applyUpdate({ running, ended }: SessionState, session: Session): boolean {
  const current = running.get(session.scene)
  const isSameSession = current?.id === session.id
  if (ended.includes(session.id) || (isSameSession && session.term < current.term)) return false
  // Any window may type, so the leader's copy of the command line can be outdated.
  running.set(session.scene, isSameSession ? { ...session, shell: current.shell ?? session.shell } : session)
  const [oldest] = running.keys()
  if (oldest !== undefined && running.size > MAX_REMEMBERED) running.delete(oldest)
  return true
}

/** Applies a message to the state. Returns false if the message is outdated. */
export function applySessionMessage(state: SessionState, message: SessionMessage): boolean {
  if (message.type === 'update') return applyUpdate(state, message.session)
  const current = state.running.get(message.scene)
  if (message.type === 'end') {
    state.ended = [...state.ended, message.id].slice(-MAX_REMEMBERED)
    if (current?.id === message.id) state.running.delete(message.scene)
    return true
  }
  if (current?.id !== message.id) return false
  state.running.set(message.scene, { ...current, shell: message.shell })
  return true
}

/** The messages that bring a new window up to date. */
export function toSessionMessages({ running }: SessionState): SessionMessage[] {
  return [...running.values()].map(session => ({ type: 'update', session }))
}
