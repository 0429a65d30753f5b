/** Describes the changes of one step, as arrows in the view and as text. */
import type { Card, Id, Message, Writer } from '#scenes/frames'
import type { AttributedChange } from '../attribution/writer-tracker.ts'
import type { TimedChange } from './find-triggering-change.ts'
import { writers } from '#scenes/frames'

/** How many objects a summary names for each writer. */
const MAX_SUMMARY_OBJECTS = 6

/** A change, with its object's card afterwards. */
export interface CardChange extends TimedChange {
  card: Card
}

/** Returns the element that represents a writer, if any. A kubelet is represented by its node. */
function getActorId({ by, object }: AttributedChange): Id | undefined {
  if (by === 'kubelet') return object.kind === 'Node' ? object.metadata.name : object.spec?.nodeName
  if (by === undefined || by in writers) return by

  // All clients share kubectl's badge, which is labelled "client" here.
  return by.endsWith('-controller') ? undefined : 'kubectl'
}

/** The write that a step's arrows show. */
export interface StepWrite {
  actorId: Id
  writer: Writer
  changes: CardChange[]
}

/** Selects the changes by the last actor, since the kubelets of several nodes can share a step. */
export function findLastWrite(changes: readonly CardChange[]): StepWrite | undefined {
  const actorId = getActorId(changes.at(-1)!.written)
  if (!actorId) return undefined

  return {
    actorId,
    writer: actorId in writers ? (actorId as Writer) : 'kubelet',
    changes: changes.filter(({ written }) => getActorId(written) === actorId),
  }
}

/** Returns the arrows from the trigger to the actor, and from the actor to what it wrote. */
export function buildMessages({ actorId, changes }: StepWrite, trigger: Card | undefined): Message[] {
  const id = `m${changes.at(-1)!.written.object.metadata.resourceVersion}`
  const cardIds = changes.map(({ card }) => card.id)
  const write: Message = { id, kind: 'writes', from: actorId, to: cardIds.length === 1 ? cardIds[0]! : cardIds }

  return trigger ? [{ id: `${id}-`, kind: 'wakes', from: trigger.id, to: actorId }, write] : [write]
}

function formatChange({ type, before, object }: AttributedChange): string {
  const name = `${object.kind}/${object.metadata.name}`
  if (type === 'ADDED') return `+ ${name}`
  if (type === 'DELETED') return `− ${name}`

  const replicas = object.spec?.replicas
  if (replicas !== before?.spec?.replicas) return `${name} replicas=${replicas}`

  const startsTerminating = object.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp
  return startsTerminating ? `− ${name}` : name
}

/** Formats the first change by a user or tool, for the timeline. */
export function formatAction(changes: readonly CardChange[]): string | undefined {
  const change = changes.find(({ written }) => getActorId(written) === 'kubectl')
  return change && formatChange(change.written)
}

function formatCardIds(changes: readonly CardChange[]): string {
  const ids = changes.slice(0, MAX_SUMMARY_OBJECTS).map(({ card }) => card.id)
  const omitted = changes.length - ids.length
  return omitted > 0 ? `${ids.join(', ')} + ${omitted}` : ids.join(', ')
}

/** Says who wrote what. */
export function formatSummary(changes: readonly CardChange[]): string {
  const byWriter = Map.groupBy(changes, ({ written }) => written.by ?? '?')
  return [...byWriter].map(([writer, writes]) => `${writer} → ${formatCardIds(writes)}`).join(' · ')
}
