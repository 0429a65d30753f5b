/** Tracks what the cluster view shows of a running cluster, including the most recent change. */
import type { KubernetesObject, Pod } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Card, FrameContent, Id, SceneFrame, Writer } from '#scenes/frames'
import type { ShortNames } from './short-names.ts'
import { resourceTypes } from '#cluster/apiserver'
import { assignPodLetters, getPodLetter, writers } from '#scenes/frames'
import { createCard, createFieldText, findCardObjects, getShortName, takeSnapshot } from '#scenes/script'
import { getNodeNotifications, getWritesSince } from './arrows-from-trace.ts'

/** Kinds that are drawn as cards. */
const VISIBLE_KINDS = [
  'Deployment',
  'ReplicaSet',
  'DaemonSet',
  'Job',
  'Pod',
  'Service',
  'EndpointSlice',
  'ConfigMap',
  'Node',
]
const RESOURCE_BY_KIND = new Map(resourceTypes.map(({ kind, resource }) => [kind, resource]))

type LiveContent = FrameContent & Required<Pick<FrameContent, 'actors' | 'cards' | 'nodes' | 'messages'>>

/** The view's state, accumulated over the life of the cluster. */
export interface ViewState {
  content: LiveContent
  /** Cards in the view: those of the original scene step, plus every object that has changed since. */
  visibleIds: Set<Id>
  actors: Set<Writer>
  /** Each card as last seen. `names` maps the trace's object names to card IDs, and retains deleted objects. */
  allCards: Map<Id, Card>
  names: Map<string, Id>
  /** Pod labels (A, B, ...) by name suffix. Deleted pods keep their letters. */
  letters: Map<string, string>
  /** ID of the last trace message that was processed. */
  lastMessageId: number
  /** The scene's version of a card, which is shown until the object changes. */
  sceneCards: Map<Id, { was: string; card: Card }>
}

const serialize = (value: unknown) => JSON.stringify(value) ?? ''
function getNodeNames({ actors }: Simulation) {
  return Object.keys(actors).flatMap(name => (name.startsWith('kubelet/') ? [name.slice('kubelet/'.length)] : []))
}

/** Whether a pod is waiting for an image that its node can't pull. */
function hasImagePullError({ kind, status }: KubernetesObject & { status?: Pod['status'] }): boolean {
  return (
    kind === 'Pod' &&
    (status?.containerStatuses?.some(({ state }) =>
      /ImagePull|InvalidImageName/.test(String((state?.waiting as { reason?: string } | undefined)?.reason)),
    ) ??
      false)
  )
}

/** Builds all cards, with names that the terminal accepts. A pod's name is prefixed with its letter. */
function buildCards(
  cluster: Simulation,
  letters: Map<string, string>,
): { known: Map<Id, Card>; names: Map<string, Id> } {
  const objects = findCardObjects(
    cluster,
    VISIBLE_KINDS.map(kind => `${kind}/*`),
  )
  const hasGeneratedName = (object: KubernetesObject) =>
    object.kind === 'Pod' &&
    (object.metadata.ownerReferences?.length ||
      object.metadata.generateName ||
      getPodLetter(getShortName(object)) !== getShortName(object))
  const getCreationTime = ({ metadata }: KubernetesObject) => String(metadata.creationTimestamp)
  assignPodLetters(
    objects
      .filter(hasGeneratedName)
      .toSorted((a, b) => getCreationTime(a).localeCompare(getCreationTime(b)))
      .map(getShortName),
    letters,
  )
  const all = objects.map(object => {
    const [card, name] = [
      createCard(object, hasImagePullError(object) ? createFieldText('no-image') : undefined),
      getShortName(object),
    ]
    return {
      object,
      card:
        object.kind === 'Pod' && letters.has(name)
          ? { ...card, name: `${letters.get(name)} ${name}` }
          : { ...card, name },
    }
  })
  return {
    known: new Map(all.map(({ card }) => [card.id, card])),
    names: new Map(
      all.map(({ object, card }) => [`${RESOURCE_BY_KIND.get(object.kind!)} ${object.metadata.name}`, card.id]),
    ),
  }
}

function buildFrameContent(
  cluster: Simulation,
  { visibleIds, sceneCards, actors, allCards, letters }: Omit<ViewState, 'content'>,
): LiveContent {
  const { actors: who = [], nodes = [] } = takeSnapshot(cluster, {
    actors: (Object.keys(writers) as Writer[]).filter(id => actors.has(id)),
    cards: [],
    nodes: getNodeNames(cluster),
  })
  const cards = [...visibleIds].flatMap((id): Card[] => {
    const [card, before] = [allCards.get(id), sceneCards.get(id)]
    return card ? [before?.was === serialize(card) ? { ...before.card, name: card.name } : card] : []
  })
  const labelledNodes = nodes.map(node => ({
    ...node,
    pods: node.pods?.map(pod => ({ ...pod, name: letters.get(pod.id) ?? pod.name })) ?? [],
  }))
  return { actors: who, nodes: labelledNodes, cards, messages: [] }
}

/**
 * Creates the view state from a scene step, or from the cluster's Deployments and pods.
 * @param cluster the current state
 * @param frame the scene step; its contents stay in place until they change
 */
export function createViewState(
  cluster: Simulation,
  frame: Partial<Pick<SceneFrame, 'cards' | 'actors' | 'nodes' | 'inside' | 'podLetters'>> = {},
): ViewState {
  const letters = new Map(frame.podLetters)
  const { known: allCards, names } = buildCards(cluster, letters)
  const cards = (frame.cards ?? []).filter(({ id }) => allCards.has(id))
  const isNeeded = frame.nodes?.length ? () => false : (id: Id) => /^(?:Deployment|Pod)\//.test(id)
  const state: Omit<ViewState, 'content'> = {
    allCards,
    names,
    letters,
    // An object that the scene showed expanded becomes a normal card.
    visibleIds: new Set([
      ...cards.map(({ id }) => id),
      ...(frame.inside?.program === 'copies' ? [frame.inside.paper.id] : []),
      ...[...allCards.keys()].filter(isNeeded),
    ]),
    actors: new Set<Writer>(['kubectl', ...(frame.actors ?? []).map(({ id }) => id), 'kube-scheduler']),
    lastMessageId: cluster.trace.at(-1)?.id ?? 0,
    // Pods are drawn inside the nodes, so the card drops them.
    sceneCards: new Map(
      cards.map(({ by, pods, ...card }) => [card.id, { was: serialize(allCards.get(card.id)), card }]),
    ),
  }
  return { ...state, content: buildFrameContent(cluster, state) }
}

/** Updates the state after a seek. The same cards stay visible, and no messages are drawn. */
export function resetViewState(cluster: Simulation, state: ViewState): void {
  const { known: allCards, names } = buildCards(cluster, state.letters)
  state.allCards = allCards
  state.names = names
  state.lastMessageId = cluster.trace.at(-1)?.id ?? 0
  state.content = buildFrameContent(cluster, state)
}

/** Updates the state from the cluster. Returns whether anything visible changed. */
export function updateViewState(cluster: Simulation, state: ViewState): boolean {
  const { known: allCards, names } = buildCards(cluster, state.letters)
  const ids = new Set([...allCards.keys(), ...state.allCards.keys()])
  const changed = new Set([...ids].filter(id => serialize(allCards.get(id)) !== serialize(state.allCards.get(id))))
  names.forEach((id, name) => state.names.set(name, id))
  const { messages, by } = getWritesSince(cluster, state.lastMessageId, changed, state.names)
  const deleted = [...changed]
    .filter(id => !allCards.has(id) && state.visibleIds.has(id))
    .map(id => state.allCards.get(id)!)
  changed.forEach(id => state.visibleIds.add(id))
  by.forEach(writer => writer in writers && state.actors.add(writer as Writer))
  // The generic controller manager badge is redundant once individual controllers have their own.
  if (
    [...state.actors].some(actor => actor !== 'kube-controller-manager' && writers[actor] === 'kube-controller-manager')
  ) {
    state.actors.delete('kube-controller-manager')
  }
  state.allCards = allCards
  const content = buildFrameContent(cluster, state)
  const withWriter = (card: Card): Card => {
    const writer = by.get(card.id)
    return writer ? { ...card, by: writer in writers ? (writer as Writer) : 'kubelet' } : card
  }
  const before = state.content
  const notifications = getNodeNotifications(cluster, before.nodes, content.nodes, state.names)
  const isNew =
    changed.size > 0 || serialize([content.nodes, content.actors]) !== serialize([before.nodes, before.actors])
  if (isNew) {
    state.content = {
      ...content,
      cards: [
        ...content.cards,
        ...deleted.map((card): Card => ({ ...card, field: createFieldText('deleted'), state: 'deleting' })),
      ].map(withWriter),
      messages: messages.length ? messages : notifications,
    }
    deleted.forEach(({ id }) => state.visibleIds.delete(id))
  }
  state.lastMessageId = cluster.trace.at(-1)?.id ?? 0
  return isNew
}

/** Maps the pod labels shown in the view to full pod names, so that users can type them. */
export function getPodShortNames({ names, allCards, letters }: ViewState): ShortNames {
  return new Map(
    [...names].flatMap(([object, id]): [string, string][] => {
      const [short, fullName] = [id.replace('Pod/', ''), object.split(' ')[1]!]
      const letter = letters.get(short)
      return letter && allCards.has(id)
        ? [
            [short, fullName],
            [letter, fullName],
          ]
        : []
    }),
  )
}

/** Like `getPodShortNames`, plus ReplicaSets by the name suffix on their cards. */
export function getAllShortNames(state: ViewState): ShortNames {
  const replicaSets = [...state.names].flatMap(([object, id]): [string, string][] => {
    const [, short] = /^ReplicaSet\/(.+)$/.exec(id) ?? []
    return short && state.allCards.has(id) ? [[short, object.split(' ')[1]!]] : []
  })
  return new Map([...replicaSets, ...getPodShortNames(state)])
}
