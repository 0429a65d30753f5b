/**
 * An actor that simulates a cloud provider with machines, load balancers and routes. It is not part of Kubernetes; the
 * cloud-controller-manager calls it. Latency and failures are configurable.
 *
 * Models the interface in staging/src/k8s.io/cloud-provider/cloud.go
 */
import type { ConnectMessage } from '../kube-proxy/kernel.ts'
import type { ActorContext, ActorHandler, Operation, Simulation } from '../simulation.ts'
import { getLoadBalancerAddress, getMachineAddress } from '../addresses.ts'
import { getKernelName } from '../kube-proxy/kernel.ts'
import { addActor } from '../simulation.ts'

/** A cloud instance, stored under the name of its node. */
export interface Machine {
  id: string
  type: string
  region: string
  zone: string
  address: string
  off?: boolean
}

/** A load balancer's configuration: port → node port, and its backend nodes. */
export interface LoadBalancerSpec {
  ports: Readonly<Record<number, number>>
  nodes: readonly string[]
}
interface LoadBalancer extends LoadBalancerSpec {
  ip: string
}

/** The cloud API: the request and response type of each call. */
export interface CloudCalls {
  /** The response has no machine if the name is unknown. */
  GetInstance: [{ node: string }, { machine?: Machine }]
  EnsureLoadBalancer: [{ name: string; spec: LoadBalancerSpec }, { ip: string }]
  UpdateLoadBalancer: [{ name: string; nodes: readonly string[] }, object]
  DeleteLoadBalancer: [{ name: string }, object]
  /** Routes: CIDR → node. */
  ListRoutes: [object, { routes: Readonly<Record<string, string>> }]
  CreateRoute: [{ cidr: string; node: string }, object]
  DeleteRoute: [{ cidr: string }, object]
}
export type CloudCall = keyof CloudCalls

/** The latency (ms) and the injected error message of each call. */
export interface CloudBehavior {
  takes?: Partial<Record<CloudCall, number>>
  refuses?: Partial<Record<CloudCall, string>>
  /** An IP shared by all load balancers. By default each gets its own. */
  address?: string
}

/** Serializable actor state. */
export interface Cloud {
  machines: Record<string, Machine>
  balancers: Record<string, LoadBalancer>
  routes: Record<string, string>
  takes: Partial<Record<CloudCall, number>>
  refuses: Partial<Record<CloudCall, string>>
  /** Number of load balancer IPs allocated so far. Cluster links store the field under this name. */
  given: number
  address?: string
  /** Node → when a connection to it last failed, in ms. */
  silent: Record<string, number>
}

const DEFAULT_LATENCY_MS: Record<CloudCall, number> = {
  GetInstance: 100,
  EnsureLoadBalancer: 20_000,
  UpdateLoadBalancer: 2_000,
  DeleteLoadBalancer: 10_000,
  ListRoutes: 100,
  CreateRoute: 1_000,
  DeleteRoute: 1_000,
}
const ERROR_LATENCY_MS = 500
/** How long a load balancer skips a machine after a failed connection. */
const UNHEALTHY_TIMEOUT_MS = 10_000

export function addCloud(
  simulation: Simulation,
  machines: Readonly<Record<string, Machine>> = {},
  { takes = {}, refuses = {}, address }: CloudBehavior = {},
): void {
  const cloud: Cloud = { machines: { ...machines }, balancers: {}, routes: {}, takes, refuses, given: 0, silent: {} }
  addActor(simulation, 'cloud', 'cloud', address ? { ...cloud, address } : cloud)
}

export function getCloud(simulation: Simulation): Cloud {
  return simulation.actors.cloud!.state as Cloud
}

/** Creates the machine for a node number. Machines rotate through three zones. */
export function createMachine(
  number: number,
  { address = getMachineAddress(number), ...overrides }: Partial<Machine> = {},
): Machine {
  return {
    id: `i-${String(number).padStart(4, '0')}`,
    type: 'standard-4',
    region: 'europe-1',
    zone: `europe-1${'abc'[(number - 1) % 3]}`,
    address,
    ...overrides,
  }
}

function createCloudOperation(kind: string, payload: object, summary = {}): Operation {
  return {
    op: 'send',
    from: 'operator',
    to: 'cloud',
    kind,
    payload,
    summary,
  }
}

/** Reports to the cloud that a machine was powered off or on. */
export const switchMachine = (node: string, off: boolean): Operation =>
  createCloudOperation('SwitchMachine', { node, off }, { node })
/** Deletes a machine permanently. Stop its actors too: see switchNode. */
export const deleteMachine = (node: string): Operation => createCloudOperation('DeleteMachine', { node }, { node })

type CloudResponse = object | undefined

/** A call together with its payload, discriminated by `call`. */
type CloudRequest = { [Call in CloudCall]: { call: Call; payload: CloudCalls[Call][0] } }[CloudCall]

/** Executes a call. Calls are idempotent. */
function executeCall(cloud: Cloud, { call, payload }: CloudRequest): CloudResponse {
  const { machines, balancers, routes } = cloud
  switch (call) {
    case 'GetInstance':
      return { ...(machines[payload.node] && { machine: machines[payload.node] }) }
    case 'EnsureLoadBalancer': {
      const ip = balancers[payload.name]?.ip ?? cloud.address ?? getLoadBalancerAddress(++cloud.given)
      balancers[payload.name] = { ...payload.spec, ip }
      return { ip }
    }
    case 'UpdateLoadBalancer':
      balancers[payload.name] = { ...balancers[payload.name]!, nodes: payload.nodes }
      return {}
    case 'DeleteLoadBalancer':
      delete balancers[payload.name]
      return {}
    case 'ListRoutes':
      return { routes: { ...routes } }
    case 'CreateRoute':
      routes[payload.cidr] = payload.node
      return {}
    case 'DeleteRoute':
      delete routes[payload.cidr]
      return {}
  }
}

/** A load balancer's health check. A real one takes a few seconds to notice that a machine is off. */
export function listHealthyNodes({ machines, silent }: Cloud, nodes: readonly string[], now: number): string[] {
  const hasFailedRecently = (node: string) => now - (silent[node] ?? -UNHEALTHY_TIMEOUT_MS) < UNHEALTHY_TIMEOUT_MS
  return nodes.filter(node => machines[node] && !machines[node].off && !hasFailedRecently(node))
}

/** Forwards a connection from a load balancer to the node port of a random healthy backend. */
function forwardConnection(
  cloud: Cloud,
  from: string,
  { id, address, port, source, client = from }: ConnectMessage,
  context: ActorContext,
): void {
  const { ports, nodes } = Object.values(cloud.balancers).find(({ ip, ports }) => ip === address && ports[port]) ?? {
    ports: {} as Record<number, number>,
    nodes: [],
  }
  const healthy = listHealthyNodes(cloud, nodes, context.now)
  const node = healthy[Math.floor(context.random() * healthy.length)]
  if (!node || !ports[port]) return context.send(client, 'Refused', { id, to: `${address}:${port}` })
  const { address: host } = cloud.machines[node]!
  context.send(
    getKernelName(node),
    'Connect',
    { id, client, source, address: host, port: ports[port] } satisfies ConnectMessage,
    { address: host, port: ports[port] },
  )
}

/** Schedules the response to a call after its latency. */
function scheduleResponse(
  cloud: Cloud,
  call: CloudCall,
  from: string,
  payload: { id: number },
  context: ActorContext,
): void {
  const after = cloud.refuses[call] ? ERROR_LATENCY_MS : (cloud.takes[call] ?? DEFAULT_LATENCY_MS[call])
  context.setTimer(`answer ${from} ${payload.id}`, after, { to: from, call, payload })
}

/** Actor handler for the cloud provider. */
export const handleCloud: ActorHandler<Cloud> = (cloud, input, context) => {
  if (input.type === 'reset') {
    cloud.silent[input.peer.replace('kernel/', '')] = context.now
  } else if (input.type === 'timer') {
    const { to, call, payload } = input.payload
    const error = cloud.refuses[call as CloudCall]
    context.send(
      to,
      `${call}Response`,
      { id: payload.id, response: error ? { error } : executeCall(cloud, { call, payload }) },
      error ? { error } : {},
    )
  } else if (input.type === 'message') {
    const { kind, from, payload } = input.message
    if (kind === 'SwitchMachine') {
      Object.assign(cloud.machines[payload.node] ?? {}, { off: payload.off })
    } else if (kind === 'DeleteMachine') {
      delete cloud.machines[payload.node]
    } else if (kind === 'Connect') {
      forwardConnection(cloud, from, payload, context)
    } else {
      scheduleResponse(cloud, kind as CloudCall, from, payload, context)
    }
  }
}
