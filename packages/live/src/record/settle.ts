/** Decides when the effects of a command are over. */
import type { Pod } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { ClusterState } from './cluster-state.ts'
import type { Change } from './diff-states.ts'
import { getApiServer } from '#cluster/apiserver'
import { list } from '#cluster/simulation'
import { countReadyPods } from './cluster-state.ts'
import { diffStates } from './diff-states.ts'

/** Times are in simulated ms. */
export interface Settling {
  /** The latest state. */
  state: ClusterState
  /** The latest revision of an object that counts as a change by itself. */
  revision: number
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
/** A crash loop never ends, so later restarts don't count as changes. */
const MAX_RESTARTS = 2
/** Heartbeats and probes keep writing these, so only their changes in the state count. */
const RESTLESS_RESOURCES = new Set(['leases', 'events', 'nodes', 'pods', 'endpoints', 'endpointslices'])

export const MAX_SETTLING_MS = MAX_WAIT_MS + QUIET_MS.uncertain

/** Whether a timer may still change something, such as a toleration, a probe, a back-off or a script. */
function mayChangeLater(cluster: Simulation, state: ClusterState): boolean {
  const { switches, nodes, pods, workloads } = state
  return (
    Object.values(switches).some(power => power !== 'on') ||
    Object.values(nodes).some(({ isReady, taints }) => !isReady || taints.some(taint => taint.endsWith('NoExecute'))) ||
    Object.values(pods).some(({ status, node = '' }) => status !== 'ready' || !nodes[node]) ||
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

function getQuietTime(cluster: Simulation, state: ClusterState): number {
  return mayChangeLater(cluster, state) ? QUIET_MS.uncertain : QUIET_MS.healthy
}

function getLatestRevision(cluster: Simulation): number {
  return Object.values(getApiServer(cluster).server.caches)
    .filter(({ resource }) => !RESTLESS_RESOURCES.has(resource))
    .reduce((latest, { events }) => Math.max(latest, events.at(-1)?.revision ?? 0), 0)
}

export function startSettling(cluster: Simulation, state: ClusterState, commandEnd: number): Settling {
  const revision = getLatestRevision(cluster)
  return { state, revision, commandEnd, lastChange: commandEnd, quiet: getQuietTime(cluster, state) }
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
  if (state.time - settling.lastChange < QUIET_MS.healthy) settling.quiet = getQuietTime(cluster, state)

  return changes
}

/** Counts a write that the state doesn't show, such as a namespace's deletion or a claim's binding. */
export function trackRevisions(settling: Settling, cluster: Simulation): void {
  const revision = getLatestRevision(cluster)
  if (revision <= settling.revision) return
  settling.revision = revision

  // Each restart rewrites the status of the pod's owners.
  const hasCrashLoop = Object.values(settling.state.pods).some(({ restarts }) => restarts > MAX_RESTARTS)
  if (!hasCrashLoop) settling.lastChange = Math.max(settling.lastChange, cluster.now)
}

export const isEndless = ({ lastChange, commandEnd }: Settling): boolean => lastChange > commandEnd + MAX_WAIT_MS

export const hasPaused = ({ lastChange }: Settling, now: number): boolean => now > lastChange + QUIET_MS.healthy

export function isWaitOver(settling: Settling, now: number): boolean {
  return now > settling.lastChange + settling.quiet || isEndless(settling)
}
