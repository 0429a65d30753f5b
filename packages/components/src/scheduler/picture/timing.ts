/** The timeline of each stage of the scheduling chart, in ms from the click. */
import type { SchedulingChart } from '#scenes/frames'
import { CHANGE, LEAD, TRIP } from '#scenes/charts'
import { showsOnlyFreeShare } from '../script/scheduler-plugins.ts'

/** `pending`: the watch event has arrived. `filter`: the pod has dropped onto every node. */
export const ARRIVED_AT = LEAD + TRIP

// The scheduler's write travels to the API server. Then the victims leave, and the pod moves.
export const WRITE_SENT_AT = LEAD + TRIP
export const WRITTEN_AT = WRITE_SENT_AT + TRIP
export const POD_MOVES_AT = WRITTEN_AT + CHANGE
export const POD_LANDS_AT = POD_MOVES_AT + TRIP

const ROW_DURATION = 450
const SHARE_ROWS = 2

/** The rows are filled in from the top. Before a write they appear together, so that it comes after them. */
export function getRowTime(chart: SchedulingChart, index: number): number {
  const { stage } = chart
  // The shares are there from the step before, so their mean needn't wait for them.
  if (stage === 'total' && showsOnlyFreeShare(chart)) return LEAD + Math.max(0, index - SHARE_ROWS) * ROW_DURATION
  if (stage === 'pending') return ARRIVED_AT
  if (stage === 'filter') return ARRIVED_AT + index * ROW_DURATION
  return ['required', 'score', 'preferred', 'total'].includes(stage) ? LEAD + index * ROW_DURATION : LEAD
}
