/** The timeline of each stage of the scheduling chart, in ms from the click. */
import type { SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Motion } from '../drawing-pieces.ts'
import { CHANGE, fadeIn, LEAD, morph, TRIP } from './motion-presets.ts'

// `pending`: the watch event arrives, then the pod's requests are compared with what the nodes have left.
export const POD_REQUESTS_AT = LEAD + TRIP + CHANGE
export const REQUESTED_CPU_AT = POD_REQUESTS_AT + CHANGE
export const FREE_CPU_AT = POD_REQUESTS_AT + TRIP

// `filter`: the pod drops onto every node. The rejections and their reasons come before the ticks.
const VERDICT_DELAY = 100
export const LANDED_AT = LEAD + TRIP
export const REJECTED_AT = LANDED_AT + VERDICT_DELAY
export const REASONS_AT = REJECTED_AT + CHANGE
export const ACCEPTED_AT = REASONS_AT + TRIP

// `score`: the panel appears, then the nodes are scored one by one.
export const PANEL_AT = LEAD + CHANGE
const SCORE_INTERVAL = 450

export function getScoreTime(nodeIndex: number): number {
  return LEAD + TRIP + nodeIndex * SCORE_INTERVAL
}

// `total`: the bars grow by one plugin's segment at a time.
export const SEGMENT_DURATION = 350

export function getSegmentEndTime(pluginIndex: number): number {
  return LEAD + TRIP + pluginIndex * SEGMENT_DURATION
}

export function getSegmentStartTime(pluginIndex: number): number {
  return getSegmentEndTime(pluginIndex) - SEGMENT_DURATION
}

// `bind` and `unschedulable`: the scheduler's write travels to the API server.
export const WRITE_SENT_AT = PANEL_AT + CHANGE
export const WRITTEN_AT = WRITE_SENT_AT + TRIP
export const POD_PLACED_AT = WRITTEN_AT + CHANGE

// `next`: the next replica's scores replace the first one's.
export const RESCORED_AT = LEAD + 2 * CHANGE
export const NEXT_TOTAL_AT = RESCORED_AT + TRIP
export const NEXT_POD_PLACED_AT = NEXT_TOTAL_AT + CHANGE

/** When a part of the totals changes. They appear one by one in `total`, and change together in the later stages. */
export function getUpdateTime({ stage }: SchedulingChart, timeInTotalStage = 0): number {
  if (stage === 'total') return timeInTotalStage
  return stage === 'bind' ? LEAD : RESCORED_AT
}

/** The motion of a segment or its text, which moves instead of fading when the next replica is scored. */
export function getSegmentMotion(chart: SchedulingChart, timeInTotalStage?: number): Motion {
  return chart.stage === 'next' ? morph(RESCORED_AT, CHANGE) : fadeIn(getUpdateTime(chart, timeInTotalStage))
}
