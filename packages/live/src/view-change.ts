/** Lets another window show the same view. A history alone doesn't say which changes were shown, or which was the last. */
import type { Id } from '#scenes/frames'
import type { ActionHistory } from './action-history.ts'
import type { ClusterRun } from './cluster-run.ts'
import type { ViewState } from './view-state.ts'
import { isWriter } from '#scenes/frames'
import { syncRun } from './cluster-run.ts'
import { resetViewState, updateViewState } from './view-state.ts'

/** A point in a history. An action can have the same time as the change before it. */
export interface RunPosition {
  now: number
  done: number
}

/** The last visible change, and what the view has accumulated up to it. */
export interface ViewChange {
  before: RunPosition
  after: RunPosition
  cards: Id[]
  actors: string[]
  podLetters: [name: string, letter: string][]
}

export function getRunPosition({ cluster, done }: ClusterRun): RunPosition {
  return { now: cluster.now, done }
}

export function describeViewChange(view: ViewState, before: RunPosition, after: RunPosition): ViewChange {
  const cards = view.content.cards.map(({ id }) => id)
  return { before, after, cards, actors: [...view.actors], podLetters: [...view.letters] }
}

/** Moves the run to the end of the change, with the view that the other window had there. */
export function replayViewChange(run: ClusterRun, view: ViewState, history: ActionHistory, change: ViewChange): void {
  function moveTo({ now, done }: RunPosition): void {
    syncRun(run, { history: { ...history, actions: history.actions.slice(0, done) }, now })
  }

  view.visibleIds = new Set(change.cards)
  view.actors = new Set(change.actors.filter(isWriter))
  view.letters = new Map(change.podLetters)

  moveTo(change.before)
  resetViewState(run.cluster, view)
  moveTo(change.after)
  updateViewState(run.cluster, view)
}
