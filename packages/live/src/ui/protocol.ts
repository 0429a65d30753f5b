import type { Language } from '#client/translate'
import type { SceneFrame } from '#scenes/frames'
import type { StepDrawing } from '#scenes/shapes'
import type { HistoryPosition } from '../action-history.ts'
import type { EditableField } from '../editable-fields.ts'
import type { ExerciseStatus } from '../exercises/types.ts'
import type { PageExercise } from '../exercises/ui/page-exercise.ts'
import type { LinkError } from '../open-link.ts'
import type { Pace } from '../playback-driver.ts'
import type { ComponentSwitch, SwitchCommand } from '../switches.ts'
import type { NodeSilence } from '../time-since-heartbeat.ts'
import type { ViewChange } from '../view-change.ts'
import type { Placement } from './cluster-renderer.ts'

/** A scene step and its cluster, compressed by `packages/kubernetes/src/vite/live-scenes-plugin.ts`. */
interface InitialStep {
  /** For example `node-lost/3`. */
  name: string
  cluster: string
  frames: readonly SceneFrame[]
  step: number
}

/** What the host sends to the page for display. */
export interface LiveView {
  drawing: StepDrawing
  /** In px; may be wider than the page. */
  size: { width: number; height: number }
  /** IDs of the elements that have just changed. */
  changed: readonly string[]
  switches: readonly ComponentSwitch[]
  moment: HistoryPosition
  lastChange?: ViewChange | undefined
  placement?: Placement | undefined
  /** Start of the timeline in simulated ms. `latest` is its end. */
  began: number
  latest: number
  /** Only if the scene had a node timer. */
  silence?: NodeSilence
  /** Number of actions applied at this position. */
  done: number
  pace: Pace
  /** This window runs the clock, and the others follow it. */
  leads: boolean
  /** Only for exercises. */
  exercise?: ExerciseStatus
  /** A real cluster: time can't be advanced, and there is no initial scene. */
  isReal?: boolean
}

/** `isTall` selects the portrait layout. */
export interface RenderOptions {
  language: Language
  isTall: boolean
  /** A diagnostic exercise shows only what the learner has inspected. */
  hidesCauses?: boolean
}

/** The state that windows share. */
export interface PlaybackState {
  moment: HistoryPosition
  pace: Pace
  lastChange?: ViewChange | undefined
  placement?: Placement | undefined
  /** This window ran the clock before it was remounted or reloaded, and runs it again. Never sent to other windows. */
  resumes?: true
}

export interface OutputLine {
  text: string
  isError: boolean
}

/** What is open in the terminal's editor. */
export interface EditorFile {
  name: string
  text: string
}

/** Terminal state, mirrored between windows. */
export interface ShellState {
  typed: string
  /** The last command. `printed` is its output. */
  asked: string
  printed: readonly OutputLine[]
  /** Queued commands. */
  ahead: readonly string[]
  isOpen: boolean
  /** Counts the commands, so that other windows can build the same scrollback. */
  commandCount?: number
  editor?: EditorFile | undefined
  /** The visible exercise hint, starting at 1. */
  hint?: number
}

/** The requests that a page can send to the host, with their results. */
export interface HostRequests {
  /** Loads a cluster. It answers requests immediately, but stays paused until `start` or the first action. */
  begin: (
    payload: { beginning: InitialStep } & RenderOptions & {
        /** Another window has already started it, so it keeps its state. */
        joins?: boolean
      },
  ) => void
  /** Sets up an exercise by running its `begin` commands on a step's cluster. Returns an error message on failure. */
  practise: (
    payload: { beginning: InitialStep; task: PageExercise } & RenderOptions & { joins?: boolean },
  ) => string | undefined
  /** Opens a link's cluster, or returns the error. `away` means that the required data couldn't be fetched. */
  open: (payload: { link: string } & RenderOptions) => LinkError | 'away' | undefined
  /** Returns a link to the current state, or undefined if it is too large. `isBrief` shortens it for a QR code. */
  link: (isBrief: boolean) => string | undefined
  /** Starts the clock, or mirrors another window. */
  start: (payload: { shown?: PlaybackState }) => void
  /** Runs a command line and returns its exit code. Output is sent separately as it is printed. */
  type: (line: string) => number
  interrupt: () => void
  /** Continues the command that opened the editor. Without `text`, nothing is saved. */
  closeEditor: (payload: { text?: string }) => void
  /** No window shows this cluster any more. If it is served, kubectl loses access to it. */
  leave: (beginning: string) => void
  /** Returns completions for the last word. */
  complete: (line: string) => string[]
  turn: (turn: SwitchCommand) => void
  /** Reveals switches or objects, by the keys of `ExerciseStatus.inspected`. `*` reveals everything. */
  inspect: (keys: readonly string[]) => void
  /** Redraws the running cluster in the portrait or the landscape layout. */
  setLayout: (payload: { isTall: boolean }) => void
  /** Returns a card's editable fields. */
  fields: (card: string) => Partial<Record<EditableField, string>>
  /** Returns the API server's message if it rejects the change. */
  edit: (payload: { card: string; field: EditableField; value: string }) => string | undefined
  go: (time: number) => void
  pace: (pace: Pace) => void
  /** Skips to the next visible change. */
  leap: (payload: null) => void
  /**
   * `wasFollowing` is the page's state when it sent the request. If the cluster leads by now, the request is outdated.
   */
  follow: (shown: PlaybackState & { wasFollowing?: boolean }) => void
}

export type RequestName = keyof HostRequests
export type RequestPayload<N extends RequestName> = Parameters<HostRequests[N]>[0]
export type RequestResult<N extends RequestName> = ReturnType<HostRequests[N]>

export type HostRequest = { [N in RequestName]: { call: number; name: N; payload: RequestPayload<N> } }[RequestName]
export type HostMessage =
  | { view: LiveView }
  | { editor: EditorFile | null }
  | { printed: string; isError: boolean }
  | { call: number; answer: unknown }

/** The Vite HMR event that carries these messages when the dev server is the host. */
export const HMR_CHANNEL = 'podium:cluster'
