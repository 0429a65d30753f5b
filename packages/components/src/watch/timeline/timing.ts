/** Plays a step's columns one after another, each in the order in which it really happens. Times are in ms. */
import type { ColumnLayout, LocalizedTimeline } from './layout-types.ts'
import { sum } from '#compiler/sum'
import { LEAD } from '#scenes/charts'

/** The client asks, the API server writes, etcd stores and reports, the event travels, and the lane has it. */
const DURATIONS = { request: 500, write: 250, store: 350, report: 250, send: 500, receive: 300 }
/** A step with many columns plays faster. */
const MAX_STEP_DURATION = 4500

export type ColumnStage = keyof typeof DURATIONS
export type ColumnTimes = Partial<Record<ColumnStage, [start: number, duration: number]>>

function listStages({ column }: ColumnLayout, { server, phase }: LocalizedTimeline): ColumnStage[] {
  const isRelayed = server === 'api' && column.kind === 'revision'
  const isRequested = column.requests.length > 0
  const stages: ColumnStage[] = []

  if (phase !== 'delivered') {
    if (isRequested) stages.push('request')
    if (isRequested && isRelayed) stages.push('write')
    stages.push('store')
  }

  if (phase !== 'stored') {
    if (isRelayed) stages.push('report')
    stages.push('send', 'receive')
  }

  return stages
}

/** Returns the times of the step's own columns. */
export function planColumnTimes(
  columns: readonly ColumnLayout[],
  chart: LocalizedTimeline,
): Map<ColumnLayout, ColumnTimes> {
  const current = columns.filter(({ index }) => index >= chart.current.first)
  const total = sum(current.flatMap(column => listStages(column, chart)).map(stage => DURATIONS[stage]))
  const scale = Math.min(1, MAX_STEP_DURATION / total)

  const timesByColumn = new Map<ColumnLayout, ColumnTimes>()
  let start = LEAD
  for (const column of current) {
    const times: ColumnTimes = {}
    for (const stage of listStages(column, chart)) {
      const duration = Math.round(DURATIONS[stage] * scale)
      times[stage] = [start, duration]
      start += duration
    }
    timesByColumn.set(column, times)
  }

  return timesByColumn
}
