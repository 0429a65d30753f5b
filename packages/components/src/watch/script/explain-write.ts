/** Says who has written a step's revisions, and what they change. */
import type { Revision } from '#live/records'
import type { Phrase } from '#scenes/frames'
import type { ObjectPrinter, StepContext } from './print-objects.ts'
import { MASK } from '#cluster/privacy'
import { countAddedTaints, endsGracePeriod, findResult, isScaleDown, isStatusUpdate } from './classify-revision.ts'
import { describeWriter, summarizeRevisions } from './describe-revisions.ts'
import { createOutcome, explainEndpoints, explainObstacle, listLatest, quoteStatus } from './explain-state.ts'
import { findLabelKey, shortenFieldPath } from './list-changed-fields.ts'
import { listKindColumns } from './list-columns.ts'
import { createPhrase } from './phrases.ts'
import { NONE } from './public-values.ts'
import { joinNames, nameObjects, nameWriter } from './sentences.ts'

/** A key below `scene.watch.writes`, and the parameters that only it needs. */
type Wording = [key: string, params?: Phrase['params']]

/** In characters: the names and values that one sentence has room for. */
const MAX_QUOTED_LENGTH = 56

/** The field that all revisions change, and no other. */
function describeUpdate({ listFields, getField }: ObjectPrinter, main: readonly Revision[]): Wording[] {
  if (main.every(revision => countAddedTaints(revision) > 0)) return [['tainted']]
  if (main.every(revision => countAddedTaints(revision) < 0)) return [['untainted']]

  const changes = main.flatMap(revision =>
    listFields(revision).map(field => ({ field, value: getField(revision.object, field) })),
  )
  const [first] = changes
  if (!first || changes.some(({ field, value }) => field.path !== first.field.path || value !== first.value)) return []

  const label = findLabelKey(first.field)
  if (!label) return [['changed', { detail: shortenFieldPath(first.field) }]]
  return [
    first.value === NONE ? ['unlabelled', { detail: label }] : ['labelled', { detail: `${label}=${first.value}` }],
  ]
}

/** What the last revision changes in kubectl's columns, if the other objects end up the same. */
function describeReport(printer: ObjectPrinter, main: readonly Revision[]): Wording[] {
  const { object, previous = object } = main.at(-1)!
  const before = printer.getCells(previous)
  const after = printer.getCells(object)
  const header = Object.keys(after).find(name => before[name] !== after[name])
  if (!header || listLatest(main).some(other => printer.getCells(other)[header] !== after[header])) return []

  const status = quoteStatus(printer, object)
  const restarts = Number(after.RESTARTS)
  if (status && restarts > Number(before.RESTARTS ?? Infinity)) return [['restarted', { ...status, restarts }]]
  if (header === 'STATUS') return status ? [['reported', status]] : []

  const isShown = listKindColumns(printer, object.kind).some(column => column.header === header)
  const isTelling = isShown && object.kind !== 'Pod' && after[header] !== MASK
  return isTelling ? [['column', { detail: header, after: after[header]! }]] : []
}

/** The wordings that say more than the outcome's own. */
function listWordings(printer: ObjectPrinter, main: readonly Revision[], outcome: string): Wording[] {
  const objects = listLatest(main)
  const quoteSole = (values: readonly string[]): Wording[] =>
    new Set(values).size === 1 ? [[outcome, { detail: values[0]! }]] : []

  if (outcome === 'created' && objects.every(({ kind }) => kind === 'Event')) {
    const reasons = [...new Set(objects.map(event => printer.getCells(event).REASON || MASK))]
    return reasons.includes(MASK) ? [] : [['recorded', { detail: joinNames(reasons) }]]
  }

  if (outcome === 'terminating' && main.every(endsGracePeriod)) return [['hastened']]
  if (outcome === 'bound') return quoteSole(objects.map(({ spec }) => spec.nodeName))
  if (outcome === 'held') return quoteSole(objects.flatMap(({ metadata }) => metadata.finalizers))
  if (outcome === 'changed') return describeUpdate(printer, main)

  return main.every(isStatusUpdate) ? describeReport(printer, main) : []
}

export function explainWrite({ printer }: StepContext, main: readonly Revision[]): Phrase {
  const last = main.at(-1)!
  const obstacle = isStatusUpdate(last) && explainObstacle(printer, main)
  if (obstacle) return obstacle

  const objects = listLatest(main)
  const outcome = summarizeRevisions(main)
  const { program } = describeWriter(last.request)
  const writers = new Set(main.map(({ request }) => request.client)).size
  const params = {
    writer: nameWriter(last, writers),
    isApiServer: String(program === 'kube-apiserver'),
    program,
    writers,
    named: nameObjects(printer, objects),
    objects: objects.length,
    detail: '',
    revisions: main.length,
    result: findResult(last.object) ?? '',
    deleted: main.filter(({ type }) => type === 'DELETED').length,
    direction: isScaleDown(last) ? 'down' : 'up',
    replicas: outcome === 'scaled' ? last.object.spec.replicas : 0,
  }

  const isUpdate = outcome === 'changed' && objects.length === 1
  const endpoints = isUpdate ? explainEndpoints(printer, last.previous, last.object) : undefined
  if (endpoints) return endpoints

  const room = MAX_QUOTED_LENGTH - Math.min(printer.getSubject(last.object).length, MAX_QUOTED_LENGTH / 2)
  const fits = ([, own]: Wording) => typeof own?.detail !== 'string' || own.detail.length <= room
  const [key, own] = listWordings(printer, main, outcome).find(fits) ?? [outcome]
  return createPhrase(`writes.${key}`, { ...params, ...own, hasDetail: String(Boolean(own?.detail)) })
}

/** Quotes a field's old and new value. Returns undefined unless the revision changes only that, and both may be shown. */
export function explainFieldChange(printer: ObjectPrinter, revision: Revision): Phrase | undefined {
  const [field, ...others] = printer.listFields(revision)
  if (!field || others.length > 0) return undefined

  const detail = shortenFieldPath(field)
  const before = printer.getField(revision.previous!, field)
  const after = printer.getField(revision.object, field)
  const isQuotable = ![before, after].some(value => value === MASK || value === NONE)
  if (!isQuotable || (detail + before + after).length > MAX_QUOTED_LENGTH) return undefined

  return createOutcome('field', { object: nameObjects(printer, [revision.object]), detail, before, after })
}
