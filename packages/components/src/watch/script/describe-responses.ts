/** Turns the lists and events that a client receives into rows. */
import type { Unstructured } from '#cluster/apiserver'
import type { Revision } from '#live/records'
import type { Text, WatchCell } from '#scenes/frames'
import type { ObjectColumn } from './list-columns.ts'
import type { ClientWatch } from './list-deliveries.ts'
import type { ObjectPrinter } from './print-objects.ts'
import type { ObjectCache } from './replay-responses.ts'
import type { WatchResponse } from './watch-client.ts'
import type { StoryRow } from './watch-story.ts'
import { fillLines } from '#base/lines'
import { MASK } from '#cluster/privacy'
import { sum } from '#compiler/sum'
import { ALL_NAMESPACES } from '../input/watch-input.ts'
import { PRIORITY } from './fold-items.ts'
import { groupBy } from './group-by.ts'
import { findShortName } from './label-objects.ts'
import { addNamespace, getObjectId } from './name-objects.ts'
import { compareCaches, replayResponses } from './replay-responses.ts'
import { createPanelPhrase, UNNAMED } from './watch-story.ts'

/** How one watch's objects are shown. */
export interface WatchTable {
  printer: ObjectPrinter
  watch: ClientWatch
  columns: readonly ObjectColumn[]
  /** Its panel has other kinds too. */
  needsKind: boolean
  /** The ReplicaSet controller's count after a revision. */
  getCount?: (revision: number) => Text | undefined
}

/** In characters: the names that share a row, beside cells and without them, and all of a row's texts. */
const LENGTH = { names: 10, namesAlone: 36, row: 48, column: 24, gap: 2, count: 8 }
const MIN_COLUMNS = 2
const MAX_GONE_NAMES = 3
/** In lists and events. A longer story leaves out that a pod's containers are being created. */
const MAX_SHORT_STORY = 7
/** A longer list leaves out the nodes, so that its pods can share rows. */
const MAX_PODS_WITH_NODES = 2
/** Every cluster has these. */
const RE_SYSTEM_NAME = /^(?:kube-.*|kubernetes|default)$/
const RE_NUMBER = /^\d+(?:\/\d+)?$/

/** Adds what tells an object from the others in its panel. */
function nameObject({ printer, watch, needsKind }: WatchTable, object: Unstructured): string | undefined {
  const name = printer.getName(object)
  const fullName = watch.namespace === ALL_NAMESPACES ? addNamespace(name, object) : name
  if (!fullName || !needsKind) return fullName

  return `${object.kind === 'Pod' ? 'pod' : (findShortName(watch.resource) ?? watch.resource.replace(/s$/, ''))} ${fullName}`
}

/** Drops the last columns while the rows are too long for a slide. */
export function fitColumns(table: WatchTable): WatchTable {
  const objects = table.watch.responses.flatMap(response => response.objects)
  const measure = (texts: readonly string[]) =>
    Math.min(Math.max(0, ...texts.map(({ length }) => length)), LENGTH.column) + LENGTH.gap

  const room =
    LENGTH.row - measure(objects.map(object => nameObject(table, object) ?? '')) - (table.getCount ? LENGTH.count : 0)
  const lengths = table.columns.map(({ header, getCell }) => measure([header, ...objects.map(getCell)]))
  const columns = table.columns.filter((_, index) => index < MIN_COLUMNS || sum(lengths.slice(0, index + 1)) <= room)

  return { ...table, columns }
}

function listCells({ columns }: WatchTable, object: Unstructured, before: Unstructured | undefined): WatchCell[] {
  return columns.map(({ header, getCell, hasChanged }) => {
    const text = getCell(object)
    const unit = RE_NUMBER.test(text) ? header.toLowerCase() : undefined
    return { text, unit, isChanged: before !== undefined && hasChanged(before, object) }
  })
}

function createCountCells({ getCount }: WatchTable, revision: number): WatchCell[] {
  if (!getCount) return []

  const text = getCount(revision) ?? ''
  return [{ text, isChanged: JSON.stringify(text) !== JSON.stringify(getCount(revision - 1) ?? '') }]
}

function getCacheBefore({ watch }: WatchTable, response: WatchResponse): ObjectCache {
  return replayResponses(watch.kind, watch.responses.slice(0, watch.responses.indexOf(response)))
}

function rankChange({ watch }: WatchTable, cells: readonly WatchCell[]): number {
  const changed = cells.filter(({ isChanged }) => isChanged).map(({ text }) => text)
  if (changed.includes('Terminating')) return PRIORITY.terminating

  const isTransient = watch.responses.length > MAX_SHORT_STORY && changed.includes('ContainerCreating')
  return changed.length > 0 && !isTransient ? PRIORITY.change : PRIORITY.routine
}

/** A selector gives an event another type than its `revision` has, when the object starts or stops matching. */
export function describeEvent(table: WatchTable, response: WatchResponse, step: number, revision?: Revision): StoryRow {
  const { type, objects } = response
  const object = objects[0]!
  const isConverted = revision !== undefined && revision.type !== type
  const known = getCacheBefore(table, response).get(getObjectId(object))

  const name = nameObject(table, object)
  const cells = [
    ...listCells(table, object, type === 'ADDED' && isConverted ? revision.previous : known),
    ...createCountCells(table, response.revision),
  ]

  return {
    kind: 'event',
    step,
    priority: type === 'MODIFIED' ? rankChange(table, cells) : PRIORITY.essential,
    label: type,
    text: name ?? UNNAMED,
    cells,
    revision: response.revision,
    note: type === 'DELETED' && isConverted ? createPanelPhrase('unmatched') : undefined,
  }
}

function describeGone(table: WatchTable, objects: readonly Unstructured[]): Text | undefined {
  const names = objects.flatMap(object => nameObject(table, object) ?? [])
  const list = names.join(', ')
  const isListed = names.length === objects.length && names.length <= MAX_GONE_NAMES && list.length <= LENGTH.namesAlone

  return objects.length > 0
    ? createPanelPhrase('gone', { count: objects.length, list, isListed: String(isListed) })
    : undefined
}

/**
 * Objects with the same cells share a row, and those that play no part are counted: `a, b +1`. A later list also says
 * what has changed since the watcher last heard.
 */
export function describeList(table: WatchTable, response: WatchResponse, step: number): StoryRow[] {
  const { watch, columns } = table
  const before = getCacheBefore(table, response)
  const changesLater = (object: Unstructured) =>
    watch.responses.some(({ type, objects: [later] }) => {
      if (type === 'LIST' || getObjectId(later!) !== getObjectId(object)) return false
      return type === 'DELETED' || columns.some(({ hasChanged }) => hasChanged(object, later!))
    })

  const isOmitted = ({ text }: WatchCell, column: number) =>
    text === MASK || (columns[column]!.header === 'NODE' && response.objects.length > MAX_PODS_WITH_NODES)
  const listShownCells = (object: Unstructured) =>
    listCells(table, object, before.get(getObjectId(object))).map((cell, column) =>
      isOmitted(cell, column) && !cell.isChanged ? { text: '' } : cell,
    )

  const items = response.objects
    .map(object => ({ object, name: nameObject(table, object), cells: listShownCells(object) }))
    .sort((a, b) => (a.name ?? '').localeCompare(b.name ?? '', 'en', { numeric: true }))
  const isBystander = ({ object, name, cells }: (typeof items)[number]) =>
    watch.kind !== 'Pod' &&
    (name === undefined || RE_SYSTEM_NAME.test(object.metadata.name)) &&
    !changesLater(object) &&
    !cells.some(({ isChanged }) => isChanged)
  const hasSubject = items.some(item => item.name && !isBystander(item))
  const listed = items
    .filter(item => !hasSubject || !isBystander(item))
    .map(item => (isBystander(item) ? { ...item, cells: item.cells.map((): WatchCell => ({ text: '' })) } : item))

  // An object that changes later has a row of its own to compare with, unless its name is only a letter.
  const getGroupKey = ({ object, name, cells }: (typeof items)[number]) =>
    JSON.stringify([name === undefined, cells, columns.length > 0 && name?.length !== 1 && changesLater(object)])
  const maxLength = columns.length > 0 ? LENGTH.names : LENGTH.namesAlone
  const groups = groupBy(listed, getGroupKey).flatMap(group =>
    fillLines(group, line => !line[0]!.name || line.map(({ name }) => name).join(', ').length <= maxLength),
  )

  const row = { kind: 'list', step, label: createPanelPhrase('listed') } as const
  const lastNamed = groups.findLast(group => group[0]!.name)
  const rows = groups.map((group): StoryRow => {
    const { name, cells } = group[0]!
    const others = group === lastNamed ? items.length - listed.length : 0
    const text = name
      ? group.map(item => item.name).join(', ') + (others > 0 ? ` +${others}` : '')
      : createPanelPhrase('unnamed', { count: group.length, kind: watch.kind === 'Pod' ? 'pod' : 'object' })
    const priority = group.some(({ object }) => changesLater(object)) ? PRIORITY.state : PRIORITY.context
    const counts = createCountCells(table, response.revision).map(cell => ({ text: cell.text }))
    return { ...row, priority, text, cells: [...cells, ...counts], count: group.length + others }
  })
  if (response === watch.responses[0]) return rows

  const { dropped } = compareCaches(before, replayResponses(watch.kind, [response]))
  const main = rows.at(-1) ?? { ...row, text: createPanelPhrase('empty-list'), cells: [] }
  const noted = { ...main, priority: PRIORITY.essential, note: describeGone(table, dropped) }

  return [...rows.filter(item => item !== main), noted].map(item => ({ ...item, isResponse: true }))
}
