/** The timeline of each stage of the scheduling chart, in ms from the click. */
import { CHANGE, LEAD, TRIP } from '../motion-presets.ts'

// `pending`: the watch event arrives, then the pod's requests are compared with what the nodes have left.
export const POD_REQUESTS_AT = LEAD + TRIP + CHANGE
export const REQUESTED_AT = POD_REQUESTS_AT + CHANGE
export const FREE_AT = POD_REQUESTS_AT + TRIP

// `filter`: the pod drops onto every node. The rejections and their reasons come before the ticks.
const VERDICT_DELAY = 100
export const LANDED_AT = LEAD + TRIP
export const REJECTED_AT = LANDED_AT + VERDICT_DELAY
export const REASONS_AT = REJECTED_AT + CHANGE
export const ACCEPTED_AT = REASONS_AT + TRIP

// `score` and `total`: the headings appear, then the bars grow one column at a time.
export const HEADINGS_AT = LEAD + CHANGE
export const COLUMN_DURATION = 450

export function getColumnTime(columnIndex: number): number {
  return LEAD + TRIP + columnIndex * COLUMN_DURATION
}

// `bind`, `preempt` and `unschedulable`: the scheduler's write travels to the API server.
export const WRITE_SENT_AT = HEADINGS_AT + CHANGE
export const WRITTEN_AT = WRITE_SENT_AT + TRIP
export const POD_PLACED_AT = WRITTEN_AT + CHANGE

// `next`: a further replica's verdicts and scores replace the last one's. Then it is bound, as in `bind`.
export const RESCORED_AT = LEAD + CHANGE
