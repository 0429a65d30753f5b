/** The timeline of each stage of the scheduling chart, in ms from the click. */
import type { SchedulingChart } from '#scenes/frames'
import type { JarPart } from '#scenes/jars'
import type { Box, Motion } from '#scenes/shapes'
import { CHANGE, fadeIn, LEAD, slideIn, TRIP } from '#scenes/charts'
import { round } from '#scenes/shapes'
import { isBrief } from '../script/scheduler-plugins.ts'
import { MAX_ROWS } from './row-types.ts'

/** The pod has dropped onto every node. */
const DROPPED_AT = LEAD + TRIP
const ROW_DURATION = 450
/** A pod that is tried on a node starts this far above its place, in px. */
const DROP_DISTANCE = 24

/** When the scheduler sends its write. A further replica's verdicts come first. */
export function getWriteTime({ stage }: SchedulingChart): number {
  return stage === 'next' ? LEAD + TRIP : LEAD
}

export function getWrittenTime(chart: SchedulingChart): number {
  return getWriteTime(chart) + TRIP
}

/** The rows are filled in from the top. Before a write they appear together, so that it comes after them. */
export function getRowTime({ stage }: SchedulingChart, index: number): number {
  if (stage === 'filter') return DROPPED_AT + index * ROW_DURATION
  return ['required', 'score', 'preferred', 'total'].includes(stage) ? LEAD + index * ROW_DURATION : LEAD
}

/** What a jar shows comes before the verdict on it, and a pod lands only after its binding. */
export function getJarMotion(chart: SchedulingChart, { role, pod, box }: JarPart, card: Box): Motion | false {
  const { stage, laterPods = [] } = chart
  if (stage === 'pending') return false

  const isIncoming = pod?.id === chart.pod.name || laterPods.some(({ name }) => name === pod?.id)
  if (stage === 'filter') {
    if (isIncoming) return slideIn(0, -DROP_DISTANCE, LEAD, TRIP)
    return fadeIn(role === 'verdict' ? DROPPED_AT : DROPPED_AT - CHANGE)
  }

  const movesAt = getWrittenTime(chart) + CHANGE
  const isTried = stage === 'bind' && !chart.nodes.some(({ victims }) => victims)
  if (isIncoming && pod?.state === 'bound')
    return isTried ? fadeIn(movesAt) : slideIn(round(card.x - box.x), round(card.y - box.y), movesAt, TRIP)
  if (role === 'free' && stage === 'next') return fadeIn(movesAt + TRIP - CHANGE)

  if (role !== 'verdict' && role !== 'chosen') return fadeIn(LEAD)

  return fadeIn(isBrief(chart) || stage === 'next' ? LEAD + CHANGE : getRowTime(chart, MAX_ROWS))
}
