/** Runs a command, then replays it to record every state that the cluster goes through. */
import type { TracedMessage } from '#cluster/simulation'
import type { SceneCommand } from '#compiler'
import type { ClusterRun } from '../cluster-run.ts'
import type { ShortNames } from '../short-names.ts'
import type { ClusterState } from './cluster-state.ts'
import type { Change } from './diff-states.ts'
import { SceneBlockError } from '#compiler'
import { advanceRun, saveCheckpointAfter, seekRun } from '../cluster-run.ts'
import { COMMAND_GAP_MS, runCommand } from '../exercises/headless.ts'
import { getErrorRate } from './cluster-state.ts'
import { getStateVersion, readClusterState, WORKLOAD_RESOURCES } from './read-cluster-state.ts'
import {
  isEndless,
  isWaitOver,
  MAX_SETTLING_MS,
  POLL_MS,
  SETTLE_MS,
  startSettling,
  STILL_CHANGING,
  trackState,
} from './settling.ts'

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

/** Stops a runaway script early. The picture's own limit is lower. */
const MAX_PODS = 100

function toWrite({ kind, to, summary, sent }: TracedMessage): ApiWrite[] {
  const [verb, resource, name] = [String(summary.verb), String(summary.resource), String(summary.name)]
  const isWrite = kind === 'Response' && Number(summary.status) < 300 && /^(?:create|update|patch|delete)$/.test(verb)
  return isWrite ? [{ time: sent, by: String(summary.by ?? to.replace(/\/.*/, '')), verb, resource, name }] : []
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
  const settling = startSettling(states[0], lastStep)
  let seen = { trace: cluster.trace.at(-1)?.id ?? 0, version: getStateVersion(cluster), done: run.done }

  function recordState(): void {
    const state = readClusterState(cluster, service)
    if (Object.keys(state.pods).length > MAX_PODS)
      throw new SceneBlockError(line, `this creates more than ${MAX_PODS} pods. Use fewer replicas`)

    // Several batches of events can share a time. Only the last state can be replayed.
    if (state.time === settling.state.time && states.length > 1) states.pop()
    states.push(state)
    facts.push(...trackState(settling, cluster, state).map(change => ({ ...change, time: state.time })))
  }

  advanceRun(run, fixedEnd ?? lastStep + MAX_SETTLING_MS, () => {
    const now = { trace: cluster.trace.at(-1)?.id ?? 0, version: getStateVersion(cluster), done: run.done }
    const fresh = now.trace > seen.trace ? cluster.trace.slice(seen.trace - now.trace).flatMap(toWrite) : []
    writes.push(...fresh)
    const hasChanged =
      now.version !== seen.version || now.done !== seen.done || fresh.some(({ by }) => by === 'kubectl')
    const isPolling =
      service !== undefined && (getErrorRate(settling.state) > 0 || cluster.now < settling.lastChange + SETTLE_MS)
    const interval = cluster.now < lastStep + POLL_MS ? POLL_MS / 4 : POLL_MS
    if (hasChanged || (isPolling && cluster.now > settling.state.time + interval)) recordState()
    seen = now
    // The run returns to just after the last change.
    saveCheckpointAfter(run, settling.lastChange + SETTLE_MS / 2)
    return fixedEnd === undefined && isWaitOver(settling, cluster.now)
  })
  if (fixedEnd === undefined && isEndless(settling)) throw new SceneBlockError(line, STILL_CHANGING)

  // Looking ahead costs no scene time.
  const end = fixedEnd ?? settling.lastChange + SETTLE_MS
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
