import type { Unstructured } from '#cluster/apiserver'
import process from 'node:process'
import { createWriterTracker } from '../src/kubernetes/live/attribution/writer-tracker.ts'
import { createStepBuilder } from '../src/kubernetes/live/real-cluster/step-builder.ts'
import { createClusterRenderer } from '../src/kubernetes/live/ui/cluster-renderer.ts'
import { readMessages } from '../src/locales/read.ts'
import { translator } from '../src/locales/translate.ts'

/**
 * Measures the CPU time of a step in which 200 pods change, in a watched cluster of 1,000 nodes and 5,000 pods. The
 * baseline is one JSON round trip of those pods, the minimum for watching a cluster.
 */
const nodes = 1_000
const pods = 5_000
const changes = 200
/** A step is shown for 900 ms and may take a tenth of that on an idle core. */
const MAX_STEP_MS = 90

function getCpuTime(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1000
}
const getMedian = (values: number[]) => values.sort((a, b) => a - b)[Math.floor(values.length / 2)]!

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
const paint = createClusterRenderer([], translator('en', readMessages('en')), false)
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

const steps: number[] = []
const plain: number[] = []
let version = pods
let size = 0
for (let step = 1; step <= 15; step++) {
  const changedPods = Array.from({ length: changes }, (_, nth) =>
    createPod((step * changes + nth) % pods, (version += 1), false),
  )
  let start = getCpuTime()
  changedPods.forEach(object => JSON.parse(JSON.stringify(object)))
  plain.push(getCpuTime() - start)
  start = getCpuTime()
  builder.push(changedPods.map(object => cluster.track({ type: 'MODIFIED', resource: 'pods', object })))
  const next = builder.next()
  size = JSON.stringify(paint(next!.content, [], step)).length
  steps.push(getCpuTime() - start)
}
const [time, baseline] = [getMedian(steps), getMedian(plain)]
console.log(
  `${changes} changes a step, ${nodes} nodes, ${pods} pods: ${time.toFixed(0)} ms of a processor a step, ` +
    `${(time / baseline).toFixed(0)} times their JSON; a page is sent ${(size / 1000).toFixed(0)} kB`,
)
if (time > MAX_STEP_MS) throw new Error(`more than ${MAX_STEP_MS} ms: steps would come late`)
