/** Takes away pods that no kubelet will ever end. Models pkg/controller/podgc/gc_controller.go */
import type { Node, Pod } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { get, getting, list, now, recall, remember, sendAll } from '../controller.ts'
import { readyStatus } from '../nodelifecycle/taints.ts'
import { deletePod } from '../pod-disruption.ts'
import { isFinished } from '../pods.ts'

/** ms between two looks, and how long a node must have been gone. */
const period = 20_000
const quarantine = 40_000
/** Finished pods that are kept for their logs. */
const keptFinished = 12_500

type Missing = Readonly<Record<string, number>>

/** Nodes that pods name and that have been missing for long enough; asked for once more, past the cache. */
function* goneNodes(pods: readonly Pod[]): Sync<string[]> {
  const time = yield* now()
  const before = (yield* recall<Missing>('missing')) ?? {}
  const missing: Record<string, number> = {}
  for (const { spec: { nodeName } } of pods) {
    if (nodeName && missing[nodeName] === undefined && !(yield* get<Node>('nodes', nodeName)))
      missing[nodeName] = before[nodeName] ?? time
  }
  yield* remember('missing', missing)
  const due = Object.keys(missing).filter(name => time >= missing[name]! + quarantine)
  const answers = yield* sendAll(due.map(name => getting('nodes', { metadata: { name } })))
  return due.filter((_, index) => answers[index]!.error?.status === 404)
}

function* collect(): Sync {
  const pods = yield* list<Pod>('pods')
  const gone = yield* goneNodes(pods)
  for (const pod of pods) {
    const { metadata: { deletionTimestamp }, spec: { nodeName } } = pod
    const node = yield* get<Node>('nodes', nodeName ?? '')
    const isOut = node
      && readyStatus(node) !== 'True'
      && node.spec?.taints?.some(({ key }) => key === 'node.kubernetes.io/out-of-service')
    if (gone.includes(nodeName ?? ''))
      yield* deletePod(pod, { reason: 'DeletionByPodGC', message: 'PodGC: node no longer exists' }, true)
    else if (deletionTimestamp && isOut)
      yield* deletePod(pod, { reason: 'DeletionByPodGC', message: 'PodGC: node is out of service' }, true)
    else if (deletionTimestamp && !nodeName)
      yield* deletePod(pod, undefined, true)
  }
  const finished = pods
    .filter(isFinished)
    .sort((a, b) => (a.metadata.creationTimestamp! < b.metadata.creationTimestamp! ? -1 : 1))
  for (const pod of finished.slice(0, Math.max(0, finished.length - keptFinished)))
    yield* deletePod(pod, undefined, true)
}

export const podGarbageCollector: Controller = {
  name: 'pod-garbage-collector',
  watches: ['pods', 'nodes'],
  keysOf: () => [],
  every: { all: period },
  sync: collect,
}
