/** Lists what the commands have changed in the objects of one kind, as sentences. */
import type { Phrase } from '#scenes/frames'
import type { Comparison } from './compare-object.ts'
import type { Finding } from './explain-lifecycle.ts'
import type { ObjectHistory } from './list-histories.ts'
import type { Revision } from './list-revisions.ts'
import type { ObjectPrinter, StepContext } from './print-objects.ts'
import { isStatusUpdate } from './classify-revision.ts'
import { compareObject } from './compare-object.ts'
import { explainLifecycle, findStart, isRecreated } from './explain-lifecycle.ts'
import { createOutcome, explainEndpoints, explainObstacle } from './explain-state.ts'
import { groupBy } from './group-by.ts'
import { isConverted } from './rank-revisions.ts'
import { fitsCaption, nameObjects } from './sentences.ts'
import { explainDelivery, explainStep } from './watch-captions.ts'

type Compare = (printer: ObjectPrinter, history: ObjectHistory) => Comparison | undefined

/** The last row that changes its status, or else its image, or else another cell. */
function findLastChange({ before, after, received, columns }: ObjectHistory): Revision {
  const findChange = (candidates: typeof columns) =>
    received.findLast(({ object, previous }) => previous && candidates.some(item => item.hasChanged(previous, object)))
  const status = columns.filter(({ header }) => header === 'STATUS')
  const image = columns.filter(({ header, hasChanged }) => header === 'IMAGES' && before && hasChanged(before, after))
  return findChange(status) ?? findChange(image) ?? findChange(columns) ?? received.at(-1)!
}

/** One sentence for all objects of which `compare` says the same. */
export function explainAlike(
  printer: ObjectPrinter,
  histories: readonly ObjectHistory[],
  compare: Compare,
): { phrase: Phrase; group: ObjectHistory[] }[] {
  const compared = histories.flatMap(history => {
    const comparison = compare(printer, history)
    return comparison ? [{ history, comparison }] : []
  })

  return groupBy(compared, ({ comparison }) => JSON.stringify(comparison)).map(items => {
    const [key, params] = items[0]!.comparison
    const group = items.map(({ history }) => history)
    const objects = group.map(({ after }) => after)
    const object = nameObjects(printer, objects, { position: key === 'cells' ? 'inner' : 'first' })
    return { phrase: createOutcome(key, { ...params, object, count: group.length }), group }
  })
}

/** What only a condition, a selector or an endpoint's pod explains. */
function explainBeyondCells(
  context: StepContext,
  history: ObjectHistory,
  all: readonly ObjectHistory[],
): Finding | undefined {
  const { printer } = context
  const { before, after, revisions, received } = history
  const start = findStart([history])
  const last = revisions.at(-1)!
  const isConversion = (revision: Revision) => isConverted(revision, context.write)

  const reports = all.flatMap(other => other.revisions.slice(-1)).filter(isStatusUpdate)
  const obstacles = isStatusUpdate(last) ? explainObstacle(printer, [...reports, last]) : []
  const obstacle = obstacles.find(phrase => fitsCaption([phrase])) ?? obstacles.at(-1)
  if (obstacle) return { phrase: obstacle, revision: findLastChange(history), start: last.number }

  // For new objects, it is the news only if nothing has followed for any of them.
  const conversion = received.findLast(isConversion)
  const isNews = before !== undefined || all.every(other => isConversion(other.received.at(-1)!))
  if (conversion && isNews) {
    const source = { ...context, write: printer.recording.find(write => write.revisions.includes(conversion))! }
    // The command says what kubectl has written.
    const explain = conversion.request.client === 'kubectl' ? explainDelivery : explainStep
    return { phrase: explain(source, [conversion]), revision: conversion, start: conversion.number, isConversion: true }
  }

  const phrase = explainEndpoints(printer, before, after)
  return phrase && { phrase, revision: findLastChange(history), start }
}

/** `histories` are of one kind. */
export function explainChanges(context: StepContext, histories: readonly ObjectHistory[]): Finding[] {
  const changed = histories.filter(({ received }) => received.length > 0)
  const living = changed.filter(({ isGone }) => !isGone)

  const special = new Map(living.map(history => [history, explainBeyondCells(context, history, living)]))
  const ordinary = living.filter(history => !special.get(history) && !isRecreated(history, changed))
  const compared = explainAlike(context.printer, ordinary, compareObject)

  // A selector's event doesn't say that its object is new.
  const isExplained = (history: ObjectHistory) => {
    const finding = special.get(history)
    if (finding) return history.before !== undefined || !finding.isConversion
    return compared.some(({ group }) => group.includes(history))
  }
  const others = changed.filter(history => !isExplained(history))

  const findings: Finding[] = [
    ...[...special.values()].flatMap(finding => finding ?? []),
    ...compared.map(({ phrase, group }) => ({
      phrase,
      revision: findLastChange(group.at(-1)!),
      start: findStart(group),
    })),
    ...explainLifecycle(context, others),
  ]
  const fitting = findings.filter(({ phrase }) => fitsCaption([phrase]))
  return groupBy(fitting, ({ phrase, isConversion }) => JSON.stringify(isConversion ?? phrase)).map(group =>
    group.at(-1)!,
  )
}
