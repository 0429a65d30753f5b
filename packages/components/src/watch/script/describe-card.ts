/** Says in a few words what a revision has changed: `label app removed`, `replicas: 2 → 1`. */
import type { Unstructured } from '#cluster/apiserver'
import type { Node, Pod } from '#cluster/objects'
import type { Phrase, Text } from '#scenes/frames'
import type { WatchInput } from '../input/watch-input.ts'
import type { ChangedField } from './list-changed-fields.ts'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import { formatPodStatus } from '#cluster/apiserver'
import {
  endsGracePeriod,
  findReplicaFailure,
  findResult,
  gainsReplicaFailure,
  isHeartbeat,
  isStatusUpdate,
  isUnschedulable,
} from './classify-revision.ts'
import { formatField, shortenPath, summarizeStep } from './describe-revisions.ts'
import { abridgeFitReason, listFitReasons } from './fit-reasons.ts'
import { groupBy } from './group-by.ts'
import { isKind, isPodRevision } from './is-kind.ts'
import { createPhrase, estimateLength } from './phrases.ts'
import { isConverted } from './rank-revisions.ts'

const LABEL_PREFIX = 'metadata.labels.'
/** In characters: about three lines of a wide card. */
const MAX_LIST_LENGTH = 64
/** If more change at once, the first says nothing about the others. */
const MAX_CONDITIONS = 3
const RE_SELECTOR_WORD = /[\w./-]+/g
const RE_MAIN_FIELD = /\.(?:image|replicas|readyReplicas)$/
const RE_DOMAIN = /^.*\//
/** These values need no field name. */
const RE_STATE_FIELD = /^status\.phase$|\.waiting\.reason$/
/** A card has room only for the end of these paths. */
const RE_PARENT_PATH = /^annotations\.(?:…\/)?|^.*\]\.|^conditions\[|(?<=^conditions\[\w+)\]/g

const createCard = (key: string, params?: Phrase['params']) => createPhrase(`cards.${key}`, params)
const formatTransition = (name: string, before = 0, after = 0) => `${name}: ${before} → ${after}`

/** The labels and fields on which it depends who receives a revision. */
function listSelectedPaths({ watchers }: WatchInput, revision: Revision): string[] {
  return watchers
    .filter(({ resource }) => resource === revision.resource)
    .flatMap(({ labelSelector, fieldSelector }) => [
      ...(labelSelector.match(RE_SELECTOR_WORD) ?? []).map(name => LABEL_PREFIX + name),
      ...(fieldSelector.match(RE_SELECTOR_WORD) ?? []),
    ])
}

function countReadyEndpoints(object: Unstructured): number | undefined {
  if (isKind(object, 'Endpoints')) return (object.subsets ?? []).flatMap(({ addresses }) => addresses ?? []).length
  if (!isKind(object, 'EndpointSlice')) return undefined

  return (object.endpoints ?? []).filter(({ conditions }) => conditions?.ready !== false).length
}

function countRestarts({ status }: Partial<Pod>): number {
  const containers = status?.containerStatuses ?? []
  return containers.reduce((sum, { restartCount }) => sum + restartCount, 0)
}

function describeCreation({ object, request }: Revision, selectedPaths: readonly string[]): Text {
  if (object.kind === 'Event' && request.client !== 'kubectl') return object.reason
  if (isKind(object, 'ReplicaSet')) return `replicas: ${object.spec.replicas}`

  const endpoints = countReadyEndpoints(object)
  if (endpoints !== undefined) return `Ready: ${endpoints}`

  const label = Object.entries(object.metadata.labels ?? {}).find(([name]) =>
    selectedPaths.includes(LABEL_PREFIX + name),
  )
  const selected = label?.join('=').replace(RE_DOMAIN, '')
  if (!isKind(object, 'Pod')) return selected ? createCard('created-with', { label: selected }) : createCard('created')

  const status = formatPodStatus(object)
  return selected ? createPhrase('list', { first: status, last: selected }) : status
}

function describeLabel({ path, value, isRemoved }: ChangedField, previous: Unstructured): Text {
  const fullName = path.slice(LABEL_PREFIX.length)
  const name = fullName.replace(RE_DOMAIN, '')
  if (isRemoved) return createCard('removed', { item: `label ${name}` })

  const before = previous.metadata.labels?.[fullName]
  return before === undefined ? `label ${name}=${value}` : `${name}: ${before} → ${value}`
}

/** Kubernetes' own taints come in pairs that differ only by their effect. */
function listTaints({ spec }: Partial<Node>): string[] {
  return (spec?.taints ?? []).map(({ key, effect }) =>
    key.startsWith('node.kubernetes.io/') ? effect : key.replace(RE_DOMAIN, ''),
  )
}

function describeTaints(previous: Partial<Node>, object: Partial<Node>): Text {
  const taints = listTaints(object)
  const before = listTaints(previous)
  if (taints.length < before.length) return createCard('removed', { item: 'taint' })

  return `taint ${taints.find(taint => !before.includes(taint)) ?? taints.at(-1)}`
}

function describeField(field: ChangedField, { object, previous = object }: Revision): Text {
  const { path, value, isRemoved } = field
  if (path.startsWith(LABEL_PREFIX)) return describeLabel(field, previous)
  if (RE_STATE_FIELD.test(path) && value) return value
  if (path.startsWith('spec.taints') && object.kind === 'Node') return describeTaints(previous, object)
  if (path === 'spec.unschedulable') return isRemoved ? 'schedulable' : 'unschedulable'
  if (path === 'spec.replicas') return formatTransition('replicas', previous.spec?.replicas, object.spec?.replicas)
  if (path === 'status.replicas') return formatTransition('pods', previous.status?.replicas, object.status?.replicas)
  if (path === 'status.readyReplicas')
    return formatTransition('Ready', previous.status?.readyReplicas, object.status?.readyReplicas)
  if (path === 'metadata.ownerReferences') return createCard(isRemoved ? 'orphaned' : 'adopted')

  if (path === 'metadata.finalizers') {
    const isAdded = object.metadata.finalizers?.length > (previous.metadata.finalizers?.length ?? 0)
    return createCard(isAdded ? 'added' : 'removed', { item: 'finalizer' })
  }

  return formatField({ ...field, path: shortenPath(path).replace(RE_PARENT_PATH, '') })
}

/** Fields after the first are listed while there is room. Those of one list, such as taints, can read the same. */
function describeFields(fields: readonly ChangedField[], revision: Revision): Text {
  const descriptions = fields.map(field => describeField(field, revision))
  const texts = groupBy(descriptions, text => JSON.stringify(text)).map(group => group[0]!)

  let length = 0
  const listed = texts.filter((text, index) => (length += estimateLength(text)) <= MAX_LIST_LENGTH || index === 0)
  if (listed.length < texts.length) listed.push('…')

  return listed.reduce((first, last) => createPhrase('list', { first, last }))
}

/** What says more than the fields that have changed. */
function describeProgress(revision: Revision, [field]: readonly ChangedField[]): Text | undefined {
  const { object, previous = object } = revision
  if (isHeartbeat(revision)) return 'heartbeat'
  if (gainsReplicaFailure(revision)) return `ReplicaFailure (${findReplicaFailure(object)})`
  if (isUnschedulable(revision)) return `Unschedulable (${abridgeFitReason(listFitReasons(revision)[0]!)})`

  const [before, after] = [previous, object].map(countReadyEndpoints)
  if (before !== after) return formatTransition('Ready', before, after)
  if (object.kind !== 'Pod' || !revision.request.resource.endsWith('/status')) return undefined

  if (object.metadata.deletionTimestamp && findResult(object)) return createCard('stopped')
  if (RE_STATE_FIELD.test(field?.path ?? '')) return undefined
  return countRestarts(object) > countRestarts(previous) ? createCard('restarted') : undefined
}

/** kubectl's STATUS, if the kubelet's report changes it. */
function findNewPodStatus(revision: Revision): string | undefined {
  if (!isPodRevision(revision) || !isStatusUpdate(revision) || revision.object.metadata.deletionTimestamp)
    return undefined

  const { object, previous = object } = revision
  const status = formatPodStatus(object)
  return status === formatPodStatus(previous) ? undefined : status
}

export function describeCard({ input, write }: CommandContext, revision: Revision): Text {
  const { outcome, fields } = summarizeStep([revision], write.command, input)
  const selectedPaths = listSelectedPaths(input, revision)
  const selected = fields.find(({ path }) => selectedPaths.includes(path) && isConverted(revision, write))

  const podStatus = selected ? undefined : findNewPodStatus(revision)
  if (podStatus) return podStatus
  if (outcome === 'created') return describeCreation(revision, selectedPaths)
  if (outcome === 'bound') return createCard('bound', { node: revision.object.spec.nodeName })
  if (outcome === 'terminating' && endsGracePeriod(revision))
    return createCard('grace', { seconds: revision.object.metadata.deletionGracePeriodSeconds ?? 0 })
  if (outcome === 'finished') return findResult(revision.object) ?? 'status'
  if (!selected && !['changed', 'scaled', 'status'].includes(outcome))
    return createCard(outcome, { kind: revision.object.kind })

  const progress = selected ? undefined : describeProgress(revision, fields)
  const field = selected ?? fields.find(({ path }) => RE_MAIN_FIELD.test(path)) ?? fields[0]
  if (progress || !field) return progress ?? createCard('changed')

  if (fields.length > MAX_CONDITIONS && fields.every(({ path }) => path.startsWith('status.conditions[')))
    return createCard('conditions', { count: fields.length })

  return describeFields(outcome === 'changed' ? [field, ...fields] : [field], revision)
}
