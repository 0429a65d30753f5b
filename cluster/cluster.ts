/**
 * The whole cluster, wired: etcd, API server, controllers, scheduler, and nodes. This is the one way to start one.
 *
 * What is done to it afterwards goes through the API server (`kubectl`, `apply`), or is an operation of the simulation
 * (`operate`):
 * stop a program, cut a node off. Only the API server writes to etcd.
 */
import type { Drawn } from './apiserver/drawn.ts'
import type { ApiRequest } from './apiserver/requests.ts'
import type { ApiServerOptions } from './apiserver/server.ts'
import type { Doc } from './apiserver/status.ts'
import type { Machine } from './cloud/cloud.ts'
import type { Settings } from './controllers/controller.ts'
import type { NodeOptions } from './kubelet/node.ts'
import type { KubernetesObject, Node } from './objects.ts'
import type { SchedulerConfig } from './scheduler/scheduler.ts'
import type { Handlers, Simulation } from './simulation.ts'
import { machineAddress, podRange, widePodNetwork } from './addresses.ts'
import { addApiClient, apiServerHandlers, askAndWait } from './apiserver/client.ts'
import { resourceTypes } from './apiserver/registry/resources.ts'
import { addApiServer, apiServerOf, isReady } from './apiserver/server.ts'
import { addCloudControllerManager, addLoadBalancers, cloudHandlers } from './cloud/cloud-controller-manager.ts'
import { addCloud, machine } from './cloud/cloud.ts'
import { addKubeControllerManager, kubeControllerManagerHandlers } from './controllers/kubeControllerManager.ts'
import { addCluster, awaitLeader, etcdHandlers } from './etcd/cluster.ts'
import { pathOf } from './informer/requests.ts'
import { handleVisitor } from './kube-proxy/visitor.ts'
import { addNode, nodeHandlers } from './kubelet/node.ts'
import { readManifests } from './manifests.ts'
import { addKubeScheduler, schedulerHandlers } from './scheduler/kubeScheduler.ts'
import { createSimulation, runTo, runUntil } from './simulation.ts'

export interface ClusterOptions {
  /** How many nodes, or what each is like; 3 by default: node-1, node-2, node-3 with 4 CPUs and 8 GiB each. */
  nodes?: number | readonly Partial<NodeOptions>[]
  /** Members of etcd: 1 by default. */
  etcdMembers?: number
  seed?: number
  /** What upstream draws by chance, given: pods' suffixes, uids, addresses. */
  drawn?: Drawn
  /** ms since 1970 at the simulation's zero; a day in November 2026 by default. */
  epoch?: number
  controllers?: Settings
  scheduler?: SchedulerConfig
  /**
   * Whether the nodes are rented machines:
   * then a cloud and a cloud-controller-manager are there, and Services get load balancers.
   */
  cloud?: boolean | Partial<Machine>
  /**
   * Whether Services get load balancers though the nodes are no rented machines.
   * An address is that of all of them: that of the machine where somebody else answers there.
   */
  balancers?: boolean | string
  /** Who its users are, and whether the stages of a request take time and so can be followed (ms each). */
  apiServer?: Pick<ApiServerOptions, 'users' | 'stageTime'>
}

/** Behaviour of everything in a cluster. */
export const clusterHandlers: Handlers = {
  ...etcdHandlers,
  ...apiServerHandlers,
  ...kubeControllerManagerHandlers,
  ...schedulerHandlers,
  ...nodeHandlers,
  ...cloudHandlers,
  visitor: handleVisitor,
}

const defaultEpoch = 1_795_359_600_000

/** What the nth node (from 1) of a cluster is like where nothing else is said. */
function nodeOptions(n: number, epoch: number, given: Partial<NodeOptions> = {}): NodeOptions {
  return { node: `node-${n}`, address: machineAddress(n), podCIDR: podRange(n), epoch, ...given }
}

function isSettled(node: Node) {
  return (
    !node.spec?.taints?.some(
      ({ key }) => key === 'node.kubernetes.io/not-ready' || key === 'node.cloudprovider.kubernetes.io/uninitialized',
    ) && node.status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
  )
}

/** Whether all nodes have registered, are Ready, and may be given pods. */
function nodesReady(cluster: Simulation, count: number): boolean {
  const { objects } = apiServerOf(cluster).server.caches.nodes!
  return objects.size >= count && [...objects.values()].every(node => isSettled(node as unknown as Node))
}

/** Starts a cluster and lets it settle: some seconds of its own time. */
export function startCluster({
  nodes = 3,
  etcdMembers = 1,
  seed = 1,
  drawn = {},
  epoch = defaultEpoch,
  controllers = {},
  scheduler = {},
  cloud = false,
  balancers = false,
  apiServer = {},
}: ClusterOptions = {}): Simulation {
  const cluster = createSimulation({ seed })
  const endpoints = addCluster(cluster, { members: etcdMembers, leader: 'etcd-1' })
  awaitLeader(cluster, clusterHandlers)
  addApiServer(cluster, { endpoints, epoch, drawn, stageTime: 0, ...apiServer })
  runUntil(cluster, clusterHandlers, () => isReady(apiServerOf(cluster)))
  addApiClient(cluster, 'kubectl')
  const each = typeof nodes === 'number' ? Array.from<undefined>({ length: nodes }) : nodes
  const network = each.length > 255 ? widePodNetwork : undefined
  addKubeControllerManager(cluster, {
    epoch,
    settings: { ...(network && { 'cluster-cidr': network }), ...controllers },
  })
  addKubeScheduler(cluster, { epoch, config: scheduler })
  const all = each.map((given, index) =>
    nodeOptions(index + 1, epoch, {
      ...(network && { clusterCIDR: network }),
      ...(cloud && { cloudProvider: 'external' }),
      ...given,
    }))
  if (cloud) {
    addCloud(
      cluster,
      Object.fromEntries(
        all.map(({ node, address }, index) => [node, machine(index + 1, { address, ...(cloud !== true && cloud) })]),
      ),
    )
    addCloudControllerManager(cluster, { epoch })
  }
  else if (balancers) {
    const machines = Object.fromEntries(all.map(({ node, address }, index) => [node, machine(index + 1, { address })]))
    addLoadBalancers(cluster, epoch, machines, balancers === true ? undefined : balancers)
  }
  all.forEach(options => addNode(cluster, options))
  runUntil(cluster, clusterHandlers, () => nodesReady(cluster, each.length))
  pass(cluster, 1_000)
  return cluster
}

/**
 * One more node joins, named after the last `node-N`; it is Ready some moments later.
 * Whatever isn't given is as for `startCluster`.
 */
export function joinNode(cluster: Simulation, given: Partial<NodeOptions> = {}): void {
  const count = Object.keys(cluster.actors).filter(name => name.startsWith('kubelet/node-')).length
  addNode(cluster, nodeOptions(count + 1, apiServerOf(cluster).epoch, given))
}

/** Lets time pass, ms. */
export function pass(cluster: Simulation, ms: number): void {
  runTo(cluster, clusterHandlers, cluster.now + ms)
}

/** The API server refused what was asked of it. */
export class RefusedError extends Error {
  override readonly name = 'RefusedError'
}

/**
 * Sends a request as kubectl and waits for the answer.
 *
 * @throws {RefusedError} in the API server's own words
 */
export function kubectl<T = Doc>(cluster: Simulation, request: ApiRequest): T {
  const response = askAndWait(cluster, clusterHandlers, 'kubectl', request)
  if (!response || response.status >= 300)
    throw new RefusedError((response?.body as Doc | undefined)?.message ?? 'The API server does not answer')
  return response.body as T
}

/** Objects of a resource as the API server has them now: `list<Pod>(cluster, 'pods')`. */
export function list<O extends KubernetesObject>(cluster: Simulation, resource: string): O[] {
  return [...apiServerOf(cluster).server.caches[resource]?.objects.values() ?? []] as unknown as O[]
}

/**
 * The path that an object of that kind is asked under.
 * @throws {RefusedError} for a kind that the API server doesn't have
 */
export function pathOfObject({ apiVersion, kind, metadata: { name, namespace = 'default' } }: KubernetesObject): {
  all: string
  one: string
} {
  const type = resourceTypes.find(
    each => each.kind === kind && [each.group, each.version].filter(Boolean).join('/') === apiVersion,
  )
  if (!type)
    throw new RefusedError(`no matches for kind "${kind}" in version "${apiVersion}"`)
  const place = type.namespaced ? namespace : undefined
  return { all: pathOf(type.resource, place), one: pathOf(type.resource, place, name) }
}

/**
 * Creates what a manifest holds (YAML of one or several documents, lists too), as `kubectl create` does.
 *
 * @throws {ManifestError | RefusedError} for what is no manifest, and for what the API server refuses
 */
export function create(cluster: Simulation, manifest: string): void {
  for (const object of readManifests(manifest))
    kubectl(cluster, { method: 'POST', path: pathOfObject(object).all, body: object })
}
