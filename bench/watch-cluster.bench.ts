import type { Unstructured } from '#cluster/apiserver'
import { readMessages } from '../packages/client/src/locales/read.ts'
import { createTranslator } from '../packages/client/src/locales/translate.ts'
import { createWriterTracker } from '../packages/live/src/attribution/writer-tracker.ts'
import { createStepBuilder } from '../packages/live/src/real-cluster/step-builder.ts'
import { createClusterRenderer } from '../packages/live/src/ui/cluster-renderer.ts'
import { BUDGETS } from '../tests/budgets.ts'
import { measureCpuTime, measureMedianPair } from './compare-times.ts'
import { report } from './report.ts'

/**
 * Measures the CPU time of a step in which 200 pods change, in a watched cluster of 1,000 nodes and 5,000 pods. The
 * baseline is one JSON round trip of all pods, which is what listing them again would cost.
 */
const nodes = 1_000
const pods = 5_000
const changes = 200
/** Enough that the median is a step without JIT compilation, which counts as CPU time. */
const STEPS = 75
const MAX_RATIO = 1.07

function createNode(at: number): Unstructured {
  return {
    kind: 'Node',
    metadata: { name: `node-${at}`, uid: `n${at}` },
    status: { conditions: [{ type: 'Ready', status: 'True' }] },
  }
}
const replicaSet: Unstructured = {
  kind: 'ReplicaSet',
  metadata: { name: 'web-5cc9cc9585', namespace: 'default', uid: 'set' },
  spec: { replicas: pods },
  status: {},
}
function createPod(at: number, version: number, isReady: boolean): Unstructured {
  return {
    kind: 'Pod',
    metadata: {
      name: `web-5cc9cc9585-p${at}`,
      namespace: 'default',
      uid: `p${at}`,
      resourceVersion: String(version),
      ownerReferences: [{ kind: 'ReplicaSet', name: replicaSet.metadata.name, uid: 'set', controller: true }],
    },
    spec: { nodeName: `node-${at % nodes}`, containers: [{ name: 'web', image: 'nginx' }] },
    status: {
      phase: 'Running',
      startTime: '2026-01-01T00:00:00Z',
      conditions: [{ type: 'Ready', status: isReady ? 'True' : 'False' }],
      containerStatuses: [{ name: 'web', ready: isReady, state: { running: {} } }],
    },
  }
}

const cluster = createWriterTracker()
const builder = createStepBuilder('default')
const paint = createClusterRenderer([], createTranslator('en', readMessages('en')), false)
const all = Array.from({ length: pods }, (_, at) => createPod(at, at + 1, true))
for (const [resource, kind, objects] of [
  ['nodes', 'Node', Array.from({ length: nodes }, (_, at) => createNode(at))],
  ['replicasets', 'ReplicaSet', [replicaSet]],
  ['pods', 'Pod', all],
] as const) {
  cluster.list(resource, objects)
  builder.list(kind, objects)
}
paint(builder.now().content, [], 0)

let version = pods
let size = 0
const [time, baseline] = await measureMedianPair(STEPS, async round => {
  const step = round + 1
  // Each pass over the pods flips their readiness.
  const isReady = Math.floor((round * changes) / pods) % 2 === 1
  const changedPods = Array.from({ length: changes }, (_, nth) =>
    createPod((step * changes + nth) % pods, (version += 1), isReady),
  )
  const roundTripTime = await measureCpuTime(() => JSON.parse(JSON.stringify(all)))
  const stepTime = await measureCpuTime(() => {
    builder.push(changedPods.map(object => cluster.track({ type: 'MODIFIED', resource: 'pods', object })))
    size = JSON.stringify(paint(builder.next()!.content, [], step)).length
  })
  return [stepTime, roundTripTime]
})
report(`One step of ${changes} changes, relative to a JSON round trip of all ${pods} pods`, {
  value: time / baseline,
  limit: MAX_RATIO,
  detail: `${(time * 1000).toFixed(0)} ms, ${(baseline * 1000).toFixed(0)} ms`,
})
report('Sent to each page', { value: size / 1000, unit: ' kB', limit: BUDGETS.realClusterStep })
