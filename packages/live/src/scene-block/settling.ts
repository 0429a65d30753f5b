/** Decides when the effects of a command are over. */
import type { Pod } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { ClusterState } from './cluster-state.ts'
import type { Change } from './diff-states.ts'
import { checkpoint } from '#cluster/checkpoint'
import { list, pass } from '#cluster/simulation'
import { countReadyPods } from './cluster-state.ts'
import { diffStates } from './diff-states.ts'
import { getStateVersion, readClusterState } from './read-cluster-state.ts'

/** Times are in simulated ms. */
interface Settling {
  /** The latest state. */
  state: ClusterState
  commandEnd: number
  lastChange: number
  /** How long nothing must change. */
  quiet: number
}

/** The cluster has settled after this long without a change. The longer time outlasts the default toleration. */
const QUIET_MS = { healthy: 15_000, uncertain: 330_000 }
const MAX_WAIT_MS = 600_000
/** Lets controllers finish their status updates. */
export const SETTLE_MS = 3_000
/** A container can start or stop answering without any change in the API server. */
export const POLL_MS = 1_000
/** A crash loop never ends, so later restarts don't count as changes. */
const MAX_RESTARTS = 2

export const MAX_SETTLING_MS = MAX_WAIT_MS + QUIET_MS.uncertain
export const STILL_CHANGING = 'the cluster is still changing after 10 minutes. Add "sleep SECONDS" after the command'

/** Whether a timer may still change something, such as a toleration, a probe, a back-off or a script. */
function mayChangeLater(cluster: Simulation, state: ClusterState): boolean {
  const { switches, nodes, pods, workloads } = state
  return (
    Object.values(switches).some(power => power !== 'on') ||
    Object.values(nodes).some(({ isReady, taints }) => !isReady || taints.length > 0) ||
    Object.values(pods).some(({ status }) => status !== 'ready') ||
    Object.entries(workloads).some(
      ([id, { kind, desired }]) => kind.endsWith('Job') || countReadyPods(state, id) < desired,
    ) ||
    list(cluster, 'horizontalpodautoscalers').length > 0 ||
    list(cluster, 'deployments').some(deployment => JSON.stringify(deployment).includes('"minReadySeconds"')) ||
    list<Pod>(cluster, 'pods').some(({ spec }) =>
      /"(?:command|args|\w+Probe|activeDeadlineSeconds)":/.test(JSON.stringify(spec)),
    )
  )
}

export function startSettling(state: ClusterState, commandEnd: number): Settling {
  return { state, commandEnd, lastChange: commandEnd, quiet: QUIET_MS.uncertain }
}

/** Moves on to the cluster's next state, and returns what has changed. */
export function trackState(
  settling: Settling,
  cluster: Simulation,
  state: ClusterState,
): (Change & { isRepeat: boolean })[] {
  const changes = diffStates(settling.state, state).map(change => ({
    ...change,
    isRepeat: (state.pods[change.id]?.restarts ?? 0) > MAX_RESTARTS && change.type !== 'pod-terminating',
  }))

  settling.state = state
  if (changes.some(({ isRepeat }) => !isRepeat)) settling.lastChange = Math.max(settling.lastChange, state.time)
  if (state.time - settling.lastChange < QUIET_MS.healthy)
    settling.quiet = mayChangeLater(cluster, state) ? QUIET_MS.uncertain : QUIET_MS.healthy

  return changes
}

export const isEndless = ({ lastChange, commandEnd }: Settling): boolean => lastChange > commandEnd + MAX_WAIT_MS

export function isWaitOver(settling: Settling, now: number): boolean {
  return now > settling.lastChange + settling.quiet || isEndless(settling)
}

/** Looks ahead on a copy of the cluster. Returns undefined if it keeps changing. */
export function findSettledTime(original: Simulation): number | undefined {
  const cluster = checkpoint(original)
  const settling = startSettling(readClusterState(cluster), cluster.now)
  let version: number | undefined

  while (!isWaitOver(settling, cluster.now)) {
    pass(cluster, POLL_MS)
    if (getStateVersion(cluster) !== version) trackState(settling, cluster, readClusterState(cluster))
    version = getStateVersion(cluster)
  }

  return isEndless(settling) ? undefined : settling.lastChange + SETTLE_MS
}
