import type { Phrase, Text } from '../../scenes/text-types.ts'
/** Explains a step of a custom watch: what was written, and why each watcher got its events. */
import type { CommandWatchChart, CommandWatcher, EventGroup } from '../picture/command-watch-types.ts'
import type { NoRevision } from './describe-command.ts'
import type { StepSummary } from './describe-revisions.ts'
import type { Fold } from './fold-revisions.ts'
import type { ObjectLabels } from './label-objects.ts'
import type { Revision } from './list-revisions.ts'
import type { RecordedWatcher } from './record-writes.ts'
import { isDeepEqual } from '#cluster/json'
import { findResult } from './classify-revision.ts'
import { describeScaling } from './describe-revisions.ts'
import { groupBy } from './group-by.ts'
import { createPhrase, estimateLength } from './phrases.ts'

interface DescribedStep extends StepSummary, Fold {
  /** Of the main revisions' objects. */
  labels: ObjectLabels
  chart: CommandWatchChart
}

/** A sentence, and an estimate of its length in characters once translated. */
interface Sentence {
  phrase: Phrase
  length: number
  /** It says why a selector has changed an event's type, which the caption always has room for. */
  isConversion?: boolean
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
const CONVERSIONS = ['left', 'entered', 'converted']
/** These have their message with the scene's captions. */
const SCENE_REASONS = ['left', 'entered', 'deleted', 'added', 'modified', 'unmatched']

/** In characters: a caption's two lines, the names of its subject, and a field or finalizer. */
const MAX_LENGTH = { caption: 140, names: 32, detail: 28 }
/** In characters, in the longest language: the parts of a sentence that aren't known before it is translated. */
const LENGTH = {
  watchers: 10,
  writer: 28,
  binding: 26,
  write: 24,
  longWrite: 52,
  reason: 40,
  brief: 16,
  preposition: 6,
  times: 10,
  repeats: 30,
}

const UNWATCHED: Sentence = { phrase: createPhrase('unwatched'), length: LENGTH.reason }

const joinSentences = (phrases: readonly Phrase[]) =>
  phrases.reduce((first, last) => ({ key: 'sentences', params: { first, last } }))

/** `ADDED`, or `ADDED and MODIFIED 3 times`. */
export function describeCounts({ counts }: EventGroup): Text {
  const [last, ...others] = counts.map(({ type, count }) => createPhrase('times', { type, count })).reverse()
  if (others.length === 0) return last!

  const first = others.reduce((second, item) => createPhrase('list', { first: item, last: second }))
  return { key: 'and', params: { first, last: last! } }
}

function estimateCountsLength({ counts }: EventGroup): number {
  const types = counts.map(({ type }) => type).join(' and ')
  return types.length + LENGTH.times * counts.filter(({ count }) => count > 1).length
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
function getDetail({ outcome, fields, main }: DescribedStep): string {
  const finalizers = new Set<string>(main.flatMap(({ object }) => object.metadata.finalizers ?? []))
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

  const isLong = ['terminating', 'held', 'finalized', 'deleted', 'mixed'].includes(outcome)
  return (program === 'kubectl' ? program.length : LENGTH.writer) + (isLong ? LENGTH.longWrite : LENGTH.write)
}

const countType = (revisions: readonly Revision[], type: string) => revisions.filter(item => item.type === type).length

function explainWrite(step: DescribedStep, detail = getDetail(step)): Sentence {
  const { main, chart, labels } = step
  const { name, program } = chart.request.senders[0]!
  const objects = new Set(main.map(({ key }) => key)).size
  const writers = new Set(main.map(({ request }) => request.client)).size
  const outcome = step.outcome === 'created' && labels.age ? 'rolled-out' : step.outcome

  const params = {
    writer: createPhrase('writer', { name, program: program!, writers }),
    isApiServer: String(program === 'kube-apiserver'),
    program: program!,
    writers,
    object: labels.name,
    objects,
    age: labels.age ?? '',
    detail,
    hasDetail: String(detail !== ''),
    revisions: main.length,
    result: findResult(main.at(-1)!.object) ?? '',
    deleted: countType(main, 'DELETED'),
    ...describeScaling(main.at(-1)!),
  }

  const length = estimateWriteLength(step.outcome, program) + estimateLength(labels.name) + detail.length
  return { phrase: createPhrase(`writes.${outcome}`, params), length }
}

/** An event has another type than its revision when the object starts or stops matching the selector. */
function getReason({ events, missReason }: CommandWatcher, isBrief: boolean): string {
  if (!events) return missReason === 'no-match' ? 'unmatched' : (missReason ?? '')

  const { counts, firstRevision, lastRevision } = events.isConverted ? (events.main ?? events) : events
  if (firstRevision !== lastRevision) return events.isConverted ? 'converted' : 'counted'

  const { type } = counts[0]!
  if (events.isConverted) return type === 'ADDED' ? 'entered' : 'left'
  return isBrief ? 'counted' : type.toLowerCase()
}

/** One sentence for each group of watchers that got the same. `writtenObject` is the one that the caption has named. */
function explainWatchers(watchers: readonly CommandWatcher[], isBrief: boolean, writtenObject?: Text): Sentence[] {
  const getRank = (watcher: CommandWatcher) => REASONS.indexOf(getReason(watcher, isBrief))
  const getKey = (watcher: CommandWatcher) =>
    JSON.stringify([getRank(watcher), watcher.events?.counts, watcher.events?.label])
  const sorted = watchers.filter(watcher => getRank(watcher) >= 0).sort((a, b) => getRank(a) - getRank(b))

  let namedObject = writtenObject
  return groupBy(sorted, getKey).map((group, index) => {
    const { events } = group[0]!
    // Beside the write, there is room to explain only one change of type.
    const reason = isBrief && index > 0 && events ? 'counted' : getReason(group[0]!, isBrief)
    const { subject, count, length } = formatNames(group)
    const named = reason === 'counted' ? events : (events?.main ?? events)
    const label = named?.label ?? ''
    const object = isDeepEqual(label, namedObject) ? { key: 'same-object' } : label
    const counts = named ? describeCounts(named) : ''
    const countsLength = named ? estimateCountsLength(named) : 0
    if (reason !== 'counted') namedObject = label

    const hasOthers = reason === 'counted' && writtenObject !== undefined && !isDeepEqual(label, writtenObject)
    const params = { subject, count, object: hasOthers ? label : object, counts, hasOthers: String(hasOthers) }
    const phrase = SCENE_REASONS.includes(reason) ? { key: `reasons.${reason}`, params } : createPhrase(reason, params)
    const restLength = ['counted', 'offline'].includes(reason)
      ? LENGTH.brief + countsLength + (hasOthers ? LENGTH.preposition + estimateLength(label) : 0)
      : LENGTH.reason + estimateLength(object) + (reason === 'converted' ? countsLength : 0)
    return { phrase, length: length + restLength, isConversion: CONVERSIONS.includes(reason) }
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
  const object = step.labels.name
  const write = explainWrite(step).phrase

  return { write, type, revision: String(number), writer: 'kubectl', object, revisions: 1, objects: 1 }
}

/** The caption of a step that only delivers a revision. */
export function explainDelivery({ chart }: DescribedStep): Phrase {
  const [first = UNWATCHED, ...others] = explainWatchers(chart.watchers, false)
  return fitSentences([first, ...others])
}

/** The caption of a step that writes and delivers. The write gives way to a conversion, since the chart shows it. */
export function explainStep(step: DescribedStep, recorded: readonly RecordedWatcher[]): Phrase {
  // Those that get the write itself come first.
  const receivers = step.chart.watchers.filter((_, index) =>
    step.main.some(({ number }) => recorded[index]!.events.has(number)),
  )
  const watchers = [...new Set([...receivers, ...step.chart.watchers])]

  const namedObject = step.repeats ? undefined : step.labels.label
  const [first = UNWATCHED, ...others] = explainWatchers(watchers, true, namedObject)

  const openings = step.repeats
    ? [{ phrase: createPhrase('repeats', { count: step.repeats }), length: LENGTH.repeats }]
    : [explainWrite(step), explainWrite(step, '')]
  if (!first.isConversion) return fitSentences([openings[0]!, first, ...others])

  const opening = openings.find(({ length }) => length + first.length <= MAX_LENGTH.caption)
  return fitSentences(opening ? [opening, first, ...others] : explainWatchers(watchers, true))
}

export function explainNoRevision({ isFailure, request, status = '' }: NoRevision): Phrase {
  if (isFailure) return createPhrase(status ? 'refused' : 'failed', { status, reason: status.split(' ')[1] ?? '' })
  return createPhrase(request ? 'unchanged' : 'not-sent')
}

export function explainResume(watchers: readonly CommandWatcher[], resourceVersions: readonly number[]): Phrase {
  const { subject, count } = formatNames(watchers)
  const hasEvents = String(watchers.some(({ events }) => events))
  const versions = resourceVersions.length

  return createPhrase('resumed', { subject, count, hasEvents, versions, resourceVersion: String(resourceVersions[0]) })
}
