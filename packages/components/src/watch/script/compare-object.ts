/** Compares an object's state before the last command with its last, in the terms of its panel's columns. */
import type { Unstructured } from '#cluster/apiserver'
import type { Phrase } from '#scenes/frames'
import type { ObjectHistory } from './list-histories.ts'
import type { ObjectPrinter } from './print-objects.ts'
import { isReady } from './classify-revision.ts'
import { quoteStatus } from './explain-state.ts'
import { HIDDEN, NONE } from './public-values.ts'

/** A key below `scene.watch.outcomes`, and its parameters besides the objects. Objects with the same share a sentence. */
export type Comparison = [key: string, params?: Phrase['params']]

const POD_COUNT_HEADERS = ['READY', 'DESIRED']

/** For a workload, whose READY is either `2/3`, or `2` beside DESIRED. */
function countPods({ getCells }: ObjectPrinter, object?: Unstructured): { ready: number; desired: number } | undefined {
  const { READY = '', DESIRED } = object?.spec?.template ? getCells(object) : {}
  const [ready = Number.NaN, desired = Number(DESIRED)] = READY.split('/').map(Number)
  return Number.isNaN(ready + desired) ? undefined : { ready, desired }
}

/** Whether it differs at any time, and not only in the end. */
function hasEverChanged({ revisions, columns }: ObjectHistory, headers?: readonly string[]): boolean {
  return columns
    .filter(({ header }) => headers?.includes(header) ?? true)
    .some(({ hasChanged }) => revisions.some(({ object, previous = object }) => hasChanged(previous, object)))
}

function compareStatus(printer: ObjectPrinter, history: ObjectHistory): Comparison | undefined {
  const { initial, before, after } = history
  const { STATUS, RESTARTS, COMPLETIONS } = printer.getCells(after)
  const status = quoteStatus(printer, after)
  const earlier = before ? printer.getCells(before) : {}
  if (!status) return undefined

  if (Number(RESTARTS) > Number(earlier.RESTARTS ?? 0))
    return ['restarts', { restarts: Number(RESTARTS), containers: after.spec.containers.length }]
  if (COMPLETIONS && (!before || hasEverChanged(history, ['STATUS', 'COMPLETIONS'])))
    return ['completions', { ...status, after: COMPLETIONS }]
  if (!before) return undefined

  const isBack = String(initial !== undefined && printer.getCells(initial).STATUS === STATUS)
  if (hasEverChanged(history, ['STATUS'])) return ['status', { ...status, isBack }]

  const hasFlipped = after.kind === 'Pod' && isReady(before) !== isReady(after)
  return hasFlipped ? ['readiness', { ...status, isReady: String(isReady(after)) }] : undefined
}

function comparePodCounts(printer: ObjectPrinter, history: ObjectHistory): Comparison | undefined {
  const counts = countPods(printer, history.after)
  if (!counts || (history.before && !hasEverChanged(history, POD_COUNT_HEADERS))) return undefined

  const initial = countPods(printer, history.initial) ?? { ready: 0, desired: 0 }
  const isBack = history.before !== undefined && initial.ready === counts.ready && initial.desired === counts.desired
  return ['pods', { ...counts, isBack: String(isBack) }]
}

function compareColumns({ before, after, columns }: ObjectHistory): Comparison | undefined {
  const column = before && columns.find(({ hasChanged }) => hasChanged(before, after))
  if (!column) return undefined

  const values = { before: column.getCell(before), after: column.getCell(after) }
  const isEmpty = (text: string) => text === NONE || text === ''
  const detail = column.header

  if (isEmpty(values.after)) return ['column', { detail, change: 'removed' }]
  if (values.after === HIDDEN) return ['column', { detail, change: 'hidden' }]
  if (isEmpty(values.before) || values.before === HIDDEN)
    return ['column', { detail, change: 'set', after: values.after }]
  return ['column', { detail, change: 'changed', ...values }]
}

/** For an object that still exists. Returns undefined if nothing on the slide has changed, or if it is merely new. */
export function compareObject(printer: ObjectPrinter, history: ObjectHistory): Comparison | undefined {
  return compareStatus(printer, history) ?? comparePodCounts(printer, history) ?? compareColumns(history)
}

/** Returns undefined unless it has a state, which has stayed the same. */
export function describeConstancy(printer: ObjectPrinter, history: ObjectHistory): Comparison | undefined {
  const { before, after, isGone } = history
  if (!before || isGone || isReady(before) !== isReady(after) || hasEverChanged(history)) return undefined

  const counts = countPods(printer, after)
  if (counts) return counts.ready > 0 && counts.ready === counts.desired ? ['kept', counts] : undefined

  const status = quoteStatus(printer, after)
  return status && ['stayed', status]
}
