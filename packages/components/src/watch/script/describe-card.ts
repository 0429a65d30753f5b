/** Says in a few words what a revision has changed: `label app removed`, `replicas: 2 → 1`, `Running, 2 restarts`. */
import type { Revision } from '#live/records'
import type { Phrase, Text } from '#scenes/frames'
import type { ChangedField } from './list-changed-fields.ts'
import type { ObjectPrinter, StepContext } from './print-objects.ts'
import { MASK } from '#cluster/privacy'
import {
  endsGracePeriod,
  gainsReplicaFailure,
  isHeartbeat,
  isStatusUpdate,
  isUnschedulable,
} from './classify-revision.ts'
import { summarizeRevisions } from './describe-revisions.ts'
import { findLabelKey, shortenFieldPath } from './list-changed-fields.ts'
import { listEndpoints } from './list-endpoints.ts'
import { createPhrase } from './phrases.ts'
import { NONE } from './public-values.ts'

/** In characters: one line of a card. */
const MAX_LENGTH = 24
/** If more change at once, the first says nothing about the others. */
const MAX_CONDITIONS = 3
const RE_MAIN_FIELD = /\.(?:image|replicas)$/

const createCard = (key: string, params?: Phrase['params']) => createPhrase(`cards.${key}`, params)

function formatChange(name: string, before: string | undefined, after: string): string {
  if (after === MASK) return name

  const transition = `${name}: ${before} → ${after}`
  const hasBefore = before && ![NONE, MASK].includes(before) && transition.length <= MAX_LENGTH
  return hasBefore ? transition : `${name}: ${after}`
}

function describeField({ getField }: ObjectPrinter, field: ChangedField, revision: Revision): Text {
  const { object, previous = object } = revision
  const label = findLabelKey(field)
  const name = label ? `label ${label}` : shortenFieldPath(field)
  const value = getField(object, field)
  if (value === NONE) return createCard('removed', { item: name })

  return label ? `${name}=${value}` : formatChange(name, getField(previous, field), value)
}

function describeFields(printer: ObjectPrinter, revision: Revision): Text {
  const fields = printer.listFields(revision)
  const field = fields.find(({ path }) => RE_MAIN_FIELD.test(path)) ?? fields[0]
  if (!field) return createCard('changed')

  if (fields.length > MAX_CONDITIONS && fields.every(({ path }) => path.startsWith('status.conditions[')))
    return createCard('conditions', { count: fields.length })

  const text = describeField(printer, field, revision)
  return fields.length > 1 && !isStatusUpdate(revision) ? createPhrase('list', { first: text, last: '…' }) : text
}

/** Returns undefined if none of kubectl's columns changes. */
function describeCells(
  { getCells, getName }: ObjectPrinter,
  { object, previous = object }: Revision,
): Text | undefined {
  const before = getCells(previous)
  const after = getCells(object)
  const header = Object.keys(after).find(name => before[name] !== after[name])
  if (!header) return undefined

  const pods = listEndpoints(object).map(({ pod }) => pod && getName(pod))
  if (header === 'ENDPOINTS' && pods.every(Boolean))
    return formatChange('endpoints', undefined, pods.join(', ') || NONE)
  if (header !== 'STATUS' && header !== 'RESTARTS')
    return formatChange(header.toLowerCase(), before[header], after[header]!)

  const { STATUS: status = '', RESTARTS: restarts } = after
  const count = Number(restarts)
  return count > Number(before.RESTARTS) ? createCard('restarts', { status, count }) : status
}

export function describeCard({ printer }: StepContext, revision: Revision): Text {
  const { object, previous = object } = revision
  const outcome = summarizeRevisions([revision])
  const cells = printer.getCells(object)

  if (isHeartbeat(revision)) return 'heartbeat'
  if (isUnschedulable(revision)) return 'Unschedulable'
  if (gainsReplicaFailure(revision)) return 'ReplicaFailure'
  if (outcome === 'created' && object.kind === 'Event' && cells.REASON) return cells.REASON
  if (outcome === 'bound') return createCard('bound', { node: object.spec.nodeName })
  if (outcome === 'terminating' && endsGracePeriod(revision))
    return createCard('grace', { seconds: object.metadata.deletionGracePeriodSeconds ?? 0 })

  const isOnlyReadiness = outcome.endsWith('ready') && cells.STATUS === printer.getCells(previous).STATUS
  const hasOwnWords = ['created', 'terminating', 'held', 'finalized', 'deleted'].includes(outcome)
  if (hasOwnWords || isOnlyReadiness) return createCard(outcome, { kind: object.kind === 'Pod' ? 'Pod' : '' })

  const isReport = isStatusUpdate(revision) || 'ENDPOINTS' in cells
  return (isReport ? describeCells(printer, revision) : undefined) ?? describeFields(printer, revision)
}
