/** Saves the work on exercises in this browser, so that it survives a reload. */
import type { HistoryPosition } from '../../action-history.ts'
import type { PageExercise } from './page-exercise.ts'
import { getWorkKey } from '#client/site'

/** Restoring replays the history, so idle time after the last action is capped. In simulated ms. */
const MAX_IDLE_MS = 600_000

type ExerciseSetup = Pick<PageExercise, 'id' | 'begin' | 'seconds'>

export interface SavedWork {
  moment: HistoryPosition
  hint: number
  /** Stored work can lack these fields. */
  inspected?: readonly string[] | undefined
  isSolved?: boolean | undefined
}

/** Actions only make sense on the cluster that they were performed on. */
const getSetupKey = ({ begin, seconds }: ExerciseSetup): string => JSON.stringify([begin, seconds])

/** Returns undefined if there is none, it is damaged, or the exercise's setup has changed. */
export function loadWork(exercise: ExerciseSetup): SavedWork | undefined {
  try {
    const stored = localStorage.getItem(getWorkKey(exercise.id)) ?? '{}'
    const { setup, moment, hint, inspected, isSolved } = JSON.parse(stored) as SavedWork & { setup: string }
    const isValid =
      setup === getSetupKey(exercise) &&
      Number.isInteger(hint) &&
      Number.isFinite(moment.now) &&
      moment.history.beginning === `task/${exercise.id}` &&
      moment.history.actions.every(({ at, does }) => Number.isFinite(at) && does instanceof Object)
    if (!isValid) return undefined

    return { moment, hint, inspected: Array.isArray(inspected) ? inspected.map(String) : [], isSolved }
  } catch {
    return undefined
  }
}

export function saveWork(exercise: ExerciseSetup, { moment: { history, now }, ...work }: SavedWork): void {
  const moment = { history, now: Math.min(now, (history.actions.at(-1)?.at ?? 0) + MAX_IDLE_MS) }
  try {
    localStorage.setItem(getWorkKey(exercise.id), JSON.stringify({ setup: getSetupKey(exercise), moment, ...work }))
  } catch {
    // Storage is blocked or full. The exercise still works until the page closes.
  }
}

export function clearWork(id: string): void {
  try {
    localStorage.removeItem(getWorkKey(id))
  } catch {
    // Storage is blocked, so nothing was saved.
  }
}
