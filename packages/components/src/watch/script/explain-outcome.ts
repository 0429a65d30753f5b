/** The last caption, which says what the last command has caused. It quotes only numbers that the timeline shows. */
import type { Unstructured } from '#cluster/apiserver'
import type { Phrase, Text, TimelineColumn } from '#scenes/frames'
import type { CommandContext } from './list-deliveries.ts'
import type { Revision } from './list-revisions.ts'
import type { ObjectNamer } from './name-subjects.ts'
import { formatPodStatus } from '#cluster/apiserver'
import { findResult, isReady, startsTerminating } from './classify-revision.ts'
import { describeWriter, summarizeStep } from './describe-revisions.ts'
import { findCause } from './find-cause.ts'
import { listClients } from './list-deliveries.ts'
import { createPhrase } from './phrases.ts'
import { formatNames, joinNames, joinSentences } from './watch-captions.ts'

export interface Story {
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

/** `A and B`, or `5 pods`. */
export function nameObjects(
  objects: readonly Unstructured[],
  getName: ObjectNamer,
  maxLength = MAX_NAMES_LENGTH,
): Text {
  const names = objects.flatMap(object => getName(object) ?? [])
  const isListed = names.length === objects.length && names.length <= MAX_NAMES && names.join().length <= maxLength
  if (isListed) return joinNames(names.sort())

  return createOutcome('objects', { count: objects.length, isPod: String(objects.every(({ kind }) => kind === 'Pod')) })
}

function namePods({ getName }: Story, revisions: readonly Revision[], maxLength?: number): Text {
  const pods = revisions.map(({ object }) => object)
  const names = nameObjects(pods, getName, maxLength)

  // A letter needs no kind.
  return names === pods[0]!.metadata.name ? `pod ${names}` : names
}

function findColumn({ columns }: Story, { number }: Revision): number {
  return columns.findIndex(({ revisions }) => revisions.includes(number))
}

function findLatest({ revisions }: Story, { object }: Revision): Revision {
  return revisions.findLast(revision => revision.object.metadata.uid === object.metadata.uid)!
}

/** For each pod, the revision with which it starts to go, or to be left alone by its owner. */
function listDepartures(pods: readonly Revision[]): Revision[] {
  const departs = (pod: Revision) =>
    pod.type === 'DELETED' || startsTerminating(pod) || (!getOwner(pod) && pod.previous?.metadata.ownerReferences)
  const departures = pods.filter(departs)

  return departures.filter(
    pod => pod === departures.find(({ object }) => object.metadata.uid === pod.object.metadata.uid),
  )
}

/** The counts before and at the controller's first write, if they explain how many pods it adds or removes. */
function explainCount(
  story: Story,
  writes: readonly Revision[],
  difference: number,
  action: Phrase,
): Phrase | undefined {
  const index = findColumn(story, writes[0]!)
  if (index < 0 || writes.some(({ request }) => request.by !== 'replicaset-controller')) return undefined

  const findCount = (column?: TimelineColumn) =>
    column?.cells.find(({ cache }) => cache?.replicas && !cache.isStale)?.cache!.replicas
  const previous = story.columns[index - 1]
  const isEmpty = previous?.cells.every(({ cache }) => cache?.size === 0)
  const before = findCount(previous) ?? (isEmpty ? { current: 0, desired: 0 } : undefined)
  const desired = findCount(story.columns[index])?.desired
  if (!before || desired !== before.current + difference) return undefined

  return createOutcome(before.desired === desired ? 'counted' : 'resized', { current: before.current, desired, action })
}

/** With a cause: `The owner was deleted, so the garbage collector deleted A.` */
function explainWriter({ request }: Revision, action: Phrase, cause?: string): Phrase {
  const writer = createPhrase(cause ? 'later-writer' : 'writer', { ...describeWriter(request), writers: 1 })
  const sentence = createOutcome('acted', { writer, action })

  return cause ? createPhrase('because', { cause: createPhrase(`causes.${cause}`), write: sentence }) : sentence
}

function explainReplacement(story: Story, created: readonly Revision[], departed: readonly Revision[]): Phrase {
  const pods = namePods(story, created, MAX_NAMES_LENGTH / 2)
  const replaced = namePods(story, departed, MAX_NAMES_LENGTH / 2)
  const getVersion = ({ object: { metadata } }: Revision) =>
    metadata.labels?.['pod-template-hash'] ?? metadata.labels?.['controller-revision-hash']
  const first = created[0]!
  const isSameWriter = first.request.by === departed[0]!.request.by
  const isRollout = isSameWriter && startsTerminating(departed[0]!) && getVersion(first) !== getVersion(departed[0]!)
  const keepsNames = created.every(({ key }) => departed.some(pod => pod.key === key))
  if (isRollout && !keepsNames)
    return createOutcome('rolled-out', { pods, replaced, isListed: String(created.length <= MAX_NAMES) })

  const action = createOutcome(keepsNames ? 'recreated' : 'replaced', { pods, replaced })
  const cause = isRollout ? 'template' : undefined
  return explainCount(story, created, created.length, action) ?? explainWriter(first, action, cause)
}

/** Says how the pods have ended up, if the timeline shows the same state for all. They are created, or else bound. */
function explainStart(story: Story, writes: readonly Revision[]): Phrase {
  const first = writes[0]!
  const params = { pods: namePods(story, writes), type: first.type, count: writes.length }
  const counted = explainCount(story, writes, writes.length, createOutcome('started', { ...params, status: 'none' }))
  if (counted) return counted

  const shown = story.revisions.filter(revision => findColumn(story, revision) >= 0)
  const findStatus = (pod: Revision) => {
    const status = formatPodStatus(findLatest(story, pod).object)
    return shown.some(({ key, object }) => key === pod.key && formatPodStatus(object) === status) ? status : 'none'
  }
  const statuses = new Set(writes.map(findStatus))
  const status = statuses.size === 1 ? findStatus(first) : 'none'
  const binding = shown.find(revision => revision.key === first.key && isBinding(revision))
  const node = writes.length === 1 && binding ? binding.object.spec.nodeName : 'none'

  return explainWriter(first, createOutcome('started', { ...params, status, node }))
}

function explainDeletion(story: Story, departed: readonly Revision[]): Phrase | undefined {
  const isGone = (pod: Revision) => findLatest(story, pod).type === 'DELETED'
  if (!departed.every(pod => startsTerminating(pod) && isGone(pod))) return undefined

  const first = departed[0]!
  const pods = namePods(story, departed)
  const isByKubelet = findLatest(story, first).request.client.startsWith('kubelet')
  const key = first.request.client === 'kubectl' && isByKubelet ? 'terminated' : 'deleted'
  const action = createOutcome(key, { pods, count: departed.length })
  const { context } = story
  const cause = findCause(context, first, summarizeStep([first], context.write.command, context.input))
  return explainCount(story, departed, -departed.length, action) ?? explainWriter(first, action, cause)
}

function hasOneWriter(revisions: readonly Revision[]): boolean {
  return new Set(revisions.map(({ request }) => request.by ?? request.client)).size === 1
}

function explainPods(story: Story): Phrase | undefined {
  const pods = story.revisions.filter(({ object }) => object.kind === 'Pod')
  const created = pods.filter(({ type }) => type === 'ADDED')
  const isNew = ({ object }: Revision) => created.some(pod => pod.object.metadata.uid === object.metadata.uid)
  const departed = listDepartures(pods).filter(pod => !isNew(pod))
  if (created.length === 0 && departed.length > 0)
    return hasOneWriter(departed) ? explainDeletion(story, departed) : undefined

  // The last step says why a pod doesn't run.
  const isFine = ({ type, object }: Revision) =>
    type !== 'DELETED' && (isReady(object) || findResult(object) === 'Succeeded')
  const started = created.length > 0 ? created : pods.filter(isBinding)
  if (!hasOneWriter(started) || !started.every(pod => isFine(findLatest(story, pod)))) return undefined

  const isReplacement = started.length === departed.length && getOwner(started[0]!)
  return isReplacement ? explainReplacement(story, started, departed) : explainStart(story, started)
}

/** Without a watch on the pods, a workload's status tells how they have ended up. */
function explainReadiness(story: Story): Phrase | undefined {
  const last = story.revisions.findLast(revision => findColumn(story, revision) >= 0)
  const ready = last?.object.status?.readyReplicas
  if (!ready || ready === last.previous?.status?.readyReplicas) return undefined

  return createOutcome('ready', { object: story.context.label([last]).name, ready, desired: last.object.spec.replicas })
}

/** Returns undefined if the caption of the last step says it best. */
export function explainOutcome(story: Story): Phrase | undefined {
  const outcome = explainPods(story) ?? explainReadiness(story)
  const cellsByColumn = story.revisions
    .flatMap(revision => story.columns[findColumn(story, revision)] ?? [])
    .map(({ cells }) => cells)
  const isUnmatched = (lane: number) =>
    cellsByColumn.every(cells => cells[lane]!.events.length === 0) &&
    cellsByColumn.some(cells => cells[lane]!.missReason === 'no-match')

  const clients = listClients(story.context)
  if (!outcome || !clients.every((_, lane) => isUnmatched(lane))) return outcome

  const { subject, count } = formatNames(clients.map(({ name }) => name))
  return joinSentences([outcome, { key: 'reasons.unmatched', params: { subject, count } }])
}
