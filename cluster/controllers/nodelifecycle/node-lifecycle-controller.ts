/**
 * Watches over the nodes: what a kubelet says, and that it says nothing, becomes taints.
 *
 * Models pkg/controller/nodelifecycle/node_lifecycle_controller.go
 */
import type { Node, Pod } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import type { Health } from './health.ts'
import type { Zones } from './zones.ts'
import { again, event, get, list, now, recall, remember, RequestError } from '../controller.ts'
import { examine } from './health.ts'
import { markPodsNotReady } from './pods-not-ready.ts'
import { hasTaint, notReady, readyStatus, schedulingTaints, swapTaints, trySwapTaints, unreachable } from './taints.ts'
import { allow, assessZones, zoneOf } from './zones.ts'

/** What is remembered of a node: `pods` says that its pods are still to be marked. */
interface Known extends Health { uid: string, pods?: boolean }
type KnownNodes = Readonly<Record<string, Known>>

/** ms between two looks at the nodes that wait for their NoExecute taint. */
const taintingPeriod = 100
/** Lost nodes without their NoExecute taint, in the order in which they were lost. */
const waiting = 'nodes to taint'

/** Events about nodes name them, as nodes lie in no namespace, by hand. */
function* nodeEvent(name: string, uid: string, reason: string, message: string): Sync {
  yield* event({ apiVersion: 'v1', kind: 'Node', metadata: { name, uid } }, 'Normal', reason, message)
}

/** Changes who waits for a taint. */
function* wait(change: (names: readonly string[]) => readonly string[]): Sync {
  yield* remember(waiting, change((yield* recall<string[]>(waiting)) ?? []))
}

function* markReachable(node: Node): Sync {
  yield* wait(names => names.filter(name => name !== node.metadata.name))
  if (hasTaint(node, notReady) || hasTaint(node, unreachable))
    yield* trySwapTaints(node, [], [notReady, unreachable])
}

/**
 * A node that isn't ready gets its taint in its turn;
 * one that is tainted for another reason gets the right taint at once.
 */
function* driveOff(node: Node): Sync {
  const [right, wrong] = readyStatus(node) === 'Unknown' ? [unreachable, notReady] : [notReady, unreachable]
  if (hasTaint(node, wrong))
    yield* trySwapTaints(node, [right], [wrong])
  else if (!hasTaint(node, right))
    yield* wait(names => [...new Set([...names, node.metadata.name!])])
}

/** Looks at one node; gives it as it is then, and what is to be remembered. */
function* watchOver(before: Node, known: Known | undefined): Sync<{ node: Node, known: Known }> {
  const { name, uid } = before.metadata
  const { node, health } = yield* examine(before, known)
  const ready = readyStatus(node)
  if (ready === 'True')
    yield* markReachable(node)
  else if (ready)
    yield* driveOff(node)
  const isLost = ready !== undefined && ready !== 'True'
  const isNew = isLost && readyStatus(before) === 'True'
  if (isNew)
    yield* nodeEvent(name!, uid!, 'NodeNotReady', `Node ${name} status is now: NodeNotReady`)
  const failed = isLost && (isNew || known?.pods) && !(yield* markPodsNotReady(yield* list<Pod>('pods', 'node', name)))
  return { node, known: { ...health, uid: uid!, ...(failed && { pods: true }) } }
}

function* monitor(): Sync {
  const nodes = yield* list<Node>('nodes')
  const before = (yield* recall<KnownNodes>('nodes')) ?? {}
  const after: Record<string, Known> = {}
  const seen: Node[] = []
  for (const node of nodes) {
    const { name = '', uid = '' } = node.metadata
    if (!before[name])
      yield* nodeEvent(name, uid, 'RegisteredNode', `Node ${name} event: Registered Node ${name} in Controller`)
    try {
      const result = yield* watchOver(node, before[name])
      after[name] = result.known
      seen.push(result.node)
    }
    catch (error) {
      // The node is gone or the API server is: the next look will tell.
      if (!(error instanceof RequestError))
        throw error
      after[name] = before[name] ?? { uid, heard: yield* now() }
    }
  }
  for (const [name, { uid }] of Object.entries(before).filter(([name]) => !after[name]))
    yield* nodeEvent(name, uid, 'RemovingNode', `Node ${name} event: Removing Node ${name} from Controller`)
  const time = yield* now()
  const { zones, turned } = assessZones((yield* recall<Zones>('zones')) ?? {}, seen, time)
  yield* remember('zones', zones)
  // When the last node is lost, it is more likely this program that hears nobody: all get another chance.
  if (turned === 'all lost') {
    for (const node of seen)
      yield* markReachable(node)
  }
  if (turned === 'some back')
    Object.values(after).forEach(known => Object.assign(known, { heard: time }))
  yield* remember('nodes', after)
  if ((yield* recall<string[]>(waiting))?.length)
    yield* again('taint', taintingPeriod)
}

/** Gives the nodes that wait their NoExecute taint, as fast as their zone allows. */
function* taint(): Sync {
  const names = (yield* recall<string[]>(waiting)) ?? []
  let next = Infinity
  for (const name of names) {
    const node = yield* get<Node>('nodes', name)
    const ready = node && readyStatus(node)
    const zones = (yield* recall<Zones>('zones')) ?? {}
    const zone = node && zones[zoneOf(node)]
    let isDone = !ready || ready === 'True'
    if (!isDone && zone) {
      const allowed = allow(zone, yield* now())
      yield* remember('zones', { ...zones, [zoneOf(node!)]: allowed.zone })
      if (allowed.wait) {
        next = Math.min(next, allowed.wait)
      }
      else {
        isDone = yield* trySwapTaints(
          node!,
          [ready === 'Unknown' ? unreachable : notReady],
          [ready === 'Unknown' ? notReady : unreachable],
        )
      }
    }
    if (isDone)
      yield* wait(names => names.filter(each => each !== name))
  }
  if (next < Infinity)
    yield* again('taint', next)
}

/** A node's conditions become taints that keep new pods away, at once. */
function* nodeChanged(name: string): Sync {
  const node = yield* get<Node>('nodes', name)
  if (!node)
    return
  const { wanted, unwanted } = schedulingTaints(node)
  if (wanted.length || unwanted.length)
    yield* swapTaints(node, wanted, unwanted)
}

/** A pod that comes to a lost node isn't ready either. */
function* podCame(key: string): Sync {
  const pod = yield* get<Pod>('pods', key)
  const node = pod && (yield* get<Node>('nodes', pod.spec.nodeName ?? ''))
  const ready = node && readyStatus(node)
  if (ready && ready !== 'True' && !(yield* markPodsNotReady([pod])))
    throw new RequestError({ message: `pod ${key} could not be marked` })
}

export const nodeLifecycleController: Controller = {
  name: 'node-controller',
  watches: ['nodes', 'pods', 'leases'],
  keysOf({ resource, key, before, object }) {
    if (resource === 'nodes')
      return object ? [`node ${key}`] : []
    const nodeOf = (each: typeof object) => (each as Pod | undefined)?.spec.nodeName
    return resource === 'pods' && object && nodeOf(object) && nodeOf(object) !== nodeOf(before) ? [`pod ${key}`] : []
  },
  every: { monitor: settings => (settings['node-monitor-period'] as number | undefined) ?? 5000 },
  sync(key) {
    const [what, name] = key.split(' ')
    if (what === 'monitor')
      return monitor()
    if (what === 'taint')
      return taint()
    return what === 'node' ? nodeChanged(name!) : podCame(name!)
  },
}
