/**
 * A running cluster is defined by its initial state and a list of timed actions. The simulator is deterministic, so
 * rewinding, branching, links and window sync all work by replaying that list.
 */
import type { ApiRequest } from '#cluster/apiserver'
import type { TerminalChanges } from '#cluster/terminal'
import type { SwitchCommand } from './switches.ts'

/** A user action: a write to the API server, a component's switch, or a change of the terminal's files or variables. */
export interface ClusterAction {
  /** Simulated time in ms. */
  at: number
  /** Timeline label. If a command sends several requests, only the first has one. */
  name?: string
  does: ApiRequest | SwitchCommand | { terminal: TerminalChanges }
}

export interface ActionHistory {
  /** The initial scene step, zero-based: `node-lost/3`. */
  beginning: string
  /** In chronological order. */
  actions: readonly ClusterAction[]
}

/** A point in a history: all that another window needs to show the same cluster. */
export interface HistoryPosition {
  history: ActionHistory
  /** Simulated time in ms. */ now: number
}
