import type { Sender, Text, Writer } from '#scenes/frames'
import type { WatchInput } from '../input/watch-input.ts'
/** Describes the revisions of one step: who wrote them, and what they changed. */
import type { ChangedField } from './list-changed-fields.ts'
import type { Revision, WriteRequest } from './list-revisions.ts'
import { writers } from '#scenes/frames'
import { CONTROLLER_EVENT_NAMES } from '#scenes/script'
import {
  changesReadiness,
  findResult,
  finishes,
  isReady,
  isStatusUpdate,
  isUnschedulable,
} from './classify-revision.ts'
import { groupBy } from './group-by.ts'
import { listChangedFields } from './list-changed-fields.ts'
import { createPhrase } from './phrases.ts'

/** What happened to a step's objects. `mixed` stands for several of the others. */
type Outcome =
  | 'created'
  | 'bound'
  | 'ready'
  | 'unready'
  | 'finished'
  | 'scaled'
  | 'changed'
  | 'status'
  | 'terminating'
  | 'held'
  | 'deleted'
  | 'finalized'
  | 'mixed'

/** A watcher that is one of the cluster's own components, with its name in the trace. */
export interface NamedClient {
  name: string
  client: string
}

export interface StepSummary {
  outcome: Outcome
  /** The main fields that changed, if they are the same for all objects. */
  fields: ChangedField[]
}

/** In characters: two lines of a request's label. */
const MAX_CHANGE_LENGTH = 40
const MAX_VALUES = 3
/** The start of a path that a request's label has no room for. */
const RE_PATH_PREFIX = /^.*ontainers\[\d+\]\.|^(?:spec\.template\.)?(?:metadata|spec)\.|^status\.|^…state\./
/** The domain of an annotation, or of one of Kubernetes' own labels. */
const RE_DOMAIN = /(?<=^annotations\.)[\w.-]+(?=\/)|(?<=^labels\.)[\w.-]*kubernetes\.io(?=\/)/
/** The fields whose values may be published when they come from a file. */
const PUBLIC_PATHS = [
  /^(?:spec\.template\.)?metadata\.(?:labels\.|finalizers\b)/,
  /^spec\.(?:replicas|nodeName|unschedulable|suspend|paused|taints)$/,
  /^spec\.(?:template\.spec\.)?(?:initC|c)ontainers\[\d+\]\.image$/,
  /^status\.(?:phase|\w*[Rr]eplicas|active|succeeded|failed|conditions\[\w+\])$/,
  /^…state\.waiting\.reason$/,
]
const RE_WORD_SEPARATOR = /[\s"'=:,{}]+/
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

export function describeWriter(request: WriteRequest): { name: Text; program: Writer } {
  return { name: request.user?.split(':').at(-1) || getWriterName(getWriterId(request)), program: getProgram(request) }
}

/** `revisions` have the same action, so one program or controller has sent them. */
export function describeSender(revisions: readonly Revision[], watchers: readonly NamedClient[]): Sender {
  const { request } = revisions[0]!
  const { name: writerName, program } = describeWriter(request)
  const isOneClient = revisions.every(revision => revision.request.client === request.client)
  const node = isOneClient && request.client.split('/')[1]
  const isSender = ({ name, client }: NamedClient) => (request.by ? name === request.by : client === request.client)

  return {
    name: node ? createPhrase('on-node', { program, node }) : writerName,
    program,
    count: revisions.length,
    watcher: isOneClient ? watchers.find(isSender)?.name : undefined,
  }
}

/** `revisions` are one object's, and have the same action. */
function getOutcome(revisions: readonly Revision[]): Outcome {
  const { type: firstType, previous } = revisions[0]!
  const last = revisions.at(-1)!
  const { deletionTimestamp, deletionGracePeriodSeconds, finalizers = [] } = last.object.metadata

  if (last.type === 'DELETED') return ['update', 'patch'].includes(last.request.verb) ? 'finalized' : 'deleted'
  if (firstType === 'ADDED') return 'created'
  if (changesReadiness(last)) return isReady(last.object) ? 'ready' : 'unready'
  if (finishes(last)) return 'finished'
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
    const isSame = ({ path, isRemoved, itemCount }: ChangedField) =>
      path === field.path && isRemoved === field.isRemoved && itemCount === field.itemCount
    const matches = [field, ...others.map(fields => fields.find(isSame))]
    if (matches.includes(undefined)) return []

    const values = [...new Set(matches.flatMap(match => match!.value ?? []))]
    return { ...field, value: values.length > 0 && values.length <= MAX_VALUES ? values.join(', ') : undefined }
  })
}

/** Any other value may be a file's content, so it is left out unless the command itself sets it. */
function hideFileContent(field: ChangedField, command: string): ChangedField {
  const { path, value = '' } = field
  const words = command.split(RE_WORD_SEPARATOR)
  const isInCommand = words.includes(path.split('.').at(-1)!) && words.includes(value)

  return isInCommand || PUBLIC_PATHS.some(pattern => pattern.test(path)) ? field : { ...field, value: undefined }
}

/** `revisions` have the same action. */
export function summarizeStep(revisions: readonly Revision[], command: string, { files }: WatchInput): StepSummary {
  const byObject = groupBy(revisions, ({ key }) => key)
  const [outcome, ...otherOutcomes] = new Set(byObject.map(getOutcome))
  if (otherOutcomes.length > 0) return { outcome: 'mixed', fields: [] }
  if (revisions.some(({ type }) => type !== 'MODIFIED')) return { outcome: outcome!, fields: [] }

  const hasFiles = Object.keys(files).length > 0
  const changes = byObject.map(group => listChangedFields(group[0]!.previous!, group.at(-1)!.object))
  const fields = mergeFields(changes).map(field => (hasFiles ? hideFileContent(field, command) : field))
  const isScaling = byObject.length === 1 && fields.length === 1 && fields[0]!.path === 'spec.replicas'
  return { outcome: isScaling && fields[0]!.value ? 'scaled' : outcome!, fields }
}

export const shortenPath = (path: string): string => path.replace(RE_PATH_PREFIX, '').replace(RE_DOMAIN, '…')

export function formatField({ path, isRemoved, value, itemCount }: ChangedField): Text {
  if (isRemoved) return createPhrase('removed', { path })
  if (itemCount) return createPhrase('items', { path, count: itemCount })
  return value === undefined ? path : `${path}: ${value}`
}

/** `image: nginx:1.28`. Fields after the first are listed while there is room. */
function describeFields(fields: readonly ChangedField[]): Text {
  const shortFields = fields.map(field => ({ ...field, path: shortenPath(field.path) }))
  const measure = (count: number) =>
    shortFields
      .slice(0, count)
      .flatMap(({ path, value }) => [path, value])
      .join(' · ').length

  const fitting = shortFields.filter((_, index) => index === 0 || measure(index + 1) <= MAX_CHANGE_LENGTH)
  const texts = [...fitting.map(formatField), ...(fitting.length < fields.length ? ['…'] : [])]
  return texts.reduce((first, last) => createPhrase('parts', { first, last }))
}

/** Whether an object's replicas go `up` or `down`, and to how many. */
export function describeScaling({ previous, object }: Revision): { direction: string; replicas: number } {
  const replicas = object.spec?.replicas ?? 0
  return { direction: replicas < previous?.spec?.replicas ? 'down' : 'up', replicas }
}

/** The label of the request's arrow: `create pod/web`, `bind to node-2`, `labels.app removed`. */
export function describeChange({ outcome, fields }: StepSummary, object: Text, last: Revision): Text {
  if (isUnschedulable(last)) return 'Unschedulable'
  if (outcome === 'scaled') return createPhrase('scale', describeScaling(last))
  if (outcome === 'bound' && fields[0]?.value) return { key: 'bind', params: { node: fields[0].value } }
  if (['changed', 'status', 'unready', 'finished'].includes(outcome) && fields.length > 0) return describeFields(fields)

  return createPhrase('change', { outcome, object })
}

/** What etcd's card says about an object: a pod's node or state, a Job's result, or a number of replicas. */
export function describeState(revision: Revision): Text | undefined {
  const { kind, metadata, spec } = revision.object
  if (revision.type === 'DELETED') return undefined
  if (metadata.deletionTimestamp) return 'Terminating'

  const result = findResult(revision.object)
  if (result) return result
  if (kind === 'Pod') return isReady(revision.object) ? 'Ready' : (spec.nodeName ?? { key: 'no-node' })

  const isScaled = typeof spec?.replicas === 'number' && spec.replicas !== revision.previous?.spec?.replicas
  return isScaled ? `replicas: ${spec.replicas}` : undefined
}
