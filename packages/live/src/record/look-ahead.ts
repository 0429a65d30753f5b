/** Replays a command's actions on a copy of the cluster, to find its states and the time at which they end. */
import type { ClusterRun } from '../cluster-run.ts'
import type { ClusterState } from './cluster-state.ts'
import type { ApiWrite, CommandEffects, Fact } from './recording.ts'
import type { Settling } from './settle.ts'
import { getApiServer } from '#cluster/apiserver'
import { advanceRun, forkRun } from '../cluster-run.ts'
import { getErrorRate } from './cluster-state.ts'
import { findWrite, toWrite } from './find-write.ts'
import { getStateVersion, readClusterState } from './read-cluster-state.ts'
import { CommandError } from './recording.ts'
import {
  hasPaused,
  isEndless,
  isWaitOver,
  MAX_SETTLING_MS,
  SETTLE_MS,
  startSettling,
  trackRevisions,
  trackState,
} from './settle.ts'

/** Times are in simulated ms. */
export interface LookAheadOptions {
  /** When the command took its last step. */
  commandEnd: number
  /** Without it, the record ends once the cluster has settled. */
  deadline?: number
  endsAtPause?: boolean
  /** The Service that gets visitors. */
  service?: string
  maxPods: number
}

/** `states` lacks the one at `end`. */
type Future = Pick<CommandEffects, 'states' | 'facts' | 'writes'> & { end: number }

/** A container can start or stop answering without any change in the API server. */
const POLL_MS = 1_000
/** A CronJob never lets the cluster settle, and a failing Job only late. This shows two runs a minute apart. */
const JOB_MS = 120_000
const STILL_CHANGING = 'the cluster is still changing after 10 minutes. Add "sleep SECONDS" after the command'

/** @throws {CommandError} */
function checkSize({ pods }: ClusterState, maxPods: number): void {
  const count = Object.values(pods).filter(({ status }) => status !== 'terminating').length
  if (count > maxPods) throw new CommandError(`this creates more than ${maxPods} pods. Use fewer replicas`)
}

function isPollDue({ state, lastChange, commandEnd }: Settling, now: number): boolean {
  const interval = now < commandEnd + POLL_MS ? POLL_MS / 4 : POLL_MS
  return (getErrorRate(state) > 0 || now < lastChange + SETTLE_MS) && now > state.time + interval
}

/** @throws {CommandError} if the cluster doesn't settle */
function findEnd(settling: Settling, now: number, { deadline, endsAtPause }: LookAheadOptions): number {
  const settled = settling.lastChange + SETTLE_MS
  if (deadline !== undefined) return endsAtPause && hasPaused(settling, now) ? settled : deadline
  if (!isEndless(settling)) return settled

  if (!Object.values(settling.state.workloads).some(({ kind }) => kind.endsWith('Job')))
    throw new CommandError(STILL_CHANGING)
  return settling.commandEnd + JOB_MS
}

/** @throws {CommandError} if the cluster doesn't settle, or gets too many pods */
export function lookAhead(original: ClusterRun, options: LookAheadOptions): Future {
  const { commandEnd, deadline, endsAtPause, service, maxPods } = options
  const run = forkRun(original)
  const { cluster } = run
  const states: Future['states'] = [readClusterState(cluster, service)]
  const facts: Fact[] = []
  const writes: ApiWrite[] = []
  const settling = startSettling(cluster, states[0], commandEnd)

  const readProgress = () => ({
    trace: cluster.trace.at(-1)?.id ?? 0,
    version: getStateVersion(cluster),
    done: run.done,
  })
  let seen = readProgress()
  checkSize(states[0], maxPods)

  function recordState(): void {
    const state = readClusterState(cluster, service)
    checkSize(state, maxPods)

    // Several batches of events can share a time. Only the last state can be replayed.
    if (state.time === settling.state.time && states.length > 1) states.pop()
    states.push(state)
    facts.push(...trackState(settling, cluster, state).map(change => ({ ...change, time: state.time })))
  }

  function recordEvents(): void {
    // After a restart, the API server lists nothing until it has read etcd again.
    if (!getApiServer(cluster).serving) return

    const now = readProgress()
    const messages = now.trace > seen.trace ? cluster.trace.slice(seen.trace - now.trace) : []
    const fresh = messages.flatMap(toWrite)
    writes.push(...fresh)

    const hasChanged = now.version !== seen.version || now.done !== seen.done || fresh.some(isByKubectl)
    if (hasChanged || (service !== undefined && isPollDue(settling, cluster.now))) recordState()
    if (fresh.length > 0) trackRevisions(settling, cluster)
    seen = now
  }

  advanceRun(run, deadline ?? commandEnd + MAX_SETTLING_MS, () => {
    recordEvents()
    if (deadline === undefined) return isWaitOver(settling, cluster.now)
    return endsAtPause === true && hasPaused(settling, cluster.now)
  })

  const end = findEnd(settling, cluster.now, options)
  const [first, ...rest] = states
  return {
    end,
    states: [first, ...rest.filter(({ time }) => time < end)],
    facts: facts.filter(({ time }) => time <= end).map(fact => ({ ...fact, write: findWrite(fact, states, writes) })),
    writes: writes.filter(isByKubectl),
  }
}

function isByKubectl({ by }: ApiWrite): boolean {
  return by === 'kubectl'
}
