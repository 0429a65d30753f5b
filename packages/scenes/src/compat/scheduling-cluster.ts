/** Runs the cluster of 0.8.0's `scheduler-decision`: the input's nodes, and a Deployment of the input's pod. */
import type { Deployment, Node as KubeNode, Pod } from '#cluster/objects'
import type { SchedulingDecision } from '#cluster/scheduler'
import type { Simulation } from '#cluster/simulation'
import { readManifests } from '#cluster/objects'
import { getKubeScheduler } from '#cluster/scheduler'
import { clusterHandlers, kubectl, pass, RefusedError, runUntil } from '#cluster/simulation'
import { listObjects } from '#scene'
import { createExampleCluster, DEPLOYMENT_MANIFEST } from '../frames/example-cluster.ts'
import { WEB_POD_SUFFIXES } from '../frames/pod-letters.ts'
import { SceneInputError } from '../frames/scene.ts'

interface ClusterInput {
  pod: Pod
  nodes: readonly KubeNode[]
  pods: readonly Pod[]
}

const PODS_PATH = '/api/v1/namespaces/default/pods'
const DEPLOYMENTS_PATH = '/apis/apps/v1/namespaces/default/deployments'
/** Suffixes by `generateName`, so that objects have the same names as in the other scenes. */
const GENERATED_NAMES = { 'web-': ['rwwm2'], 'web-5cc9cc9585-': WEB_POD_SUFFIXES }
/** Long enough for the nodes to register and their pods to start. */
const STARTUP_MS = 60_000

/** Starts the nodes with their existing pods, and creates the Deployment with zero replicas. @throws SceneInputError */
export function startCluster(input: ClusterInput): Simulation {
  const cluster = createExampleCluster({
    scheduler: { explain: 'all' },
    drawn: { names: GENERATED_NAMES },
    nodes: input.nodes.map(({ metadata, spec, status }) => ({
      node: metadata.name!,
      capacity: status!.allocatable!,
      labels: metadata.labels!,
      taints: spec!.taints!,
    })),
  })

  for (const pod of input.pods) createObject(cluster, PODS_PATH, pod, 'nodes')
  createObject(cluster, DEPLOYMENTS_PATH, buildDeployment(input.pod), 'pod')
  pass(cluster, STARTUP_MS)

  assertNodesRegistered(cluster, input.nodes)
  return cluster
}

/** The talk's Deployment, with the requests and placement rules of `pod`. */
function buildDeployment(pod: Pod): Deployment {
  const { tolerations, nodeSelector, affinity, containers } = pod.spec
  const deployment = readManifests(DEPLOYMENT_MANIFEST)[0] as unknown as Deployment
  const podSpec = deployment.spec.template.spec

  deployment.spec.replicas = 0
  Object.assign(podSpec, { tolerations, nodeSelector, affinity })
  podSpec.containers[0]!.resources = containers[0]!.resources
  return deployment
}

/** If the API server refuses the object, the error names the `inputField` that describes it. */
function createObject(cluster: Simulation, path: string, body: Pod | Deployment, inputField: string): void {
  try {
    kubectl(cluster, { method: 'POST', path, body })
  } catch (error) {
    throw error instanceof RefusedError ? new SceneInputError(`${inputField}: ${error.message}`) : error
  }
}

/** A kubelet registers its own node, so the only sign of an invalid one is that it is missing. */
function assertNodesRegistered(cluster: Simulation, nodes: readonly KubeNode[]): void {
  const index = nodes.findIndex(node => !findNode(cluster, node.metadata.name!))
  if (index === -1) return

  throw new SceneInputError(
    `nodes[${index}]: the API server refuses this node. Use a lowercase name such as node-1, and valid labels and taints`,
  )
}

/** Unlike the input's node, the registered one has the labels that a kubelet adds. */
export function findNode(cluster: Simulation, name: string): KubeNode | undefined {
  return listObjects(cluster, 'nodes').find(node => node.metadata.name === name) as KubeNode | undefined
}

/** Scales the Deployment up, and returns the new pod as soon as it exists. */
export function scaleUpTo(cluster: Simulation, replicas: number): Pod {
  const oldNames = new Set(listObjects(cluster, 'pods').map(pod => pod.metadata.name))
  const findNewPod = () => listObjects(cluster, 'pods').find(pod => !oldNames.has(pod.metadata.name))

  kubectl(cluster, {
    method: 'PATCH',
    path: `${DEPLOYMENTS_PATH}/web`,
    headers: { 'content-type': 'application/merge-patch+json' },
    body: { spec: { replicas } },
  })
  runUntil(cluster, clusterHandlers, () => findNewPod() !== undefined)

  return findNewPod() as Pod
}

/** Runs the cluster until the scheduler has decided on a pod. */
export function waitForDecision(cluster: Simulation, pod: Pod): SchedulingDecision {
  const key = `default/${pod.metadata.name}`
  runUntil(cluster, clusterHandlers, () => getKubeScheduler(cluster).scheduler.decisions[key] !== undefined)

  const { scheduler } = getKubeScheduler(cluster)
  const decision = scheduler.decisions[key]!
  return { ...decision, chosen: scheduler.cluster.assumed[key] ?? decision.chosen }
}
