/** Explains a step of a watch: why something was written, and why each watcher got its event. */
import type { Phrase, Text, TimelineCell } from '#scenes/frames'
import type { NoRevision } from '../../commands/describe-command.ts'
import type { WatchAction } from './cluster-actions.ts'
import type { StepSummary } from './describe-revisions.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import { parseSleepSeconds } from '#compiler/sleep'
import { truncateWords } from '../../commands/truncate-words.ts'
import {
  countAddedTaints,
  findRejection,
  findReplicaFailure,
  findResult,
  isStatusUpdate,
  isUnschedulable,
} from './classify-revision.ts'
import { API_SERVER } from './cluster-actions.ts'
import { describeScaling, describeSender, summarizeStep } from './describe-revisions.ts'
import { findCause } from './find-cause.ts'
import { listFitReasons } from './fit-reasons.ts'
import { groupBy } from './group-by.ts'
import { listClients, listDeliveries } from './list-deliveries.ts'
import { createPhrase, estimateLength } from './phrases.ts'

/** A sentence, and an estimate of its length in characters once translated. */
interface Sentence {
  phrase: Phrase
  length: number
  /** It says why a selector has changed an event's type, which the caption always has room for. */
  isConversion?: boolean
  /** It only says who gets an event. */
  canFollowCause?: boolean
  /** It says why something was written. */
  hasCause?: boolean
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
  'received',
  'other-namespace',
  'unmatched',
]
const CONVERSIONS = ['left', 'entered', 'converted']
/** These have their message with the scene's captions. */
const SCENE_REASONS = ['left', 'entered', 'deleted', 'added', 'modified', 'unmatched']

/** In characters: a caption's two lines, the names of its subject, a field or finalizer, and an error. */
const MAX_LENGTH = { caption: 140, names: 36, detail: 28, error: 80 }
/** In characters, in the longest language: the parts of a sentence that aren't known before it is translated. */
const LENGTH = {
  watchers: 10,
  writer: 28,
  binding: 26,
  write: 24,
  longWrite: 52,
  reason: 40,
  brief: 20,
  cause: 44,
  unschedulable: 36,
}

export const joinSentences = (phrases: readonly Phrase[]) =>
  phrases.reduce((first, last) => ({ key: 'sentences', params: { first, last } }))

export function joinNames(names: readonly string[]): Text {
  if (names.length === 1) return names[0]!
  return { key: 'and', params: { first: names.slice(0, -1).join(', '), last: names.at(-1)! } }
}

export function formatNames(names: readonly string[]): { subject: Text; count: number; length: number } {
  const count = names.length
  const { length } = names.join(' and ')

  if (length > MAX_LENGTH.names) return { subject: createPhrase('watchers', { count }), count, length: LENGTH.watchers }
  return { subject: joinNames(names), count, length }
}

/** The finalizer, the node or the field that the sentence names, if it is short enough. */
function getDetail({ outcome, fields }: StepSummary, main: readonly Revision[]): string {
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

/** Quotes all of the scheduler's reasons, then fewer and fewer. */
function explainUnschedulable({ label }: CommandContext, main: readonly Revision[]): Sentence[] {
  const reasons = listFitReasons(main.at(-1)!)
  const alike = main.filter(revision => isUnschedulable(revision) && listFitReasons(revision).join() === reasons.join())
  const object = label(alike).name

  return reasons.map((_, omitted) => {
    const quote = (omitted > 0 ? [...reasons.slice(0, -omitted), '…'] : reasons).join(', ')
    const length = LENGTH.unschedulable + estimateLength(object) + quote.length
    return { phrase: createPhrase('unschedulable', { object, reasons: quote }), length, hasCause: true }
  })
}

/** Quotes why a pod is rejected, or can't be created. */
function explainFailure({ label }: CommandContext, main: readonly Revision[]): Sentence | undefined {
  const findReason = ({ object }: Revision) => findRejection(object) ?? findReplicaFailure(object)
  const last = main.at(-1)!
  const reason = findReason(last)
  if (!reason || !isStatusUpdate(last)) return undefined

  const object = label(main.filter(revision => findReason(revision) === reason)).name
  const phrase = createPhrase(last.object.kind === 'Pod' ? 'rejected' : 'replica-failure', { object, reason })
  return { phrase, length: LENGTH.cause + estimateLength(object) + reason.length, hasCause: true }
}

/** Returns the ways to say what was written, the most complete first. */
function explainWrite(context: CommandContext, main: readonly Revision[]): Sentence[] {
  if (isUnschedulable(main.at(-1)!)) return explainUnschedulable(context, main)

  const failure = explainFailure(context, main)
  if (failure) return [failure]

  const summary = summarizeStep(main, context.write.command, context.input)
  const cause = findCause(context, main.at(-1)!, summary)
  const detail = getDetail(summary, main)

  return [{ cause, detail }, { cause }, { detail }, {}].map(parts =>
    formatWrite(context, main, { ...summary, ...parts }),
  )
}

/** Returns a key below `scene.watch.writes`. */
function getWriteKey({ outcome }: StepSummary, main: readonly Revision[], isRollout: boolean): string {
  if (outcome === 'created' && isRollout) return 'rolled-out'
  if (outcome !== 'changed') return outcome

  if (main.every(revision => countAddedTaints(revision) > 0)) return 'tainted'
  return main.every(revision => countAddedTaints(revision) < 0) ? 'untainted' : outcome
}

function formatWrite(
  { label }: CommandContext,
  main: readonly Revision[],
  step: StepSummary & { cause?: string; detail?: string },
): Sentence {
  const { cause, detail = '' } = step
  const labels = label(main)
  const { name, program } = describeSender(main, [])
  const objects = new Set(main.map(({ key }) => key)).size
  const writers = new Set(main.map(({ request }) => request.client)).size

  const params = {
    writer: createPhrase(cause ? 'later-writer' : 'writer', { name, program, writers }),
    isApiServer: String(program === 'kube-apiserver'),
    program,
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
  const write = createPhrase(`writes.${getWriteKey(step, main, Boolean(labels.age))}`, params)
  const sentence = { phrase: write, length }
  return cause ? addCause(sentence, cause) : sentence
}

function addCause({ phrase, length }: Sentence, cause: string): Sentence {
  return {
    phrase: createPhrase('because', { cause: createPhrase(`causes.${cause}`), write: phrase }),
    length: length + LENGTH.cause,
    hasCause: true,
  }
}

/** An event has another type than its revision when the object starts or stops matching the selector. */
function getReason(
  { events, missReason }: TimelineCell,
  isOneObject: boolean,
  isBrief: boolean,
): { reason: string; type: string } {
  const event = events.find(({ isConverted }) => isConverted) ?? events.at(-1)
  if (!event) return { reason: missReason === 'no-match' ? 'unmatched' : (missReason ?? ''), type: '' }

  const { type, isConverted } = event
  if (!isConverted) return { reason: isBrief ? 'received' : type.toLowerCase(), type }
  if (!isOneObject) return { reason: 'converted', type }
  return { reason: type === 'ADDED' ? 'entered' : 'left', type }
}

/** One sentence for each group of clients that got the same. `isBrief` is set if they follow the write's sentence. */
function explainWatchers(context: CommandContext, main: readonly Revision[], isBrief: boolean): Sentence[] {
  const clients = listClients(context)
  const isOneObject = main.every(({ key }) => key === main[0]!.key)
  const results = listDeliveries(context, main)
    .map((cell, index) => ({ name: clients[index]!.name, ...getReason(cell, isOneObject, isBrief) }))
    .filter(({ reason }) => reason)
    .sort((a, b) => REASONS.indexOf(a.reason) - REASONS.indexOf(b.reason))
  if (results.length === 0) return [explainUnwatched(context)]

  return groupBy(results, ({ reason, type }) => reason + type).map((group, index) => {
    const { type } = group[0]!
    // Beside the write, there is room to explain only one change of type.
    const reason = isBrief && index > 0 && type ? 'received' : group[0]!.reason
    const { subject, count, length } = formatNames(group.map(({ name }) => name))
    const isNamed = isBrief || results.indexOf(group[0]!) > results.findIndex(result => result.type)
    const object = isNamed ? { key: 'same-object' } : context.label(main).name

    const params = { subject, count, object, type }
    const phrase = SCENE_REASONS.includes(reason) ? { key: `reasons.${reason}`, params } : createPhrase(reason, params)
    const restLength = ['received', 'offline'].includes(reason) ? LENGTH.brief : LENGTH.reason + estimateLength(object)
    // "One watcher", which replaces a long name, can only start a sentence.
    const canFollowCause = reason === 'received' && (count > 1 || typeof subject === 'string')
    return { phrase, length: length + restLength, isConversion: CONVERSIONS.includes(reason), canFollowCause }
  })
}

function explainUnwatched({ input }: CommandContext): Sentence {
  const names = [...new Set(input.watchers.map(({ resource }) => resource))]
  return {
    phrase: createPhrase('unwatched', { resources: joinNames(names) }),
    length: LENGTH.reason + names.join().length,
  }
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
export function explainStorage(context: CommandContext, main: readonly Revision[]): NonNullable<Phrase['params']> {
  const { type, number } = main[0]!
  const object = context.label(main).name
  const openings = explainWrite(context, main)
  const write = (openings.find(({ length }) => length + LENGTH.brief <= MAX_LENGTH.caption) ?? openings.at(-1)!).phrase

  return { write, type, revision: String(number), writer: 'kubectl', object, revisions: 1, objects: 1 }
}

/** The caption of a step that only delivers a revision. A component's cause says more than "it has changed". */
export function explainDelivery(context: CommandContext, main: readonly Revision[]): Phrase {
  const cause = findCause(context, main.at(-1)!, summarizeStep(main, context.write.command, context.input))
  const [first, ...others] = explainWatchers(context, main, true)
  if (!cause || !first?.canFollowCause) return fitSentences(explainWatchers(context, main, false))

  return fitSentences([addCause(first, cause), ...others])
}

/** The caption of a step that writes and delivers. The write gives way to a conversion, since the chart shows it. */
export function explainStep(context: CommandContext, main: readonly Revision[]): Phrase {
  const reasons = explainWatchers(context, main, true)
  const conversions = reasons[0]!.isConversion ? reasons.slice(0, 2) : []
  const openings = explainWrite(context, main)

  const findOpening = (kept: readonly Sentence[]) =>
    openings.find(opening => kept.reduce((sum, { length }) => sum + length, opening.length) <= MAX_LENGTH.caption)
  const opening = findOpening(conversions) ?? findOpening(conversions.slice(0, 1))
  if (!opening) return explainDelivery(context, main)

  return fitSentences([opening, ...(opening.hasCause ? conversions : reasons)])
}

export function explainAction({ verb, target }: WatchAction): Phrase {
  if (target === API_SERVER) return createPhrase(`actions.${verb}-server`)
  return createPhrase(`actions.${verb}`, verb === 'sleep' ? { seconds: parseSleepSeconds(target) } : { target })
}

export function explainNoRevision({ isFailure, request, status = '' }: NoRevision): Phrase {
  if (isFailure) return createPhrase(status ? 'refused' : 'failed', { status, reason: status.split(' ')[1] ?? '' })
  return createPhrase(request ? 'unchanged' : 'not-sent')
}

/** Quotes the error, for which a card has no room. */
export function explainError(noRevision: NoRevision): Phrase {
  const { status = 'kubectl' } = noRevision
  const message = noRevision.message?.split(' is forbidden: ').at(-1)
  if (!message || status.endsWith('Conflict')) return explainNoRevision(noRevision)

  return createPhrase('quoted-error', { status, error: truncateWords(message, MAX_LENGTH.error) })
}

export function explainResume(context: CommandContext, cells: readonly TimelineCell[]): Phrase {
  const clients = listClients(context).filter(({ watches }) => watches[0]!.resumes)
  const { subject, count } = formatNames(clients.map(({ name }) => name))
  const hasEvents = String(cells.some(({ events }) => events.length > 0))
  const versions = [...new Set(clients.flatMap(({ watches }) => watches.map(({ offlineSince }) => offlineSince)))]

  return createPhrase('resumed', {
    subject,
    count,
    hasEvents,
    versions: versions.length,
    resourceVersion: String(versions[0]),
  })
}
