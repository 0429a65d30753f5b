/** Stores the objects of a real cluster, and which cards and components its view shows. */
import type { Unstructured } from '#cluster/apiserver'
import type { Card, FrameContent, Writer } from '#scenes/frames'
import type { CardChange, StepWrite } from './describe-changes.ts'
import type { TimedChange } from './find-triggering-change.ts'
import { isDeepEqual } from '#cluster/json'
import { writers } from '#scenes/frames'
import { createFieldText } from '#scenes/script'
import { createViewMapper, hasReadyCondition, isPodStarted } from './view-mapper.ts'

/** How many controllers fit in the view, in addition to a client and the scheduler. */
const MAX_CONTROLLERS = 4

function getKey({ kind, metadata }: Unstructured): string {
  return `${kind}/${metadata.namespace ?? ''}/${metadata.name}`
}

/** Other objects get a card once they change. */
function isShownInitially(kind: string, object: Unstructured, isMetadataOnly: boolean): boolean {
  if (kind === 'ReplicaSet') return Boolean(object.spec?.replicas)
  if (kind === 'Node') return !isMetadataOnly && !hasReadyCondition(object.status)
  return kind === 'Deployment' || kind === 'Pod'
}

/** Leaves out the controllers that wrote least recently, and returns the rest in display order. */
function selectActors(actors: ReadonlySet<Writer>): Writer[] {
  const controllers = [...actors].filter(id => writers[id] === 'kube-controller-manager')
  const hidden = controllers.slice(0, -MAX_CONTROLLERS)
  return (Object.keys(writers) as Writer[]).filter(id => actors.has(id) && !hidden.includes(id))
}

export class ViewStore {
  readonly #mapper: ReturnType<typeof createViewMapper>
  readonly #isMetadataOnly: boolean
  readonly #objects = new Map<string, Unstructured>()
  /** The keys of the objects that have a card, in display order. */
  readonly #shown = new Set<string>()
  /** Visible components, with the most recent writer last. */
  readonly #actors = new Set<Writer>(['kubectl', 'kube-scheduler', 'deployment-controller', 'replicaset-controller'])

  constructor(home: string, isMetadataOnly: boolean) {
    this.#mapper = createViewMapper(home, isMetadataOnly)
    this.#isMetadataOnly = isMetadataOnly
  }

  /** The first call for a pod assigns its letter. */
  toCard(object: Unstructured): Card {
    return this.#mapper.toCard(object)
  }

  replaceKind(kind: string, objects: readonly Unstructured[]): void {
    for (const [key, object] of this.#objects) {
      if (object.kind === kind) this.#objects.delete(key)
    }

    for (const object of objects) {
      this.#objects.set(getKey(object), object)
      if (isShownInitially(kind, object, this.#isMetadataOnly)) this.#shown.add(getKey(object))
    }
  }

  /** Whether a change alters its object's appearance. */
  isVisible({ written: { type, before, object } }: TimedChange): boolean {
    if (this.#isMetadataOnly || type !== 'MODIFIED' || !before) return true
    return !isDeepEqual(this.toCard(before), this.toCard(object)) || (!isPodStarted(before) && isPodStarted(object))
  }

  /** Applies changes, and returns the last visible one of each object. */
  apply(changes: readonly TimedChange[]): CardChange[] {
    const visibleChanges = new Map<string, CardChange>()

    for (const change of changes) {
      const { type, object } = change.written
      const key = getKey(object)
      if (type === 'DELETED') this.#objects.delete(key)
      else this.#objects.set(key, object)

      if (!this.isVisible(change)) continue
      this.#shown.add(key)
      visibleChanges.set(key, { ...change, card: this.#toChangedCard(change) })
    }

    return [...visibleChanges.values()]
  }

  /** Makes a component the most recent writer. A kubelet has no badge, because its node represents it. */
  showWriter(writer: Writer): void {
    if (writer === 'kubelet') return
    this.#actors.delete(writer)
    this.#actors.add(writer)
  }

  /** A deleted object keeps its card until this call, so that one step can show the deletion. */
  hideDeleted(changes: readonly TimedChange[]): void {
    for (const { written } of changes) {
      if (written.type === 'DELETED') this.#shown.delete(getKey(written.object))
    }
  }

  /** Builds the view with the cards of `changes`, and highlights those that `write` wrote. */
  buildView(changes: readonly CardChange[], write?: StepWrite): Pick<FrameContent, 'actors' | 'cards' | 'nodes'> {
    const changedCards = new Map(changes.map(({ written, card }) => [getKey(written.object), card]))
    if (write) {
      for (const { written, card } of write.changes)
        changedCards.set(getKey(written.object), { ...card, by: write.writer })
    }

    return {
      actors: selectActors(this.#actors).map(id => ({ id })),
      cards: [...this.#shown].flatMap(key => changedCards.get(key) ?? this.#findCard(key) ?? []),
      nodes: this.#mapper.toNodes(this.#objects.values()),
    }
  }

  #findCard(key: string): Card | undefined {
    const object = this.#objects.get(key)
    return object && this.toCard(object)
  }

  #toChangedCard({ written: { type, object } }: TimedChange): Card {
    const card = this.toCard(object)
    return type === 'DELETED' ? { ...card, field: createFieldText('deleted'), state: 'deleting' } : card
  }
}
