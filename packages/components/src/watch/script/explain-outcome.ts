/** The last caption, which says what the last command has caused. It quotes only numbers that the timeline shows. */
import type { Unstructured } from '#cluster/apiserver'
import type { Phrase, Text, TimelineColumn } from '#scenes/frames'
import type { CommandContext } from './list-deliveries.ts'
import type { PodRevision, Revision } from './list-revisions.ts'
import type { ObjectNamer } from './name-subjects.ts'
import { formatPodStatus } from '#cluster/apiserver'
import { findResult, isReady, startsTerminating } from './classify-revision.ts'
import { describeWriter, summarizeStep } from './describe-revisions.ts'
import { findCause } from './find-cause.ts'
import { isPodRevision } from './is-kind.ts'
import { listClients } from './list-deliveries.ts'
import { addNamespace } from './name-subjects.ts'
import { createPhrase } from './phrases.ts'
import { formatNames, joinNames, joinSentences } from './watch-captions.ts'

export interface CommandEffects {
  /** Of the last command. */
  context: CommandContext
  /** Those of the last command. If that is `sleep`, they start with those of the command before it. */
  revisions: readonly Revision[]
  /** All columns, with their caches. */
  columns: readonly TimelineColumn[]
  getName: ObjectNamer
}

/** In characters. Longer names are counted instead. */
const MAX_NAMES_LENGTH = 40
const MAX_NAMES = 3

const createOutcome = (key: string, params?: Phrase['params']) => createPhrase(`outcomes.${key}`, params)
const isBinding = ({ request }: Revision) => request.resource === 'pods/binding'
const getOwner = ({ object }: Revision): string | undefined => object.metadata.ownerReferences?.[0]?.uid

/** The ReplicaSets of a Deployment count as one workload. An orphan has that of its last owner. */
function getWorkload({ object, previous = object }: Revision): string | undefined {
  const { namespace, labels, ownerReferences } = (object.metadata.ownerReferences ? object : previous).metadata
  const owner = ownerReferences?.[0]
  return owner && `${namespace}/${owner.kind}/${owner.name.replace(`-${labels?.['pod-template-hash']}`, '')}`
}

/** `A and B`, or `5 pods`. */
export function nameObjects(
  objects: readonly Unstructured[],
  getName: ObjectNamer,
  maxLength = MAX_NAMES_LENGTH,
): Text {
  const names = objects.flatMap(object => addNamespace(getName(object), object) ?? [])
  const isListed = names.length === objects.length && names.length <= MAX_NAMES && names.join().length <= maxLength
  if (isListed) return joinNames(names.sort())

  return createOutcome('objects', { count: objects.length, isPod: String(objects.every(({ kind }) => kind === 'Pod')) })
}

function namePods({ getName }: CommandEffects, revisions: readonly Revision[], maxLength?: number): Text {
  const pods = revisions.map(({ object }) => object)
  const names = nameObjects(pods, getName, maxLength)

  // A letter needs no kind.
  return names === addNamespace(pods[0]!.metadata.name, pods[0]!) ? `pod ${names}` : names
}

function findColumn({ columns }: CommandEffects, { number }: Revision): number {
  return columns.findIndex(({ revisions }) => revisions.includes(number))
}

function findLatest({ revisions }: CommandEffects, { object }: PodRevision): PodRevision {
  return revisions.filter(isPodRevision).findLast(revision => revision.object.metadata.uid === object.metadata.uid)!
}

/** For each pod, the revision with which it starts to go, or to be left alone by its owner. */
function listDepartures(pods: readonly PodRevision[]): PodRevision[] {
  const departs = (pod: PodRevision) =>
    pod.type === 'DELETED' || startsTerminating(pod) || (!getOwner(pod) && pod.previous?.metadata.ownerReferences)
  const departures = pods.filter(departs)

  return departures.filter(
    pod => pod === departures.find(({ object }) => object.metadata.uid === pod.object.metadata.uid),
  )
}

/** The counts before and at the controller's first write, if they explain how many pods it adds or removes. */
function explainCount(
  effects: CommandEffects,
  writes: readonly PodRevision[],
  difference: number,
  action: Phrase,
): Phrase | undefined {
  const index = findColumn(effects, writes[0]!)
  if (index < 0 || writes.some(({ request }) => request.by !== 'replicaset-controller')) return undefined

  const findCount = (column?: TimelineColumn) =>
    column?.cells.find(({ cache }) => cache?.replicas && !cache.isStale)?.cache!.replicas
  const previous = effects.columns[index - 1]
  const isEmpty = previous?.cells.every(({ cache }) => cache?.size === 0)
  const before = findCount(previous) ?? (isEmpty ? { current: 0, desired: 0 } : undefined)
  const desired = findCount(effects.columns[index])?.desired
  if (!before || desired !== before.current + difference) return undefined

  return createOutcome(before.desired === desired ? 'counted' : 'resized', { current: before.current, desired, action })
}

/** With a cause: `The owner was deleted, so the garbage collector deleted A.` */
function explainWriter({ request }: Revision, action: Phrase, cause?: string): Phrase {
  const writer = createPhrase(cause ? 'later-writer' : 'writer', { ...describeWriter(request), writers: 1 })
  const sentence = createOutcome('acted', { writer, action })

  return cause ? createPhrase('because', { cause: createPhrase(`causes.${cause}`), write: sentence }) : sentence
}

function explainReplacement(
  effects: CommandEffects,
  created: readonly PodRevision[],
  departed: readonly PodRevision[],
): Phrase {
  const pods = namePods(effects, created, MAX_NAMES_LENGTH / 2)
  const replaced = namePods(effects, departed, MAX_NAMES_LENGTH / 2)
  const getVersion = ({ object: { metadata } }: PodRevision) =>
    metadata.labels?.['pod-template-hash'] ?? metadata.labels?.['controller-revision-hash']
  const first = created[0]!
  const isSameWriter = first.request.by === departed[0]!.request.by
  const isRollout = isSameWriter && startsTerminating(departed[0]!) && getVersion(first) !== getVersion(departed[0]!)
  const keepsNames = created.every(({ key }) => departed.some(pod => pod.key === key))
  if (isRollout && !keepsNames)
    return createOutcome('rolled-out', { pods, replaced, isListed: String(created.length <= MAX_NAMES) })

  const action = createOutcome(keepsNames ? 'recreated' : 'replaced', { pods, replaced })
  const cause = isRollout ? 'template' : undefined
  return explainCount(effects, created, created.length, action) ?? explainWriter(first, action, cause)
}

/** Says how the pods have ended up, if the timeline shows the same state for all. They are created, or else bound. */
function explainStart(effects: CommandEffects, writes: readonly PodRevision[]): Phrase {
  const first = writes[0]!
  const params = { pods: namePods(effects, writes), type: first.type, count: writes.length }
  const counted = explainCount(effects, writes, writes.length, createOutcome('started', { ...params, status: 'none' }))
  if (counted) return counted

  const shown = effects.revisions.filter(isPodRevision).filter(revision => findColumn(effects, revision) >= 0)
  const findStatus = (pod: PodRevision) => {
    const status = formatPodStatus(findLatest(effects, pod).object)
    return shown.some(({ key, object }) => key === pod.key && formatPodStatus(object) === status) ? status : 'none'
  }
  const statuses = new Set(writes.map(findStatus))
  const status = statuses.size === 1 ? findStatus(first) : 'none'
  const binding = shown.find(revision => revision.key === first.key && isBinding(revision))
  const node = writes.length === 1 && binding ? binding.object.spec.nodeName! : 'none'

  return explainWriter(first, createOutcome('started', { ...params, status, node }))
}

function explainDeletion(effects: CommandEffects, departed: readonly PodRevision[]): Phrase | undefined {
  const isGone = (pod: PodRevision) => findLatest(effects, pod).type === 'DELETED'
  if (!departed.every(pod => startsTerminating(pod) && isGone(pod))) return undefined

  const first = departed[0]!
  const pods = namePods(effects, departed)
  const isByKubelet = findLatest(effects, first).request.client.startsWith('kubelet')
  const key = first.request.client === 'kubectl' && isByKubelet ? 'terminated' : 'deleted'
  const action = createOutcome(key, { pods, count: departed.length })
  const { context } = effects
  const cause = findCause(context, first, summarizeStep([first], context.write.command, context.input))
  return explainCount(effects, departed, -departed.length, action) ?? explainWriter(first, action, cause)
}

function hasOneWriter(revisions: readonly Revision[]): boolean {
  return new Set(revisions.map(({ request }) => request.by ?? request.client)).size === 1
}

/** Says who created pods and who deleted others, in their order, without claiming that one replaces the other. */
function explainBoth(
  effects: CommandEffects,
  created: readonly PodRevision[],
  departed: readonly PodRevision[],
): Phrase | undefined {
  const pods = namePods(effects, created, MAX_NAMES_LENGTH / 2)
  const creation = createOutcome('started', { pods, type: 'ADDED', count: created.length, status: 'none' })
  const counted = explainCount(effects, created, created.length, creation)
  if (counted || !hasOneWriter(departed) || !departed.every(startsTerminating)) return counted

  const deletion = createOutcome('deleted', { pods: namePods(effects, departed, MAX_NAMES_LENGTH / 2) })
  const sentences = [explainWriter(created[0]!, creation), explainWriter(departed[0]!, deletion)]
  return joinSentences(created[0]!.number < departed[0]!.number ? sentences : sentences.reverse())
}

function explainPods(effects: CommandEffects): Phrase | undefined {
  const pods = effects.revisions.filter(isPodRevision)
  const created = pods.filter(({ type }) => type === 'ADDED')
  const isNew = ({ object }: PodRevision) => created.some(pod => pod.object.metadata.uid === object.metadata.uid)
  const departed = listDepartures(pods).filter(pod => !isNew(pod))
  if (created.length === 0 && departed.length > 0)
    return hasOneWriter(departed) ? explainDeletion(effects, departed) : undefined

  // The last step says why a pod doesn't run.
  const hasStarted = ({ type, object }: PodRevision) =>
    type !== 'DELETED' && (isReady(object) || findResult(object) === 'Succeeded')
  const started = created.length > 0 ? created : pods.filter(isBinding)
  if (!hasOneWriter(started) || !started.every(pod => hasStarted(findLatest(effects, pod)))) return undefined

  if (departed.length === 0) return explainStart(effects, started)

  const [workload, ...others] = new Set([...started, ...departed].map(getWorkload))
  const isReplacement = started.length === departed.length && workload && others.length === 0
  return isReplacement ? explainReplacement(effects, started, departed) : explainBoth(effects, started, departed)
}

/** Without a watch on the pods, a workload's status tells how they have ended up. */
function explainReadiness(effects: CommandEffects): Phrase | undefined {
  const last = effects.revisions.findLast(revision => findColumn(effects, revision) >= 0)
  const ready = last?.object.status?.readyReplicas
  if (!ready || ready === last.previous?.status?.readyReplicas) return undefined

  return createOutcome('ready', {
    object: effects.context.label([last]).name,
    ready,
    desired: last.object.spec.replicas,
  })
}

/** Returns undefined if the caption of the last step says it best. */
export function explainOutcome(effects: CommandEffects): Phrase | undefined {
  const outcome = explainPods(effects) ?? explainReadiness(effects)
  const cellsByColumn = effects.revisions
    .flatMap(revision => effects.columns[findColumn(effects, revision)] ?? [])
    .map(({ cells }) => cells)
  const isUnmatched = (lane: number) =>
    cellsByColumn.every(cells => cells[lane]!.events.length === 0) &&
    cellsByColumn.some(cells => cells[lane]!.missReason === 'no-match')

  const clients = listClients(effects.context)
  if (!outcome || !clients.every((_, lane) => isUnmatched(lane))) return outcome

  const { subject, count } = formatNames(clients.map(({ name }) => name))
  return joinSentences([outcome, { key: 'reasons.unmatched', params: { subject, count } }])
}
