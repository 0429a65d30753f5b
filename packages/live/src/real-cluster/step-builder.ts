/** Groups the changes of a real cluster into steps of the cluster view, with one writer per step. */
import type { Unstructured } from '#cluster/apiserver'
import type { FrameContent } from '#scenes/frames'
import type { AttributedChange } from '../attribution/writer-tracker.ts'
import type { CardChange, StepWrite } from './describe-changes.ts'
import type { TimedChange } from './find-triggering-change.ts'
import { ChangeQueue, getEventReporter, isEvent } from './change-queue.ts'
import { buildMessages, findLastWrite, formatAction, formatSummary } from './describe-changes.ts'
import { findTriggeringChange } from './find-triggering-change.ts'
import { ViewStore } from './view-store.ts'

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

class StepBuilder {
  readonly #store: ViewStore
  readonly #options: StepOptions
  readonly #queue = new ChangeQueue()
  /** Steps that are built, but that `next` hasn't returned yet. */
  readonly #steps: ClusterStep[] = []
  /** Each object's last warning, so that a repeated one gets no step. */
  readonly #lastWarnings = new Map<string, string>()
  #recentChanges: TimedChange[] = []

  constructor(store: ViewStore, options: StepOptions) {
    this.#store = store
    this.#options = options
  }

  /** Replaces all objects of a kind, without attributing the changes. */
  list(kind: string, objects: readonly Unstructured[]): void {
    if (!VISIBLE_KINDS.has(kind)) return
    this.#queue.removeKind(kind)
    this.#store.replaceKind(kind, objects)
  }

  /** Queues changes in order. `time` is in ms; `line` is the line in a recording. */
  push(changes: readonly AttributedChange[], time = performance.now(), line?: number): void {
    const relevant = changes.filter(({ resource, object }) => resource === 'events' || VISIBLE_KINDS.has(object.kind))

    // Assign pod letters in creation order.
    for (const { type, object } of relevant) {
      if (type === 'ADDED' && object.kind === 'Pod') this.#store.toCard(object)
    }

    this.#queue.push(relevant.map(written => ({ at: time, line, written })))
  }

  /** Returns the current state without messages. */
  now(): ClusterStep {
    return { content: this.#buildContent(), summary: '' }
  }

  /**
   * Returns the next step, or undefined if there is none yet.
   * @param isSettled given the time of the last change in ms, whether its writer has finished
   */
  next(isSettled: (last: number) => boolean = () => true): ClusterStep | undefined {
    while (this.#steps.length === 0) {
      const group = this.#queue.takeGroup(change => !isEvent(change) && this.#store.isVisible(change), isSettled)
      if (!group) return undefined

      this.#applyChanges(group.filter(change => !isEvent(change)))
      for (const event of group.filter(isEvent)) this.#addWarningStep(event)
    }

    return this.#steps.shift()
  }

  #applyChanges(changes: readonly TimedChange[]): void {
    const visibleChanges = this.#store.apply(changes)
    if (visibleChanges.length > 0) this.#addWriteStep(visibleChanges)

    this.#store.hideDeleted(visibleChanges)
    this.#recentChanges = [...this.#recentChanges, ...changes].slice(-MAX_RECENT_CHANGES)
  }

  #addWriteStep(changes: readonly CardChange[]): void {
    const write = findLastWrite(changes)
    if (write) this.#store.showWriter(write.writer)

    const lines = changes.flatMap(({ line }) => line ?? [])
    const action = formatAction(changes)
    this.#steps.push({
      at: changes.at(-1)!.at,
      content: this.#buildContent(changes, write),
      summary: formatSummary(changes),
      ...(lines.length > 0 && { lines }),
      ...(action !== undefined && { action }),
    })
  }

  #addWarningStep({ at, line, written: { type, object: event } }: TimedChange): void {
    if (type === 'DELETED' || event.type !== 'Warning') return

    const subject = `${event.involvedObject?.kind}/${event.involvedObject?.name}`
    if (this.#lastWarnings.get(subject) === event.message) return
    this.#lastWarnings.set(subject, event.message)

    this.#steps.push({
      at,
      ...(line !== undefined && { lines: [line] }),
      content: this.#buildContent(),
      summary: [getEventReporter(event), subject, event.message].filter(Boolean).join(' · '),
    })
  }

  #buildContent(changes: readonly CardChange[] = [], write?: StepWrite): FrameContent {
    const trigger = write && findTriggeringChange(this.#recentChanges, changes.at(-1)!)
    const messages = write ? buildMessages(write, trigger && this.#store.toCard(trigger.object)) : []

    if (this.#options.summariesOnly) return { actors: [], cards: [], nodes: [], messages }
    return { ...this.#store.buildView(changes, write), messages }
  }
}

/**
 * @param home the namespace whose objects are shown without a prefix
 * @param isMetadataOnly the writers are known, but not the contents of their writes
 */
export function createStepBuilder(home: string, isMetadataOnly = false, options: StepOptions = {}): StepBuilder {
  return new StepBuilder(new ViewStore(home, isMetadataOnly), options)
}
