/** Converts the charts that copies of 0.8.0's and 0.9.0's `show-writes.ts` show. */
import type { CommandWatchChart, CommandWatcher, EventGroup, Sender } from '../frames/command-watch-types.ts'
import type { SceneFrame } from '../frames/frame.ts'

interface ReleasedEvent {
  type: string
  label: string
  revision: number
}

interface ReleasedChart {
  revisions: readonly (ReleasedEvent & { isNew: boolean })[]
  watchers: readonly (CommandWatcher & { event?: ReleasedEvent; eventCount?: number })[]
}

function toEventGroup({ type, label, revision }: ReleasedEvent): EventGroup {
  return { counts: [{ type, count: 1 }], firstRevision: revision, lastRevision: revision, label, shortLabel: label }
}

function convertWatcher(watcher: ReleasedChart['watchers'][number], { revisions }: ReleasedChart): CommandWatcher {
  const { name, selectors, event, eventCount } = watcher
  if (!event) return eventCount === 0 ? { name, selectors, missReason: 'no-match' } : { name, selectors }

  const label = eventCount! > 1 ? `${event.label} +${eventCount! - 1}` : event.label
  const isConverted = revisions.some(({ revision, type }) => revision === event.revision && type !== event.type)
  return { name, selectors, events: { ...toEventGroup({ ...event, label }), isConverted } }
}

/** In 0.9.0, a sender without a program is a watcher that resumes. */
function convertSenders(chart: CommandWatchChart): CommandWatchChart {
  const senders = chart.request.senders.map((sender): Sender =>
    sender.program ? sender : { ...sender, program: 'kubectl', watcher: sender.name as string },
  )
  return { ...chart, request: { ...chart.request, senders } }
}

export function convertCommandWatch(frame: SceneFrame): SceneFrame {
  if (frame.chart?.type !== 'command-watch') return frame
  if (!('revisions' in frame.chart)) return { ...frame, chart: convertSenders(frame.chart) }

  const released = frame.chart as ReleasedChart
  const chart: CommandWatchChart = {
    type: 'command-watch',
    command: frame.chart.command,
    request: { senders: [{ name: 'kubectl', program: 'kubectl', count: 1 }], text: '' },
    history: released.revisions.map(event => ({ ...toEventGroup(event), isNew: event.isNew })),
    watchers: released.watchers.map(watcher => convertWatcher(watcher, released)),
  }
  return { ...frame, chart }
}
