/** Converts the charts that copies of 0.8.0's and 0.9.0's `show-writes.ts` show. */
import type { SceneFrame } from '../frames/frame.ts'
import type { Writer } from '../frames/program-by-writer.ts'
import type { Text } from '../frames/text-types.ts'
import type { WatchCard, WatchPanel, WatchPanelsChart, WatchRow } from '../frames/watch-panels-types.ts'

/** 0.8.0's. */
interface SingleEvent {
  type: string
  label: Text
  revision: number
}

/** 0.9.0's. */
interface EventGroup {
  counts: readonly { type: string; count: number }[]
  firstRevision: number
  lastRevision: number
  label: Text
}

interface ReleasedWatcher {
  name: string
  program?: Writer
  selectors: readonly Text[]
  event?: SingleEvent
  eventCount?: number
  events?: EventGroup
  missReason?: string
  resumesFrom?: number
}

interface ReleasedChart {
  type: 'command-watch'
  command: string
  revisions?: readonly (SingleEvent & { isNew: boolean })[]
  history?: readonly (EventGroup & { isNew: boolean })[]
  watchers: readonly ReleasedWatcher[]
  noRevision?: { isFailure: boolean; text: Text }
}

const MAX_CARDS = 4
/** The lines that all panels share. */
const ROW_LINES = 8

const createPhrase = (key: string, params?: Record<string, Text | number>) => ({ key: `scene.timeline.${key}`, params })
const formatCount = ({ type, count }: EventGroup['counts'][number]) => (count > 1 ? `${type} ×${count}` : type)

function toEventGroup({ type, label, revision }: SingleEvent, count = 1): EventGroup {
  return { counts: [{ type, count }], firstRevision: revision, lastRevision: revision, label }
}

function listCards({ revisions = [], history = [], noRevision }: ReleasedChart): WatchCard[] {
  const groups = [...revisions.map(event => ({ ...toEventGroup(event), isNew: event.isNew })), ...history]
  const cards = groups.map(({ counts, firstRevision, lastRevision, label, isNew }): WatchCard => {
    const numbers = [...new Set([firstRevision, lastRevision])]
    const details = [counts.map(formatCount).join(', ')]
    return {
      id: String(lastRevision),
      kind: 'revision',
      revisions: numbers,
      subject: label,
      details,
      isHighlighted: isNew,
    }
  })

  if (noRevision) {
    const kind = noRevision.isFailure ? 'failure' : 'command'
    cards.push({ id: 'none', kind, revisions: [], subject: 'kubectl', details: [noRevision.text], isNew: true })
  }

  return cards.slice(-MAX_CARDS)
}

/** These charts have only the events of their own step. */
function listRows({ event, eventCount, events, missReason, resumesFrom }: ReleasedWatcher): WatchRow[] {
  const group = events ?? (event && toEventGroup(event))
  const notice = { id: 'notice', kind: 'notice', label: '', text: '', cells: [] } as const
  const rows = (group?.counts ?? []).map((count): WatchRow => {
    const { label: text, lastRevision: revision } = group!
    const id = `${revision}-${count.type}`
    return { id, kind: 'event', label: formatCount(count), text, cells: [], revision, isNew: true, isHighlighted: true }
  })

  if (eventCount! > 1)
    return [{ ...notice, kind: 'fold', label: createPhrase('folded', { count: eventCount! - 1 }) }, ...rows]
  if (rows.length > 0) return rows
  if (missReason === 'offline') return [{ ...notice, label: createPhrase('offline') }]
  if (resumesFrom === undefined)
    return missReason || eventCount === 0 ? [{ ...notice, text: createPhrase('no-events') }] : []

  return [{ ...notice, label: createPhrase('resumed'), text: createPhrase('after', { revision: String(resumesFrom) }) }]
}

function convertWatcher(watcher: ReleasedWatcher, rowLines: number): WatchPanel {
  const { name, program, selectors, missReason } = watcher
  const [selector = '', ...others] = selectors
  const subject = others.reduce((first, last) => ({ key: 'scene.watch.list', params: { first, last } }), selector)
  const size = { headers: [], titleLines: 1, rowLines }

  const rows = listRows(watcher).slice(-rowLines)
  return { name, program, watches: subject, ...size, rows, isOffline: missReason === 'offline' }
}

export function convertCommandWatch(frame: SceneFrame): SceneFrame {
  const released = frame.chart as ReleasedChart | SceneFrame['chart']
  if (released?.type !== 'command-watch') return frame

  const { command, watchers } = released
  const panels = watchers.map(watcher => convertWatcher(watcher, Math.floor(ROW_LINES / watchers.length)))
  const chart: WatchPanelsChart = {
    type: 'watch-panels',
    apiServer: 'running',
    command,
    cards: listCards(released),
    panels,
  }
  return { ...frame, chart }
}
