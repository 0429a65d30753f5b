/** Maps the objects of a real cluster to the view's cards and nodes. */
import type { Unstructured } from '#cluster/apiserver'
import type { KubernetesObject } from '#cluster/objects'
import type { Card, Id, Node, Pod } from '#scenes/frames'
import { assignPodLetters } from '#scenes/frames'
import { createCard, getShortName } from '#scenes/script'

/** Beyond this number, letters no longer help to tell pods apart. */
const MAX_LETTERED_PODS = 200

/** Sorts node-10 after node-9. */
const naturalOrder = new Intl.Collator('en', { numeric: true })

function getPodState({ metadata, status }: Unstructured): Pick<Pod, 'state' | 'reason'> {
  const states: Unstructured[] = (status?.containerStatuses ?? []).map(({ state }: Unstructured) => state ?? {})
  const reason = states
    .map(({ waiting }) => waiting?.reason)
    .find(candidate => candidate && !['ContainerCreating', 'PodInitializing'].includes(candidate))
  if (metadata.deletionTimestamp) return { state: 'leaving' }
  if (reason || status?.phase === 'Failed') return { state: 'dead', ...(reason && { reason }) }
  return { state: states.some(({ running }) => running) ? 'running' : 'starting' }
}

/** The image of a Deployment or ReplicaSet. Without it, the write that starts a rollout would be invisible. */
function getImageLabel({ kind, spec }: Unstructured): string | undefined {
  const containers: Unstructured[] =
    kind === 'Deployment' || kind === 'ReplicaSet' ? (spec?.template?.spec?.containers ?? []) : []
  const [first, ...others] = containers.map(({ image }) => String(image).replace(/^.*\//, '').replace(/@.*$/, ''))
  return first && `${first}${others.length ? ` + ${others.length}` : ''}`
}

export function hasReadyCondition(status: Unstructured | undefined): boolean {
  return status?.conditions?.some(({ type, status }: Unstructured) => type === 'Ready' && status === 'True') ?? false
}

/** A running kubelet reports Ready as True or False. Once it stops, the node controller sets Unknown. */
function isNodeSilent(status: Unstructured | undefined): boolean {
  return !status?.conditions?.some(({ type, status }: Unstructured) => type === 'Ready' && status !== 'Unknown')
}

/** A pod is drawn inside its node once the kubelet has started on it. */
export function isPodStarted({ kind, spec, status }: Unstructured): boolean {
  return Boolean(
    kind === 'Pod' &&
    spec?.nodeName &&
    status?.phase !== 'Succeeded' &&
    (status?.startTime || status?.containerStatuses),
  )
}

/**
 * @param home the namespace whose objects are shown without a prefix
 * @param isMetadataOnly only names are known, so cards show nothing else
 */
export function createViewMapper(home: string, isMetadataOnly: boolean) {
  const letters = new Map<string, string>()
  /** Objects are immutable, so their cards can be cached. */
  const cards = new WeakMap<Unstructured, Card>()
  const podViews = new WeakMap<Unstructured, Pod>()

  /** Returns a unique name: namespaces can reuse names, and every StatefulSet has a pod 0. */
  function getDisplayName(object: Unstructured): string {
    const { namespace = home, name, ownerReferences = [] } = object.metadata
    const short = ownerReferences.some(({ kind }: Unstructured) => kind === 'StatefulSet')
      ? name
      : getShortName(object as KubernetesObject)
    return namespace === home ? short : `${namespace}/${short}`
  }

  function toCard(object: Unstructured): Card {
    const known = cards.get(object)
    if (known) return known
    const name = getDisplayName(object)
    const id: Id = `${object.kind}/${name}`
    if (object.kind === 'Pod' && object.metadata.ownerReferences?.length && letters.size < MAX_LETTERED_PODS)
      assignPodLetters([id], letters)
    const image = getImageLabel(object)
    const { field, ...base } = createCard(object as KubernetesObject)
    const result: Card = {
      ...base,
      ...(!isMetadataOnly && field !== undefined && { field }),
      ...(image && { also: { text: image } }),
      id,
      name: letters.has(id) ? `${letters.get(id)} ${name}` : name,
    }
    cards.set(object, result)
    return result
  }

  function toPod(object: Unstructured): Pod {
    const known = podViews.get(object)
    if (known) return known
    const { id } = toCard(object)
    const pod = { id: id.slice('Pod/'.length), name: letters.get(id) ?? object.metadata.name, ...getPodState(object) }
    podViews.set(object, pod)
    return pod
  }

  /** Returns all nodes. Without permission to list them, they are derived from the pods. */
  function toNodes(objects: Iterable<Unstructured>): Node[] {
    const all = [...objects]
    const pods = Map.groupBy(all.filter(isPodStarted), ({ spec }) => String(spec.nodeName))
    const machines = all
      .filter(({ kind }) => kind === 'Node')
      .sort((a, b) => naturalOrder.compare(a.metadata.name, b.metadata.name))
    const known = machines.length
      ? machines
      : [...pods.keys()].sort(naturalOrder.compare).map((name): Unstructured => ({
          metadata: { name },
          status: { conditions: [{ type: 'Ready', status: 'True' }] },
        }))
    return known.map(({ metadata: { name }, status }) => ({
      id: name,
      pods: (pods.get(name) ?? []).map(toPod),
      // A silent node isn't drawn as off, because its pods may still be running.
      ...(!isMetadataOnly && isNodeSilent(status) && { refuses: true }),
    }))
  }

  return { toCard, toNodes }
}
