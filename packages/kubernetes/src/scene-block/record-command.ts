/** Runs a command, then replays it to record every state that the cluster goes through. */
import type { Pod } from '#cluster/objects'
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { SceneCommand } from '#compiler'
import type { ClusterRun } from '../live/cluster-run.ts'
import type { ShortNames } from '../live/short-names.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Change } from './diff-states.ts'
import { list } from '#cluster/simulation'
import { SceneBlockError } from '#compiler'
import { COMMAND_GAP_MS, runCommand } from '../exercises/headless.ts'
import { advanceRun, saveCheckpointAfter, seekRun } from '../live/cluster-run.ts'
import { countReadyPods, getErrorRate } from './cluster-state.ts'
import { diffStates } from './diff-states.ts'
import { getStateVersion, readClusterState, WORKLOAD_RESOURCES } from './read-cluster-state.ts'

/** A successful write to the API server. `resource` may name a subresource, as in `pods/eviction`. */
export interface ApiWrite {
  time: number
  by: string
  verb: string
  resource: string
  name: string
}

/** A change between two successive states. */
export interface Fact extends Change {
  time: number
  /** The write that caused it, if the trace has one. */
  write?: ApiWrite
  /** Part of a crash loop that has already been shown. */
  isRepeat: boolean
}

export interface CommandRecord {
  output: string
  isError: boolean
  /** Whether the command wrote to the API server or used a switch. */
  hasActed: boolean
  /** From just before the command to the settled state. */
  states: [ClusterState, ...ClusterState[]]
  facts: Fact[]
  /** The command's own writes. */
  writes: ApiWrite[]
}

/** The cluster has settled after this long without a change. The longer time outlasts the default toleration. */
const QUIET_MS = { healthy: 15_000, uncertain: 330_000 }
const MAX_WAIT_MS = 600_000
/** Lets controllers finish their status updates. */
const SETTLE_MS = 3_000
/** A container can start or stop answering without any change in the API server. */
const POLL_MS = 1_000
/** A crash loop never ends, so later restarts don't count as changes. */
const MAX_RESTARTS = 2
/** Stops a runaway script early. The picture's own limit is lower. */
const MAX_PODS = 100

function toWrite({ kind, to, summary, sent }: TracedMessage): ApiWrite[] {
  const [verb, resource, name] = [String(summary.verb), String(summary.resource), String(summary.name)]
  const isWrite = kind === 'Response' && Number(summary.status) < 300 && /^(?:create|update|patch|delete)$/.test(verb)
  return isWrite ? [{ time: sent, by: String(summary.by ?? to.replace(/\/.*/, '')), verb, resource, name }] : []
}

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

/** The writes that can cause each type of change, as `VERB SUBRESOURCE`. */
const CAUSES: readonly [change: RegExp, write: RegExp][] = [
  [/-created$/, /^(?:create|patch)$/],
  [/^pod-bound$/, /^create binding$/],
  [/-(?:terminating|deleted)$/, /^(?:delete|create eviction)$/],
  [/-(?:scaled|template|paused|released|(?:un)?cordoned|(?:un)?tainted)$/, /^(?:update|patch)(?: scale)?$/],
  [/./, / status$/],
]

function findWrite(fact: Fact, states: readonly ClusterState[], writes: readonly ApiWrite[]): ApiWrite | undefined {
  const { type, id, time } = fact
  const state = states.find(({ pods, workloads }) => pods[id] ?? workloads[id])
  const workload = state?.workloads[id]
  const resource = type.startsWith('node-') ? 'nodes' : workload ? WORKLOAD_RESOURCES[workload.kind] : 'pods'
  const name = (workload ?? state?.pods[id])?.name ?? id
  const cause = CAUSES.find(([change]) => change.test(type))?.[1]
  const getDistance = (write: ApiWrite) => Math.abs(write.time - time)
  return writes
    .filter(write => {
      const [base, ...subresource] = write.resource.split('/')
      return base === resource && write.name === name && cause?.test([write.verb, ...subresource].join(' '))
    })
    .filter(write => getDistance(write) < 100 && !/^(?:endpoint|warning|switched)/.test(type))
    .sort((a, b) => getDistance(a) - getDistance(b))[0]
}

export interface RecordOptions {
  /** The Service that gets visitors. */
  service?: string
  shortNames: ShortNames
}

/**
 * Leaves the run at the end of the record.
 * @throws {SceneBlockError} if the cluster doesn't settle
 */
export async function recordCommand(
  run: ClusterRun,
  { text, line, seconds }: SceneCommand,
  { service, shortNames }: RecordOptions,
): Promise<CommandRecord> {
  const states: CommandRecord['states'] = [readClusterState(run.cluster, service)]
  const [start, doneBefore] = [run.cluster.now, run.done]
  // Actions must come strictly after the first state, or the rewind would include them.
  advanceRun(run, start + 1)
  const { printed, isError } = await runCommand(run, text, undefined, shortNames)
  // Replaying hundreds of calls would take longer than running them.
  const isTooLong = /^not modelled: (?:more than \d+ program calls|a script that runs this long)/m.test(printed)
  if (isTooLong) throw new SceneBlockError(line, 'the command runs too long to be simulated. Shorten its loop')
  const returned = run.cluster.now - COMMAND_GAP_MS
  const lastAction = run.history.actions.slice(doneBefore).findLast(({ does }) => !('terminal' in does))?.at
  const lastStep = Math.max(run.history.actions.at(-1)?.at ?? 0, lastAction ?? returned)
  // A read shows the cluster as it is, even in the middle of a rollout.
  const fixedEnd = seconds === undefined ? (lastAction ? undefined : lastStep) : lastStep + seconds * 1_000

  seekRun(run, start)
  const { cluster } = run
  const facts: Fact[] = []
  const writes: ApiWrite[] = []
  let [previous] = states
  let seen = { trace: cluster.trace.at(-1)?.id ?? 0, version: getStateVersion(cluster), done: run.done }
  let lastChange = lastStep
  let quiet = QUIET_MS.uncertain

  function recordState(): void {
    const state = readClusterState(cluster, service)
    if (Object.keys(state.pods).length > MAX_PODS)
      throw new SceneBlockError(line, `this creates more than ${MAX_PODS} pods. Use fewer replicas`)
    for (const change of diffStates(previous, state)) {
      const isRepeat = (state.pods[change.id]?.restarts ?? 0) > MAX_RESTARTS && change.type !== 'pod-terminating'
      facts.push({ ...change, time: state.time, isRepeat })
      if (!isRepeat) lastChange = Math.max(lastChange, state.time)
    }
    if (state.time - lastChange < QUIET_MS.healthy)
      quiet = mayChangeLater(cluster, state) ? QUIET_MS.uncertain : QUIET_MS.healthy
    // Several batches of events can share a time. Only the last state can be replayed.
    if (state.time === previous.time && states.length > 1) states.pop()
    states.push((previous = state))
  }

  advanceRun(run, fixedEnd ?? lastStep + MAX_WAIT_MS + QUIET_MS.uncertain, () => {
    const now = { trace: cluster.trace.at(-1)?.id ?? 0, version: getStateVersion(cluster), done: run.done }
    const fresh = now.trace > seen.trace ? cluster.trace.slice(seen.trace - now.trace).flatMap(toWrite) : []
    writes.push(...fresh)
    const hasChanged =
      now.version !== seen.version || now.done !== seen.done || fresh.some(({ by }) => by === 'kubectl')
    const isPolling = service !== undefined && (getErrorRate(previous) > 0 || cluster.now < lastChange + SETTLE_MS)
    const interval = cluster.now < lastStep + POLL_MS ? POLL_MS / 4 : POLL_MS
    if (hasChanged || (isPolling && cluster.now > previous.time + interval)) recordState()
    seen = now
    // The run returns to just after the last change.
    saveCheckpointAfter(run, lastChange + SETTLE_MS / 2)
    return fixedEnd === undefined && (cluster.now > lastChange + quiet || lastChange > lastStep + MAX_WAIT_MS)
  })
  if (fixedEnd === undefined && lastChange > lastStep + MAX_WAIT_MS)
    throw new SceneBlockError(
      line,
      'the cluster is still changing after 10 minutes. Add "sleep SECONDS" after the command',
    )

  // Looking ahead costs no scene time.
  const end = fixedEnd ?? lastChange + SETTLE_MS
  seekRun(run, end)
  const [first, ...rest] = states
  return {
    output: printed,
    isError,
    hasActed: lastAction !== undefined,
    states: [first, ...rest.filter(({ time }) => time < end), readClusterState(run.cluster, service)],
    facts: facts.filter(({ time }) => time <= end).map(fact => ({ ...fact, write: findWrite(fact, states, writes) })),
    writes: writes.filter(({ by }) => by === 'kubectl'),
  }
}
