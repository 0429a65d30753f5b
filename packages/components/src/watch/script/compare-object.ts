/** Compares an object's first state with its last, in the terms of its panel's columns. */
import type { Unstructured } from '#cluster/apiserver'
import type { Phrase } from '#scenes/frames'
import type { ObjectColumn } from './list-columns.ts'
import type { ObjectHistory } from './list-histories.ts'
import type { ObjectPrinter } from './print-objects.ts'
import { isReady } from './classify-revision.ts'
import { createOutcome, quoteStatus } from './explain-state.ts'
import { groupBy } from './group-by.ts'
import { HIDDEN, NONE } from './public-values.ts'

/** A key below `scene.watch.outcomes`, and its parameters besides the objects. Objects with the same share a sentence. */
export type Comparison = [key: string, params?: Phrase['params']]

/** In characters: the values that a sentence quotes. */
const MAX_VALUES_LENGTH = 44
const POD_COUNT_HEADERS = ['READY', 'DESIRED']
/** Their cells are lists, of which a sentence names what has come or gone. */
const LIST_ITEMS: Readonly<Record<string, string | undefined>> = { LABELS: 'label', taints: 'taint' }

const isEmpty = (cell: string) => cell === NONE || cell === ''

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
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers } = after.metadata
  if (deletionTimestamp && !deletionGracePeriodSeconds && finalizers?.length) return ['held']

  const { STATUS, RESTARTS, COMPLETIONS } = printer.getCells(after)
  const status = quoteStatus(printer, after)
  const earlier = before ? printer.getCells(before) : {}
  if (!status) return undefined

  if (Number(RESTARTS) > Number(earlier.RESTARTS ?? 0))
    return ['restarts', { restarts: Number(RESTARTS), containers: after.spec.containers?.length ?? 1 }]
  if (COMPLETIONS && (!before || hasEverChanged(history, ['STATUS', 'COMPLETIONS'])))
    return ['completions', { ...status, after: COMPLETIONS }]
  if (!before) return undefined

  const isBack = String(initial !== undefined && printer.getCells(initial).STATUS === STATUS)
  if (STATUS === 'Running' && earlier.STATUS !== STATUS && earlier.STATUS !== HIDDEN)
    return ['recovered', { before: earlier.STATUS! }]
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

/** `wording` says whether to quote the earlier value, to leave it out, or that the last one is the first again. */
function describeCellChange(
  { header, getCell }: ObjectColumn,
  earlier: Unstructured,
  last: Unstructured,
  wording: 'changed' | 'set' | 'restored',
): Phrase {
  const before = getCell(earlier)
  const after = getCell(last)
  const detail = header === 'IMAGES' && !after.includes(',') ? createOutcome('image') : header

  if (isEmpty(after)) return createOutcome('cell', { detail, change: 'removed' })
  if (after === HIDDEN || after.length > MAX_VALUES_LENGTH) return createOutcome('cell', { detail, change: 'hidden' })

  const isQuotable = before.length + after.length <= MAX_VALUES_LENGTH && !isEmpty(before) && before !== HIDDEN
  if (wording === 'changed' && isQuotable) return createOutcome('cell', { detail, change: wording, before, after })
  return createOutcome('cell', { detail, change: wording === 'restored' ? wording : 'set', after })
}

function compareItems(
  { header, getCell }: ObjectColumn,
  before: Unstructured,
  after: Unstructured,
): Comparison | undefined {
  const listItems = (object: Unstructured) =>
    getCell(object)
      .split(',')
      .filter(item => !isEmpty(item))
  const added = listItems(after).filter(item => !listItems(before).includes(item))
  const removed = listItems(before).filter(item => !listItems(after).includes(item))
  const items = added.length > 0 ? added : removed
  const item = LIST_ITEMS[header]
  if (!item || items.length === 0) return undefined

  return ['items', { item, items: items.length, detail: items.join(', '), isAdded: String(added.length > 0) }]
}

/** The first two columns that differ, or else that the last command has restored. */
function compareColumns({ before, previous, after, columns }: ObjectHistory): Comparison | undefined {
  const isRestored = before !== undefined && !columns.some(({ hasChanged }) => hasChanged(before, after))
  const earlier = isRestored ? previous : before
  if (!earlier) return undefined

  const changed = columns.filter(({ hasChanged }) => hasChanged(earlier, after))
  const [first, second] = groupBy(changed, ({ header }) => header).map(group => group[0]!)
  if (!first) return undefined

  const opening = describeCellChange(first, earlier, after, isRestored ? 'restored' : 'changed')
  const last = second && describeCellChange(second, earlier, after, isRestored ? 'restored' : 'set')
  const detail = last ? { key: 'and', params: { first: opening, last } } : opening
  return compareItems(first, earlier, after) ?? ['cells', { detail }]
}

/** For an object that still exists. Returns undefined if nothing on the slide has changed, or if it is merely new. */
export function compareObject(printer: ObjectPrinter, history: ObjectHistory): Comparison | undefined {
  const { before, after } = history
  const counts = comparePodCounts(printer, history)
  const endsAsBefore = JSON.stringify(countPods(printer, before)) === JSON.stringify(countPods(printer, after))

  return compareStatus(printer, history) ?? (endsAsBefore ? (compareColumns(history) ?? counts) : counts)
}

/** Returns undefined unless it has a state, which has stayed the same. */
export function describeConstancy(printer: ObjectPrinter, history: ObjectHistory): Comparison | undefined {
  const { before, after, isGone } = history
  if (!before || isGone || isReady(before) !== isReady(after) || hasEverChanged(history)) return undefined

  const counts = countPods(printer, after)
  // Without its name, a workload would pass for the one that has changed.
  if (counts && !printer.getName(after)) return undefined
  if (counts) return counts.ready > 0 && counts.ready === counts.desired ? ['kept', counts] : undefined

  const status = ['Pod', 'Node'].includes(after.kind) ? quoteStatus(printer, after) : undefined
  return status && ['stayed', status]
}
