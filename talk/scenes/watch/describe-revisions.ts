/** Describes the revisions of one step: who wrote them, and what they changed. */
import type { Sender } from '../../../src/kubernetes/scenes/command-watch-types.ts'
import type { Writer } from '../../../src/kubernetes/scenes/program-by-writer.ts'
import type { Text } from '../../../src/kubernetes/scenes/text-types.ts'
import type { ChangedField } from './list-changed-fields.ts'
import type { Revision, WriteRequest } from './list-revisions.ts'
import { CONTROLLER_EVENT_NAMES } from '../../../src/kubernetes/scenes/match-trace.ts'
import { writers } from '../../../src/kubernetes/scenes/program-by-writer.ts'
import { getAction, isStatusUpdate } from './fold-revisions.ts'
import { groupBy } from './group-by.ts'
import { listChangedFields } from './list-changed-fields.ts'
import { createPhrase, estimateLength } from './phrases.ts'

/** What happened to a step's objects. `mixed` stands for several of the others. */
type Outcome = 'created' | 'bound' | 'changed' | 'status' | 'terminating' | 'held' | 'deleted' | 'finalized' | 'mixed'

export interface StepSummary {
  outcome: Outcome
  /** The main fields that changed, if they are the same for all objects. */
  fields: ChangedField[]
}

/** Among more senders, the controllers appear as their program. */
const MAX_SENDERS = 2
/** In characters: the space beside a sender. */
const MAX_CHANGE_LENGTH = 56
const MAX_VALUES = 3
const RE_CONTROLLER_SUFFIX = /-controller$/

function getProgram({ client }: WriteRequest): Writer {
  const [program = ''] = client.split('/')
  return Object.hasOwn(writers, program) ? (program as Writer) : 'kube-apiserver'
}

const getWriterId = (request: WriteRequest) => request.by ?? getProgram(request)

function getWriterName(id: string): Text {
  const writer = Object.keys(writers).find(name => (CONTROLLER_EVENT_NAMES[name] ?? name) === id)
  if (writer) return { key: `scene.writer.${writer}` }
  // The trace has a controller's name in Events, and this one's is too general.
  if (id === 'controllermanager') return createPhrase('controller', { name: 'disruption' })

  return RE_CONTROLLER_SUFFIX.test(id) ? createPhrase('controller', { name: id.replace(RE_CONTROLLER_SUFFIX, '') }) : id
}

function toSender(requests: readonly WriteRequest[]): Sender {
  const first = requests[0]!
  const program = getProgram(first)
  const id = requests.every(({ by }) => by === first.by) ? getWriterId(first) : program
  const node = requests.every(({ client }) => client === first.client) && first.client.split('/')[1]

  return {
    name: node ? createPhrase('on-node', { program, node }) : getWriterName(id),
    program,
    count: requests.length,
  }
}

/** In the order of their first write. */
export function listSenders(revisions: readonly Revision[]): Sender[] {
  const requests = revisions.map(({ request }) => request)
  const byWriter = groupBy(requests, getWriterId)

  return (byWriter.length > MAX_SENDERS ? groupBy(requests, getProgram) : byWriter).map(toSender)
}

/** `revisions` are one object's, and have the same action or are status updates. */
function getOutcome(revisions: readonly Revision[]): Outcome {
  const { type: firstType, previous } = revisions[0]!
  const last = revisions.at(-1)!
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = last.object.metadata

  if (last.type === 'DELETED') return ['update', 'patch'].includes(last.request.verb) ? 'finalized' : 'deleted'
  if (firstType === 'ADDED') return 'created'
  if (isStatusUpdate(last)) return 'status'
  if (last.request.resource === 'pods/binding') return 'bound'

  const isDeletion =
    last.request.verb.startsWith('delete') || deletionTimestamp !== previous!.metadata.deletionTimestamp
  if (!isDeletion) return 'changed'
  return finalizers.length > 0 && !deletionGracePeriodSeconds ? 'held' : 'terminating'
}

/** Keeps the fields that changed in every object, with the values of all. */
function mergeFields([first = [], ...others]: readonly ChangedField[][]): ChangedField[] {
  return first.flatMap(field => {
    const isSame = ({ path, isRemoved }: ChangedField) => path === field.path && isRemoved === field.isRemoved
    const matches = [field, ...others.map(fields => fields.find(isSame))]
    if (matches.includes(undefined)) return []

    const values = [...new Set(matches.flatMap(match => match!.value ?? []))]
    return { ...field, value: values.length > 0 && values.length <= MAX_VALUES ? values.join(', ') : undefined }
  })
}

export function summarizeStep(revisions: readonly Revision[]): StepSummary {
  const byObject = groupBy(revisions, ({ key }) => key)
  const isOneAction = revisions.every(isStatusUpdate) || new Set(revisions.map(getAction)).size === 1
  const outcomes = new Set(isOneAction ? byObject.map(getOutcome) : [])
  if (outcomes.size !== 1) return { outcome: 'mixed', fields: [] }

  const [outcome] = outcomes
  if (revisions.some(({ type }) => type !== 'MODIFIED')) return { outcome: outcome!, fields: [] }

  const changes = byObject.map(group => listChangedFields(group[0]!.previous!, group.at(-1)!.object))
  return { outcome: outcome!, fields: mergeFields(changes) }
}

function formatField({ path, isRemoved, value }: ChangedField): Text {
  if (isRemoved) return createPhrase('removed', { path })
  return value === undefined ? path : `${path}: ${value}`
}

/** The text beside the writers: `pod/web · spec.nodeName: node-2`. The object gives way to long fields. */
export function describeChange({ outcome, fields }: StepSummary, object: Text): Text {
  if (fields.length === 0) return createPhrase('change', { outcome, object })

  const measure = (count: number) =>
    fields
      .slice(0, count)
      .flatMap(({ path, value }) => [path, value])
      .join(' · ').length
  const fitting = fields.filter((_, index) => index === 0 || measure(index + 1) <= MAX_CHANGE_LENGTH)
  const texts = fitting.map(formatField)

  if (fitting.length < fields.length) texts.push('…')
  else if (measure(fields.length) + estimateLength(object) <= MAX_CHANGE_LENGTH) texts.unshift(object)
  return texts.reduce((first, last) => createPhrase('parts', { first, last }))
}
