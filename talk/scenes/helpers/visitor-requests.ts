/** Sends external requests. The kernel picks the backend at random, so these helpers report which pod answered. */
import type { Pod, Simulation, TracedMessage } from '#kubernetes/scenes'
import {
  addVisitor,
  clusterHandlers,
  connectAsVisitor,
  getKernel,
  getShortName,
  getVisitor,
  listObjects,
  operate,
  pass,
  runUntil,
} from '#kubernetes/scenes'

/** `pod` is a short name such as `8xgrh`. `via` is the node whose kernel picked it. */
export interface VisitResult {
  pod: string
  node: string
  address: string
  via: string
}

/**
 * Connects to `address:port` through an actor (`kernel/node-1`, `cloud`) and waits up to ten seconds. Returns the pod
 * that answered, if any.
 */
export function tryVisit(
  cluster: Simulation,
  to: string,
  address: string,
  port: number,
): { pod?: string; node?: string } {
  if (!cluster.actors.visitor) addVisitor(cluster)
  const { visits } = getVisitor(cluster)
  const number = visits.length
  operate(cluster, connectAsVisitor(to, address, port))
  runUntil(cluster, clusterHandlers, () => visits[number]?.answered !== undefined, 10_000)
  return visits[number]!
}

/** Like `tryVisit`, but also returns the route. @throws Error if no pod answers */
export function visitService(cluster: Simulation, to: string, address: string, port: number): VisitResult {
  const { pod, node } = tryVisit(cluster, to, address, port)
  if (!pod || !node) throw new Error(`nobody answered the visitor of ${address}:${port}`)
  const { from, summary } = cluster.trace.findLast(({ kind }) => kind === 'Forward')!
  return {
    pod: pod.split('-').at(-1)!,
    node,
    address: String(summary.to).split(':')[0]!,
    via: from.replace('kernel/', ''),
  }
}

/** Retries until one of the given nodes forwards the request to a pod on another node. */
export function visitUntilForwarded(nodes: readonly string[], ...visit: Parameters<typeof visitService>): VisitResult {
  for (;;) {
    const answer = visitService(...visit)
    if (answer.node !== answer.via && nodes.includes(answer.via)) return answer
  }
}

/** Retries until a request fails, and returns its last traced message. @throws Error if none fails */
export function visitUntilFailure(
  cluster: Simulation,
  ...visit: [to: string, address: string, port: number]
): TracedMessage {
  for (let tries = 0; tryVisit(cluster, ...visit).pod; tries++) {
    if (tries > 50) throw new Error(`every visitor of ${visit[1]} was answered`)
    pass(cluster, 100)
  }
  return cluster.trace.findLast(({ kind }) => kind === 'Forward' || kind === 'Refused')!
}

/** Returns the short names of the pods in a node's current Service rules. */
export function listBackendPods(cluster: Simulation, node: string, service = 'default/web'): string[] {
  const { chains } = getKernel(cluster, node).services[service]!
  const all = Object.entries(chains)
    .find(([name]) => name.startsWith('KUBE-SVC-'))![1]
    .filter(({ jump }) => jump.startsWith('KUBE-SEP-'))
  const addresses = all.map(({ jump }) => chains[jump]!.find(rule => rule.jump === 'DNAT')!.to!.split(':')[0])
  return listObjects<Pod>(cluster, 'pods')
    .filter(({ status }) => addresses.includes(status?.podIP))
    .map(getShortName)
}
