/** The state of interactive mode. Every window and the dev server derive their copy from the same messages. */
import type { ControlState } from '#scenes/slide'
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
  shown: Omit<PlaybackState, 'resumes'>
  shell?: ShellState | undefined
}

/** A scene's controls while they are open. */
export interface OpenControls {
  /** The scene's step when they opened. */
  slideStep: number
  state: ControlState
  /** The step of the changed scene. Defaults to the one with the result. */
  step?: number | undefined
  /** The text in the command field. */
  typed?: string | undefined
}

export type SessionMessage =
  | { type: 'controls'; scene: string; controls?: OpenControls | undefined }
  | { type: 'update'; session: Session }
  | { type: 'shell'; scene: string; id: string; shell: ShellState }
  | { type: 'end'; scene: string; id: string }

export interface SessionState {
  /** By scene. */
  running: Map<string, Session>
  /** IDs of recently ended sessions, which an update that was still in flight must not restart. */
  ended: string[]
  /** By slide number and scene: `19/scheduler-decision`. */
  controls: Map<string, OpenControls>
}

const MAX_REMEMBERED = 50

export function createSessionState(): SessionState {
  return { running: new Map(), ended: [], controls: new Map() }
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

function applyControls(state: SessionState, scene: string, controls: OpenControls | undefined): boolean {
  // Only the current slide has open controls.
  if (controls) state.controls = new Map([[scene, controls]])
  else state.controls.delete(scene)
  return true
}

/** Applies a message to the state. Returns false if the message is outdated. */
export function applySessionMessage(state: SessionState, message: SessionMessage): boolean {
  if (message.type === 'update') return applyUpdate(state, message.session)
  if (message.type === 'controls') return applyControls(state, message.scene, message.controls)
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
export function toSessionMessages(state: SessionState): SessionMessage[] {
  return [
    ...[...state.running.values()].map((session): SessionMessage => ({ type: 'update', session })),
    ...[...state.controls].map(([scene, controls]): SessionMessage => ({ type: 'controls', scene, controls })),
  ]
}
