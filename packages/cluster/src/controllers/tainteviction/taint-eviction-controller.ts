/**
 * Evicts pods from nodes with a NoExecute taint once their toleration expires.
 *
 * Models pkg/controller/tainteviction/taint_eviction.go
 */
import type { Node, Pod, Taint } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { getObjectKey, listFromStore } from '../../informer/store.ts'
import { isDeepEqual } from '../../json.ts'
import { toleratesTaint } from '../../scheduler/tolerations.ts'
import { emitEvent, getCached, getNow, readMemory, requeueAfter, writeMemory } from '../controller-interface.ts'
import { deleteDisruptedPod } from '../delete-disrupted-pod.ts'

/** A scheduled eviction. `since` is in Unix ms; `uid` is the pod's. */
interface Eviction {
  uid: string
  since: number
  isDone?: boolean
}

function getNoExecuteTaints(node: Node | undefined): Taint[] {
  return (node?.spec?.taints ?? []).filter(({ effect }) => effect === 'NoExecute')
}

/**
 * Returns how long the pod tolerates all these taints, in ms: the shortest tolerationSeconds, or Infinity if none is
 * set.
 */
function getMinTolerationTime({ spec: { tolerations = [] } }: Pod, taints: readonly Taint[]): number {
  const used = taints.map(taint => tolerations.find(toleration => toleratesTaint(toleration, taint)))
  if (used.includes(undefined)) return 0
  return Math.max(0, Math.min(...used.map(toleration => toleration!.tolerationSeconds ?? Infinity)) * 1000)
}

function* sync(key: string): Sync {
  const pod = yield* getCached<Pod>('pods', key)
  const pending = yield* readMemory<Eviction>(key)
  const taints = getNoExecuteTaints(yield* getCached<Node>('nodes', pod?.spec.nodeName ?? ''))
  const limit = pod && taints.length ? getMinTolerationTime(pod, taints) : Infinity
  if (!pod || limit === Infinity) {
    if (pending) yield* writeMemory(key, undefined)
    if (pending && !pending.isDone && pod)
      yield* emitEvent(pod, 'Normal', 'TaintManagerEviction', `Cancelling deletion of Pod ${key}`)
    return
  }
  const time = yield* getNow()
  const uid = pod.metadata.uid!
  const eviction = pending?.uid === uid ? pending : { uid, since: time }
  if (eviction.isDone) return
  yield* writeMemory(key, eviction)
  if (time < eviction.since + limit) return yield* requeueAfter(key, eviction.since + limit - time)
  yield* emitEvent(pod, 'Normal', 'TaintManagerEviction', `Marking for deletion Pod ${key}`)
  yield* deleteDisruptedPod(pod, {
    reason: 'DeletionByTaintManager',
    message: 'Taint manager: deleting due to NoExecute taint',
  })
  yield* writeMemory(key, { ...eviction, isDone: true })
}

export const taintEvictionController: Controller = {
  name: 'taint-eviction-controller',
  watches: ['pods', 'nodes'],
  getKeys({ resource, key, before, object }, stores) {
    if (resource === 'nodes')
      return isDeepEqual(getNoExecuteTaints(before), getNoExecuteTaints(object))
        ? []
        : listFromStore<Pod>(stores('pods'), 'node', key).map(getObjectKey)
    const [oldPod, newPod] = [before, object] as (Pod | undefined)[]
    return newPod?.spec.nodeName === oldPod?.spec.nodeName &&
      isDeepEqual(newPod?.spec.tolerations, oldPod?.spec.tolerations)
      ? []
      : [key]
  },
  sync,
}
