/** The last caption, which compares the watched objects before and after, and says what hasn't changed. */
import type { Phrase } from '#scenes/frames'
import type { Comparison } from './compare-object.ts'
import type { Finding } from './explain-lifecycle.ts'
import type { ObjectHistory } from './list-histories.ts'
import type { Revision } from './list-revisions.ts'
import type { ObjectPrinter, StepContext } from './print-objects.ts'
import type { RecordedWrite } from './record-writes.ts'
import { resourceTypes } from '#cluster/apiserver'
import { isStatusUpdate } from './classify-revision.ts'
import { compareObject, describeConstancy } from './compare-object.ts'
import { explainLifecycle } from './explain-lifecycle.ts'
import { createOutcome, explainEndpoints, explainObstacle } from './explain-state.ts'
import { groupBy } from './group-by.ts'
import { listDeliveries } from './list-deliveries.ts'
import { listHistories, listLastWrites } from './list-histories.ts'
import { formatKind } from './name-objects.ts'
import { fitsCaption, joinSentences, nameObjects, selectFitting } from './sentences.ts'
import { explainWatchers } from './watch-captions.ts'

export interface Outcome {
  phrase: Phrase
  /** The one whose row the caption is about. */
  revision?: Revision
}

const MAX_SENTENCES = 3
/** These say most, in this order. Of the others, the latest comes first. */
const LEADING_KEYS = [
  /\.(?:unschedulable|rejected|replica-failure)$/,
  /\.restarts$/,
  /\.(?:counted|resized|rollout|same-name)$/,
  /^reasons\./,
]
const RE_COMMAND_VERB = /\b(?:patch|label|annotate|cordon|taint)\b/

function getOrder({ phrase, revision }: Finding): number {
  const index = LEADING_KEYS.findIndex(pattern => pattern.test(phrase.key))
  if (index >= 0) return index

  // An Event only reports what another revision did.
  return LEADING_KEYS.length + Number(revision.object.kind === 'Event')
}

/** The last row that changes one of its cells. */
function findLastChange({ received, columns }: ObjectHistory): Revision | undefined {
  const isChange = ({ object, previous }: Revision) =>
    !previous || columns.some(({ hasChanged }) => hasChanged(previous, object))
  return received.findLast(isChange) ?? received.at(-1)
}

/** One sentence for all objects of which `compare` says the same. */
function explainAlike(
  printer: ObjectPrinter,
  histories: readonly ObjectHistory[],
  compare: (printer: ObjectPrinter, history: ObjectHistory) => Comparison | undefined,
): { phrase: Phrase; group: ObjectHistory[] }[] {
  const compared = histories.flatMap(history => {
    const comparison = compare(printer, history)
    return comparison ? [{ history, comparison }] : []
  })

  return groupBy(compared, ({ comparison }) => JSON.stringify(comparison)).map(items => {
    const [key, params] = items[0]!.comparison
    const group = items.map(({ history }) => history)
    const object = nameObjects(
      printer,
      group.map(({ after }) => after),
      { isFirst: key !== 'column' },
    )
    return { phrase: createOutcome(key, { ...params, object, count: group.length }), group }
  })
}

/** What only a condition, a selector or an endpoint's pod explains. */
function explainSpecially(
  context: StepContext,
  history: ObjectHistory,
  all: readonly ObjectHistory[],
): Finding | undefined {
  const { printer } = context
  const { before, after, revisions, received } = history
  const last = revisions.at(-1)!

  const reports = all.flatMap(other => (other === history ? [] : other.revisions.slice(-1))).filter(isStatusUpdate)
  const obstacles = isStatusUpdate(last) ? explainObstacle(printer, [...reports, last]) : []
  const obstacle = obstacles.find(phrase => fitsCaption([phrase])) ?? obstacles.at(-1)
  if (obstacle) return { phrase: obstacle, revision: received.at(-1)! }

  const conversions = received.filter(revision =>
    listDeliveries(context, [revision]).some(({ events }) => events.some(({ isConverted }) => isConverted)),
  )
  const conversion = conversions.at(-1)
  if (before && conversion) return { phrase: explainWatchers(context, [conversion], false)[0]!, revision: conversion }

  const phrase = explainEndpoints(printer, before, after)
  return phrase && { phrase, revision: findLastChange(history)! }
}

/** `histories` are of one kind. */
function listFindings(context: StepContext, histories: readonly ObjectHistory[]): Finding[] {
  const { printer } = context
  const changed = histories.filter(({ received }) => received.length > 0)
  const living = changed.filter(({ isGone }) => !isGone)

  const special = new Map(living.map(history => [history, explainSpecially(context, history, living)]))
  const ordinary = living.filter(history => !special.get(history))
  const compared = explainAlike(printer, ordinary, compareObject)
  const isExplained = (history: ObjectHistory) =>
    special.get(history) ?? compared.some(({ group }) => group.includes(history))

  const findings = [
    ...[...special.values()].flatMap(finding => finding ?? []),
    ...compared.map(({ phrase, group }) => ({ phrase, revision: findLastChange(group.at(-1)!)! })),
    ...explainLifecycle(
      context,
      changed.filter(history => !isExplained(history)),
    ),
  ]
  const distinct = groupBy(findings, ({ phrase }) => JSON.stringify(phrase)).map(group => group.at(-1)!)
  return distinct.sort(compareFindings)
}

function compareFindings(a: Finding, b: Finding): number {
  return getOrder(a) - getOrder(b) || b.revision.number - a.revision.number
}

const changesKind = ({ revisions }: RecordedWrite, kind: string) => revisions.some(({ object }) => object.kind === kind)

/** A custom kind's name may come from a file, so it has the author's plural. */
function nameKind({ input, write }: StepContext, kind: string): Phrase['params'] {
  const { resource } = input.watchers[write.watchers.findIndex(watcher => watcher.kind === kind)]!
  const isBuiltIn = resourceTypes.some(type => type.kind === kind)
  return { kind: isBuiltIn ? formatKind({ kind }) : resource }
}

/** "The patch changed no pod", if the command before the last left the objects of the main finding's kind alone. */
function explainPreviousCommand(context: StepContext, histories: readonly ObjectHistory[], kind?: string): Phrase[] {
  const { recording } = context.printer
  const previous = recording
    .slice(0, -listLastWrites(recording).length)
    .findLast(({ action }) => action?.verb !== 'sleep')
  if (!kind || !previous || previous.action || previous.noRevision) return []

  const writes = recording.slice(recording.indexOf(previous), -listLastWrites(recording).length)
  const hadObjects = histories.some(({ before }) => before?.kind === kind)
  if (!hadObjects || writes.some(write => changesKind(write, kind))) return []

  const [verb] = RE_COMMAND_VERB.exec(previous.command) ?? []
  const isDistinct = verb && !context.write.command.includes(verb)
  return [createOutcome('untouched', { ...nameKind(context, kind), verb: isDistinct ? verb : 'other' })]
}

/** A command's only revision is told by its events, unless it is just MODIFIED for all. */
function explainSoleRevision(context: StepContext, revisions: readonly Revision[]): Finding[] {
  const [revision, ...others] = revisions
  if (!revision || others.length > 0) return []

  const phrases = explainWatchers(context, revisions, false)
  return phrases.every(({ key }) => key === 'reasons.modified') ? [] : phrases.map(phrase => ({ phrase, revision }))
}

/** `context` is that of the last command. Returns undefined if the caption of its last step says it best. */
export function explainOutcome(context: StepContext): Outcome | undefined {
  const { input, write, printer } = context
  const writes = listLastWrites(printer.recording)
  const revisions = writes.flatMap(({ revisions }) => revisions)
  const isIdleAction = revisions.length === 0 && write.action?.verb !== 'sleep'
  if (input.hasCaptions || input.continues || isIdleAction) return undefined

  const histories = listHistories(printer)
  const findingsByKind = groupBy(histories, ({ after }) => after.kind)
    .map(group => listFindings(context, group))
    .filter(({ length }) => length > 0)
    .sort((a, b) => compareFindings(a[0]!, b[0]!))
  const sole = explainSoleRevision(context, revisions)
  const [main = [], ...others] = sole.length > 0 ? [sole] : findingsByKind
  const kind = main[0]?.revision.object.kind

  const idleKinds = [...new Set(write.watchers.map(watcher => watcher.kind))].filter(
    watched => !writes.some(other => changesKind(other, watched)),
  )
  if (main.length === 0 && revisions.some(({ object }) => write.watchers.some(watcher => watcher.kind === object.kind)))
    return undefined

  const previous = sole.length > 0 ? [] : explainPreviousCommand(context, histories, kind)
  const siblings = histories.filter(({ after }) => after.kind === kind && sole.length === 0)
  const sentences = selectFitting([
    ...main.map(({ phrase }) => phrase),
    ...previous,
    ...idleKinds.map(idle => createOutcome('unchanged', nameKind(context, idle))),
    ...others.map(findings => findings[0]!.phrase),
    ...explainAlike(printer, siblings, describeConstancy).map(({ phrase }) => phrase),
  ]).slice(0, MAX_SENTENCES)

  const inOrder = sentences.toSorted((a, b) => Number(previous.includes(b)) - Number(previous.includes(a)))
  return { phrase: joinSentences(inOrder), revision: main[0]?.revision }
}
