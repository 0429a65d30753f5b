/** Groups the changes of a real cluster into steps of the cluster view, with one writer per step. */
import type { Unstructured } from '#cluster/apiserver'
import type { Card, Id } from '../../scenes/frame-parts.ts'
import type { FrameContent, Message } from '../../scenes/frame.ts'
import type { Writer } from '../../scenes/program-by-writer.ts'
import type { AttributedChange } from '../attribution/writer-tracker.ts'
import type { TimedChange } from './find-triggering-change.ts'
import { isDeepEqual } from '#cluster/json'
import { createFieldText } from '../../scenes/object-cards.ts'
import { writers } from '../../scenes/program-by-writer.ts'
import { findTriggeringChange } from './find-triggering-change.ts'
import { groupBy } from './group-by.ts'
import { createViewMapper, hasReadyCondition, isPodStarted } from './view-mapper.ts'

/** Longer runs of changes by one writer, such as a crash loop, are split into several steps. */
const MAX_STEP_MS = 2_000

/** How many controllers fit in the view, in addition to a client and the scheduler. */
const MAX_CONTROLLERS = 4

/** How many changes are searched for the trigger of a write. */
const MAX_RECENT_CHANGES = 200

const VISIBLE_KINDS = new Set(['Node', 'Service', 'Deployment', 'ReplicaSet', 'Pod', 'EndpointSlice'])

/** `summary` says who wrote what. `action` describes a change made by a user or tool. */
export interface ClusterStep {
  content: FrameContent
  summary: string
  action?: string
  /** When the change was received, in ms. Omitted for a plain snapshot. */
  at?: number
  /** The lines of the recording that this step covers. */
  lines?: readonly number[]
}

export interface StepOptions {
  /** Leaves each step's view empty. The views of a long recording take memory for every object in every step. */
  summariesOnly?: boolean
}

const getKey = ({ kind, metadata }: Unstructured) => `${kind}/${metadata.namespace ?? ''}/${metadata.name}`

/** Returns the element that represents a writer, if any. A kubelet is represented by its node. */
function getActorId(by: string | undefined, object: Unstructured): Id | undefined {
  if (by === 'kubelet') return object.kind === 'Node' ? object.metadata.name : object.spec?.nodeName
  // All clients share kubectl's badge, which is labelled "client" here.
  return by === undefined || by in writers ? by : by.endsWith('-controller') ? undefined : 'kubectl'
}

/** Formats a user's or tool's change for the timeline. */
function formatAction({ type, before, object }: AttributedChange): string {
  const name = `${object.kind}/${object.metadata.name}`
  const [was, now] = [before, object].map(each => each?.spec?.replicas)
  return {
    ADDED: `+ ${name}`,
    DELETED: `− ${name}`,
    MODIFIED:
      was !== now
        ? `${name} replicas=${now}`
        : object.metadata.deletionTimestamp && !before?.metadata.deletionTimestamp
          ? `− ${name}`
          : name,
  }[type]
}

/** Lists at most six objects per writer. */
function formatSummary(cards: Iterable<{ change: TimedChange; card: Card }>): string {
  return [...groupBy(cards, ({ change }) => change.written.by ?? '?')]
    .map(
      ([by, cards]) =>
        `${by} → ${cards
          .slice(0, 6)
          .map(({ card }) => card.id)
          .join(', ')}` + `${cards.length > 6 ? ` + ${cards.length - 6}` : ''}`,
    )
    .join(' · ')
}

/**
 * @param home the namespace whose objects are shown without a prefix
 * @param isMetadataOnly the writers are known, but not the contents of their writes
 */
export function createStepBuilder(home: string, isMetadataOnly = false, { summariesOnly }: StepOptions = {}) {
  const { toCard, toNodes } = createViewMapper(home, isMetadataOnly)
  const objects = new Map<string, Unstructured>()
  const shown = new Set<string>()
  /** Visible components, with the most recent writer last. */
  const actors = new Set<Writer>(['kubectl', 'kube-scheduler', 'deployment-controller', 'replicaset-controller'])
  /** Queued changes start at `head`. Removing them from the front for each step would take quadratic time. */
  let pending: TimedChange[] = []
  let head = 0
  /** Queued pod changes without a writer. */
  const unattributed = new Set<TimedChange>()
  let recent: TimedChange[] = []
  /** Warning steps that are still queued. `warned` holds each object's last warning. */
  const warnings: ClusterStep[] = []
  const warned = new Map<string, string>()

  function buildFrameContent(
    changed: ReadonlyMap<string, Card> = new Map(),
    messages: readonly Message[] = [],
  ): FrameContent {
    if (summariesOnly) return { actors: [], cards: [], nodes: [], messages }
    const cards = [...shown].flatMap(key => changed.get(key) ?? (objects.has(key) ? toCard(objects.get(key)!) : []))
    const controllers = [...actors].filter(id => writers[id] === 'kube-controller-manager').slice(-MAX_CONTROLLERS)
    const present = (Object.keys(writers) as Writer[]).filter(
      id => actors.has(id) && (writers[id] !== 'kube-controller-manager' || controllers.includes(id)),
    )
    return { actors: present.map(id => ({ id })), cards, nodes: toNodes(objects.values()), messages }
  }

  const isEvent = ({ written: { resource } }: TimedChange) => resource === 'events'
  const isVisibleChange = (change: TimedChange) => {
    const { before, object, type } = change.written
    return (
      !isEvent(change) &&
      (isMetadataOnly ||
        type !== 'MODIFIED' ||
        !before ||
        !isDeepEqual(toCard(before), toCard(object)) ||
        (!isPodStarted(before) && isPodStarted(object)))
    )
  }

  /** Returns the index of the first visible change of the next step, or undefined if the current step may continue. */
  function findGroupEnd(): number | undefined {
    let first: TimedChange | undefined
    for (let index = head; index < pending.length; index++) {
      const change = pending[index]!
      if (!isVisibleChange(change)) continue
      first ??= change
      if (change.written.by !== first.written.by || change.at - first.at > MAX_STEP_MS) return index
    }
    return undefined
  }

  function takePending(end: number): TimedChange[] {
    const group = pending.slice(head, end)
    group.forEach(change => unattributed.delete(change))
    head = end
    if (head * 2 >= pending.length) [pending, head] = [pending.slice(head), 0]
    return group
  }

  function queueWarning({ at, line, written: { type, object } }: TimedChange): void {
    const by = object.reportingComponent || object.source?.component
    const subject = `${object.involvedObject?.kind}/${object.involvedObject?.name}`
    if (type === 'DELETED' || object.type !== 'Warning' || warned.get(subject) === object.message) return
    warned.set(subject, object.message)
    warnings.push({
      at,
      ...(line !== undefined && { lines: [line] }),
      content: buildFrameContent(),
      summary: [by, subject, object.message].filter(Boolean).join(' · '),
    })
  }

  /** Applies changes and returns the cards whose appearance changed, by key. */
  function applyChanges(group: readonly TimedChange[]): Map<string, { change: TimedChange; card: Card }> {
    const visibleChanges = new Map<string, { change: TimedChange; card: Card }>()
    for (const change of group.filter(each => !isEvent(each))) {
      const { type, object } = change.written
      const [key, isVisible] = [getKey(object), isVisibleChange(change)]
      const card = toCard(object)
      if (type === 'DELETED') objects.delete(key)
      else objects.set(key, object)
      if (isVisible) {
        visibleChanges.set(key, {
          change,
          card: type === 'DELETED' ? { ...card, field: createFieldText('deleted'), state: 'deleting' } : card,
        })
      }
    }
    return visibleChanges
  }

  /** Uses a SuccessfulDelete event to attribute a pod deletion that has no writer yet. */
  function attributeDeletion({ reason, message, reportingComponent, source }: Unstructured): void {
    const by = reportingComponent || source?.component
    if (reason !== 'SuccessfulDelete' || !by) return
    const words = String(message).split(/[\s:]+/)
    for (const change of unattributed) {
      if (words.includes(change.written.object.metadata.name)) {
        change.written = { ...change.written, by }
        unattributed.delete(change)
        return
      }
    }
  }

  /** Builds the step for one writer's changes and their trigger. */
  function buildStep(
    visibleChanges: ReadonlyMap<string, { change: TimedChange; card: Card }>,
    before: readonly TimedChange[],
  ): ClusterStep {
    const last = [...visibleChanges.values()].at(-1)!.change
    const { by, object } = last.written
    const from = getActorId(by, object)
    const byWriter = [...visibleChanges].filter(
      ([
        ,
        {
          change: { written },
        },
      ]) => from && getActorId(written.by, written.object) === from,
    )
    const writer = from && (from in writers ? (from as Writer) : 'kubelet')
    if (writer && writer !== 'kubelet') {
      actors.delete(writer)
      actors.add(writer)
    }
    const changed = new Map([...visibleChanges].map(([key, { card }]) => [key, card]))
    byWriter.forEach(([key, { card }]) => changed.set(key, { ...card, by: writer as Writer }))
    visibleChanges.forEach((_, key) => shown.add(key))
    const to = byWriter.map(([, { card }]) => card.id)
    const id = `m${object.metadata.resourceVersion}`
    const cause = to.length ? findTriggeringChange(before, last) : undefined
    const content = buildFrameContent(changed, [
      ...(cause ? [{ id: `${id}-`, kind: 'wakes', from: toCard(cause.object).id, to: from! } as const] : []),
      ...(to.length ? [{ id, kind: 'writes', from: from!, to: to.length === 1 ? to[0]! : to } as const] : []),
    ])
    visibleChanges.forEach(({ change }, key) => change.written.type === 'DELETED' && shown.delete(key))
    const action = [...visibleChanges.values()].find(
      ({ change: { written } }) => getActorId(written.by, written.object) === 'kubectl',
    )
    const lines = [...visibleChanges.values()].flatMap(({ change: { line } }) => line ?? [])
    return {
      at: last.at,
      content,
      summary: formatSummary(visibleChanges.values()),
      ...(lines.length && { lines }),
      ...(action && { action: formatAction(action.change.written) }),
    }
  }

  return {
    /** Replaces all objects of a kind, without attributing the changes. */
    list(kind: string, all: readonly Unstructured[]): void {
      if (!VISIBLE_KINDS.has(kind)) return
      pending = pending.slice(head).filter(({ written }) => written.object.kind !== kind)
      head = 0
      if (kind === 'Pod') unattributed.clear()
      for (const [key, object] of objects) {
        if (object.kind === kind) objects.delete(key)
      }
      for (const object of all) {
        objects.set(getKey(object), object)
        // Initially show only ReplicaSets with replicas, and nodes that aren't Ready.
        if (
          kind === 'Deployment' ||
          kind === 'Pod' ||
          (kind === 'ReplicaSet' && object.spec?.replicas) ||
          (kind === 'Node' && !isMetadataOnly && !hasReadyCondition(object.status))
        ) {
          shown.add(getKey(object))
        }
      }
    },
    /** Queues changes in order. `at` is in ms; `line` is the line in a recording. */
    push(changes: readonly AttributedChange[], at = performance.now(), line?: number): void {
      const relevant = changes.filter(({ resource, object }) => resource === 'events' || VISIBLE_KINDS.has(object.kind))
      // Assign pod letters in creation order.
      relevant.forEach(({ type, object }) => type === 'ADDED' && object.kind === 'Pod' && toCard(object))
      for (const written of relevant) {
        const change = { at, ...(line !== undefined && { line }), written }
        pending.push(change)
        if (!written.by && written.object.kind === 'Pod') unattributed.add(change)
      }
      relevant.forEach(
        ({ resource, type, object }) => resource === 'events' && type !== 'DELETED' && attributeDeletion(object),
      )
    },
    /** Returns the current state without messages. */
    now: (): ClusterStep => ({ content: buildFrameContent(), summary: '' }),
    /**
     * Returns the next step, or undefined if there is none yet.
     * @param isSettled given the time of the last change in ms, whether its writer has finished
     */
    next(isSettled: (last: number) => boolean = () => true): ClusterStep | undefined {
      while (!warnings.length && pending.length) {
        const end = findGroupEnd()
        if (end === undefined && !isSettled(pending.at(-1)!.at)) return undefined
        const group = takePending(end ?? pending.length)
        const visibleChanges = applyChanges(group)
        const before = recent
        recent = [...recent, ...group.filter(each => !isEvent(each))].slice(-MAX_RECENT_CHANGES)
        const step = visibleChanges.size ? buildStep(visibleChanges, before) : undefined
        group.filter(isEvent).forEach(queueWarning)
        if (step) return step
      }
      return warnings.shift()
    },
  }
}
