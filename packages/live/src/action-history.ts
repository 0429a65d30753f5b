/**
 * A running cluster is defined by its initial state and a list of timed actions. The simulator is deterministic, so
 * rewinding, branching, links and window sync all work by replaying that list.
 */
import type { ApiRequest } from '#cluster/apiserver'
import type { CpuLoad } from '#cluster/simulation'
import type { TerminalChanges } from '#cluster/terminal'
import type { SwitchCommand } from './switches.ts'

/** A user action: an API write, a component's switch, a load, a new Node's machine, or a change in the terminal. */
export interface ClusterAction {
  /** Simulated time in ms. */
  at: number
  /** Timeline label. If a command sends several requests, only the first has one. */
  name?: string
  does: ApiRequest | SwitchCommand | { load: CpuLoad } | { join: string } | { terminal: TerminalChanges }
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
