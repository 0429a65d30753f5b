/** Chooses the columns of a watch: those of kubectl that change, or else the label or field that does. */
import type { Unstructured } from '#cluster/apiserver'
import type { Revision } from '#live/records'
import type { ChangedField } from './list-changed-fields.ts'
import type { ObjectPrinter } from './print-objects.ts'
import { isDeepEqual } from '#cluster/json'
import { MASK } from '#cluster/privacy'
import { becomesUnschedulable, changesReadiness, gainsReplicaFailure, isStatusUpdate } from './classify-revision.ts'
import { groupBy } from './group-by.ts'
import { findLabelKey, shortenFieldPath } from './list-changed-fields.ts'
import { NONE } from './public-values.ts'

export interface ObjectColumn {
  header: string
  getCell: (object: Unstructured) => string
  /** A hidden value reads the same before and after its change. */
  hasChanged: (before: Unstructured, after: Unstructured) => boolean
}

const MAX_COLUMNS = 3
/** Where there is nothing that changes. */
const MAX_CONSTANT_COLUMNS = 2
/** A column that has only these says nothing. */
const PLAIN_VALUES = ['', NONE, MASK, 'ClusterIP', 'Opaque']
/** These are shown even if they don't change. */
const RE_LEADING_COLUMN = /^(?:\w+ (?:STATUS|ENDPOINTS)|(?:Deployment|\w+Set) (?:READY|DESIRED)|Event REASON)$/
/** These mostly change along with others, so they are shown only for an event that changes nothing else. */
const RE_MINOR_COLUMN = /^(?:Pod READY|EndpointSlice READY|\w+ (?:AVAILABLE|DATA))$/
/** These would explain only a routine step. */
const RE_ROUTINE_COLUMN = /^(?:Pod (?:IP|NOMINATED NODE)|EndpointSlice PORTS|\w+Set CURRENT)$/
/** In a watcher or a command. Without it, a pod's node is routine too. */
const RE_PLACEMENT = /node|scheduler|kubelet|daemonset|drain/i
const RE_ROUTINE_PATH = /^metadata\.(?:finalizers|annotations|deletion)|^status\.observedGeneration/

const isChangedBy = ({ hasChanged }: ObjectColumn, { object, previous = object }: Revision) =>
  hasChanged(previous, object)

function createCellColumn({ getCells }: ObjectPrinter, header: string): ObjectColumn {
  const getCell = (object: Unstructured) => getCells(object)[header] ?? ''
  return { header, getCell, hasChanged: (before, after) => getCell(before) !== getCell(after) }
}

/** `fields` are one field, or several labels. */
function createFieldColumn({ getField }: ObjectPrinter, fields: readonly ChangedField[]): ObjectColumn {
  const first = fields[0]!
  const hasChanged: ObjectColumn['hasChanged'] = (before, after) =>
    fields.some(({ read }) => !isDeepEqual(read(before), read(after)))
  if (!findLabelKey(first))
    return { header: shortenFieldPath(first), getCell: object => getField(object, first), hasChanged }

  const formatLabels = (object: Unstructured) =>
    fields
      .filter(({ read }) => read(object) !== undefined)
      .map(field => `${findLabelKey(field)}=${getField(object, field)}`)
      .join(',')
  return { header: 'LABELS', getCell: object => formatLabels(object) || NONE, hasChanged }
}

/** All changed labels share a column. Of its other fields, a revision gets a column for the first. */
function listFieldColumns(printer: ObjectPrinter, revisions: readonly Revision[]): ObjectColumn[] {
  const fields = revisions.flatMap(revision => {
    const all = printer.listFields(revision)
    return all.some(findLabelKey) ? all.filter(findLabelKey) : all.slice(0, 1)
  })

  const distinct = groupBy(fields, ({ path }) => path).map(group => group[0]!)
  const groups = groupBy(distinct, field => (findLabelKey(field) ? 'labels' : field.path))
  return groups.map(group => createFieldColumn(printer, group))
}

function isAboutPlacement({ input, recording }: ObjectPrinter): boolean {
  const watchers = input.watchers.flatMap(({ name, resource, fieldSelector }) => [name, resource, fieldSelector])
  return [...watchers, ...recording.map(({ command }) => command)].some(text => RE_PLACEMENT.test(text))
}

function deservesField(printer: ObjectPrinter, revision: Revision): boolean {
  if (revision.request.client === 'kubectl') return revision.request.resource !== 'pods/eviction'
  if (revision.request.resource === 'pods/binding') return false

  // On a lost node, a pod keeps its READY. Only the condition tells, unless something follows.
  const { key, object, previous = object } = revision
  const latest = printer.recording.flatMap(({ revisions }) => revisions).findLast(other => other.key === key)
  if (changesReadiness(revision))
    return revision === latest && printer.getCells(object).READY === printer.getCells(previous).READY
  if (isStatusUpdate(revision)) return becomesUnschedulable(revision) || gainsReplicaFailure(revision)

  const [field] = printer.listFields(revision)
  const isTelling = field && !RE_ROUTINE_PATH.test(field.path) && printer.getField(revision.object, field) !== MASK
  return Boolean(isTelling) && !revision.object.kind.startsWith('Endpoint')
}

/** The columns of all panels that watch a kind. */
export function listKindColumns(printer: ObjectPrinter, kind: string): ObjectColumn[] {
  const { watchers } = printer.recording.at(-1)!
  return watchers.flatMap((watcher, index) => (watcher.kind === kind ? listColumns(printer, index) : []))
}

/** `watcher` is an index in the input's watchers. The most important column comes first. */
export function listColumns(printer: ObjectPrinter, watcher: number): ObjectColumn[] {
  const { kind, events, responses } = printer.recording.at(-1)!.watchers[watcher]!
  const objects = responses.flatMap(response => response.objects)
  const updates = printer.recording
    .flatMap(({ revisions }) => revisions)
    .filter(({ number, type }) => type === 'MODIFIED' && events.has(number))

  const all = Object.keys(objects[0] ? printer.getCells(objects[0]) : {})
    .filter(header => !RE_ROUTINE_COLUMN.test(`${kind} ${header}`))
    .filter(header => header !== 'NODE' || isAboutPlacement(printer))
    .map(header => createCellColumn(printer, header))
  const changing = all.filter(column => updates.some(update => isChangedBy(column, update)))
  const major = changing.filter(({ header }) => !RE_MINOR_COLUMN.test(`${kind} ${header}`))

  const unexplained = updates.filter(update => !major.some(column => isChangedBy(column, update)))
  const telling = unexplained.filter(update => deservesField(printer, update))
  const fields = listFieldColumns(printer, changing.length > 0 || telling.length > 0 ? telling : unexplained.slice(-1))
  const routine = unexplained.filter(update => !fields.some(column => isChangedBy(column, update)))
  const minor = changing.filter(column => routine.some(update => isChangedBy(column, update)))

  const leading = all.filter(({ header }) => RE_LEADING_COLUMN.test(`${kind} ${header}`))
  const chosen = [...new Set([...leading, ...fields.slice(0, 1), ...major, ...minor, ...fields])]
  if (chosen.length > 0) return chosen.slice(0, MAX_COLUMNS)

  const hasValue = ({ getCell }: ObjectColumn) => objects.some(object => !PLAIN_VALUES.includes(getCell(object)))
  return all
    .filter(column => hasValue(column) && !RE_MINOR_COLUMN.test(`${kind} ${column.header}`))
    .slice(0, MAX_CONSTANT_COLUMNS)
}
