/** Queues the changes of a real cluster, and returns them in groups with one writer each. */
import type { Unstructured } from '#cluster/apiserver'
import type { TimedChange } from './find-triggering-change.ts'

/** Longer runs of changes by one writer, such as a crash loop, are split into several steps. */
const MAX_STEP_MS = 2_000

const RE_WORD_SEPARATOR = /[\s:]+/

export function isEvent({ written }: TimedChange): boolean {
  return written.resource === 'events'
}

export function getEventReporter({ reportingComponent, source }: Unstructured): string | undefined {
  return reportingComponent || source?.component
}

export class ChangeQueue {
  /** Queued changes start at `#head`. Removing them from the front for each step would take quadratic time. */
  #changes: TimedChange[] = []
  #head = 0
  /** Queued pod changes without a writer. */
  readonly #unattributed = new Set<TimedChange>()

  push(changes: readonly TimedChange[]): void {
    for (const change of changes) {
      this.#changes.push(change)
      if (!change.written.by && change.written.object.kind === 'Pod') this.#unattributed.add(change)
    }

    for (const { written } of changes.filter(isEvent)) {
      if (written.type !== 'DELETED') this.#attributeDeletion(written.object)
    }
  }

  removeKind(kind: string): void {
    this.#changes = this.#changes.slice(this.#head).filter(({ written }) => written.object.kind !== kind)
    this.#head = 0
    if (kind === 'Pod') this.#unattributed.clear()
  }

  /**
   * Removes and returns the next writer's changes. Returns undefined if there are none, or more may follow.
   * @param isVisible only a visible change starts a new group
   * @param isSettled given the time of the last change in ms, whether its writer has finished
   */
  takeGroup(
    isVisible: (change: TimedChange) => boolean,
    isSettled: (last: number) => boolean,
  ): TimedChange[] | undefined {
    const last = this.#changes.at(-1)
    if (!last) return undefined

    const end = this.#findGroupEnd(isVisible)
    if (end !== undefined) return this.#takeUntil(end)
    return isSettled(last.at) ? this.#takeUntil(this.#changes.length) : undefined
  }

  /** Returns the index at which the second group starts, if there is one. */
  #findGroupEnd(isVisible: (change: TimedChange) => boolean): number | undefined {
    let first: TimedChange | undefined

    for (let index = this.#head; index < this.#changes.length; index++) {
      const change = this.#changes[index]!
      if (!isVisible(change)) continue

      first ??= change
      if (change.written.by !== first.written.by || change.at - first.at > MAX_STEP_MS) return index
    }

    return undefined
  }

  #takeUntil(end: number): TimedChange[] {
    const group = this.#changes.slice(this.#head, end)
    for (const change of group) this.#unattributed.delete(change)

    this.#head = end
    if (end * 2 >= this.#changes.length) {
      this.#changes = this.#changes.slice(end)
      this.#head = 0
    }

    return group
  }

  /** Uses a SuccessfulDelete event to attribute a pod deletion that has no writer yet. */
  #attributeDeletion(event: Unstructured): void {
    const by = getEventReporter(event)
    if (event.reason !== 'SuccessfulDelete' || !by) return

    const words = String(event.message).split(RE_WORD_SEPARATOR)
    for (const change of this.#unattributed) {
      if (!words.includes(change.written.object.metadata.name)) continue

      change.written = { ...change.written, by }
      this.#unattributed.delete(change)
      return
    }
  }
}
