/** Explains a step of a custom watch: what was written, and why each watcher got its events. */
import type {
  CommandWatchChart,
  CommandWatcher,
  EventGroup,
} from '../../../src/kubernetes/scenes/command-watch-types.ts'
import type { Phrase, Text } from '../../../src/kubernetes/scenes/text-types.ts'
import type { StepSummary } from './describe-revisions.ts'
import type { Revision } from './list-revisions.ts'
import { groupBy } from './group-by.ts'
import { createPhrase, estimateLength } from './phrases.ts'

interface DescribedStep extends StepSummary {
  revisions: readonly Revision[]
  chart: CommandWatchChart
}

/** A sentence, and an estimate of its length in characters once translated. */
interface Sentence {
  phrase: Phrase
  length: number
}

/** The most surprising come first, because a caption may not have room for all. */
const REASONS = [
  'left',
  'entered',
  'converted',
  'offline',
  'deleted',
  'added',
  'modified',
  'counted',
  'other-namespace',
  'unmatched',
]
/** These have their message with the scene's captions. */
const SCENE_REASONS = ['left', 'entered', 'deleted', 'added', 'modified', 'unmatched']

/** In characters: a caption's two lines, the names of its subject, and a field or finalizer. */
const MAX_LENGTH = { caption: 140, names: 32, detail: 28 }
/** In characters, in the longest language: the parts of a sentence that aren't known before it is translated. */
const LENGTH = { watchers: 10, writer: 28, binding: 26, write: 24, longWrite: 52, reason: 40, brief: 16 }

const joinSentences = (phrases: readonly Phrase[]) =>
  phrases.reduce((first, last) => ({ key: 'sentences', params: { first, last } }))

/** `ADDED`, or `ADDED ×1, MODIFIED ×3`. */
export function formatCounts({ counts, firstRevision, lastRevision }: EventGroup): string {
  return counts.map(({ type, count }) => (firstRevision === lastRevision ? type : `${type} ×${count}`)).join(', ')
}

function formatNames(watchers: readonly CommandWatcher[]): { subject: Text; count: number; length: number } {
  const names = watchers.map(({ name }) => name)
  const count = names.length
  const { length } = names.join(' and ')

  if (length > MAX_LENGTH.names) return { subject: createPhrase('watchers', { count }), count, length: LENGTH.watchers }
  if (count === 1) return { subject: names[0]!, count, length }
  return {
    subject: { key: 'and', params: { first: names.slice(0, -1).join(', '), last: names.at(-1)! } },
    count,
    length,
  }
}

/** The finalizer, the node or the field that the sentence names, if it is short enough. */
function getDetail({ outcome, fields, revisions }: DescribedStep): string {
  const finalizers = new Set<string>(revisions.flatMap(({ object }) => object.metadata.finalizers ?? []))
  const details: Record<string, (string | undefined)[]> = {
    held: [...finalizers],
    bound: fields.map(({ value }) => value),
    changed: fields.map(({ path }) => path),
  }

  const [detail = '', ...others] = details[outcome] ?? []
  return others.length === 0 && detail.length <= MAX_LENGTH.detail ? detail : ''
}

/** Without the object and the detail. */
function estimateWriteLength(outcome: StepSummary['outcome'], program?: string): number {
  if (outcome === 'bound') return LENGTH.binding

  const isLong = ['terminating', 'held', 'finalized'].includes(outcome)
  return (program === 'kubectl' ? program.length : LENGTH.writer) + (isLong ? LENGTH.longWrite : LENGTH.write)
}

function explainWrite(step: DescribedStep): Sentence {
  const { outcome, revisions, chart } = step
  const { name, program } = chart.request.senders[0]!
  const object = chart.history.at(-1)!.label
  const detail = getDetail(step)
  const objects = new Set(revisions.map(({ key }) => key)).size
  const writers = new Set(revisions.map(({ request }) => `${request.client} ${request.by}`)).size

  const writer = createPhrase('writer', { name, program: program!, writers })
  const hasDetail = String(detail !== '')
  const countType = (type: string) => revisions.filter(revision => revision.type === type).length
  const counts = { revisions: revisions.length, created: countType('ADDED'), deleted: countType('DELETED') }
  const params = { writer, writers, object, objects, detail, hasDetail, ...counts }

  const length = estimateWriteLength(outcome, program) + estimateLength(object) + detail.length
  return { phrase: createPhrase(`writes.${outcome}`, params), length }
}

/** An event has another type than its revision when the object starts or stops matching the selector. */
function getReason({ events, missReason }: CommandWatcher, isBrief: boolean): string {
  if (!events) return missReason === 'no-match' ? 'unmatched' : (missReason ?? '')
  if (events.firstRevision !== events.lastRevision) return events.isConverted ? 'converted' : 'counted'

  const { type } = events.counts[0]!
  if (events.isConverted) return type === 'ADDED' ? 'entered' : 'left'
  return isBrief ? 'counted' : type.toLowerCase()
}

/** One sentence for each group of watchers that got the same. `namedObject` is the one that the caption has named. */
function explainWatchers(watchers: readonly CommandWatcher[], isBrief: boolean, namedObject?: Text): Sentence[] {
  const getRank = (watcher: CommandWatcher) => REASONS.indexOf(getReason(watcher, isBrief))
  const getKey = (watcher: CommandWatcher) =>
    JSON.stringify([getRank(watcher), watcher.events?.counts, watcher.events?.label])
  const sorted = watchers.filter(watcher => getRank(watcher) >= 0).sort((a, b) => getRank(a) - getRank(b))

  return groupBy(sorted, getKey).map((group, index) => {
    const { events } = group[0]!
    // Beside the write, there is room to explain only one change of type.
    const reason = isBrief && index > 0 && events ? 'counted' : getReason(group[0]!, isBrief)
    const { subject, count, length } = formatNames(group)
    const label = events?.label ?? ''
    const object = label === namedObject ? { key: 'same-object' } : label
    const counts = events ? formatCounts(events) : ''
    if (reason !== 'counted') namedObject = label

    const params = { subject, count, object, counts }
    const phrase = SCENE_REASONS.includes(reason) ? { key: `reasons.${reason}`, params } : createPhrase(reason, params)
    const restLength = ['counted', 'offline'].includes(reason)
      ? LENGTH.brief + counts.length
      : LENGTH.reason + estimateLength(object) + (reason === 'converted' ? counts.length : 0)
    return { phrase, length: length + restLength }
  })
}

/** Keeps the first sentence, and those after it while there is room. The chart shows every watcher anyway. */
function fitSentences(sentences: readonly Sentence[]): Phrase {
  let length = 0
  const fitting = sentences.filter(
    (sentence, index) => (length += sentence.length) <= MAX_LENGTH.caption || index === 0,
  )
  return joinSentences(fitting.map(({ phrase }) => phrase))
}

/** The parameters of the `stored` caption. Released translations use all but `write`. */
export function explainStorage(step: DescribedStep): NonNullable<Phrase['params']> {
  const { type, number } = step.revisions[0]!
  const object = step.chart.history.at(-1)!.label
  const write = explainWrite(step).phrase

  return { write, type, revision: String(number), writer: 'kubectl', object, revisions: 1, objects: 1 }
}

/** The caption of a step that only delivers a revision. */
export function explainDelivery({ chart }: DescribedStep): Phrase {
  return fitSentences(explainWatchers(chart.watchers, false))
}

/** The caption of a step that writes and delivers. */
export function explainStep(step: DescribedStep): Phrase {
  const { watchers, history } = step.chart
  const deliveries = explainWatchers(watchers, true, history.at(-1)!.label)
  const unwatched = { phrase: createPhrase('unwatched'), length: LENGTH.reason }

  return fitSentences([explainWrite(step), ...(deliveries.length > 0 ? deliveries : [unwatched])])
}

export function explainResume(watchers: readonly CommandWatcher[], resourceVersions: readonly number[]): Phrase {
  const { subject, count } = formatNames(watchers)
  const hasEvents = String(watchers.some(({ events }) => events))
  const versions = resourceVersions.length

  return createPhrase('resumed', { subject, count, hasEvents, versions, resourceVersion: String(resourceVersions[0]) })
}
