/** A cluster and its action history. It can advance, rewind and branch from any point. */
import type { ApiRequest, ApiResponse } from '#cluster/apiserver'
import type { Simulation } from '#cluster/simulation'
import type { ActionHistory, ClusterAction, HistoryPosition } from './action-history.ts'
import { ask, getApiClient, sendAndWait } from '#cluster/apiserver'
import { checkpoint } from '#cluster/checkpoint'
import { operate, runTo, setLoad, truncateTrace } from '#cluster/simulation'
import { faultTolerantHandlers } from './fault-tolerant-handlers.ts'
import { startMachine } from './record/join-nodes.ts'
import { getSwitchOperations } from './switches.ts'

export interface ClusterRun {
  history: ActionHistory
  cluster: Simulation
  /** Number of actions that have been applied. */
  done: number
  /** Earlier states, starting with the initial one. A seek replays from the nearest. Empty in a forward run. */
  checkpoints: { done: number; cluster: Simulation }[]
}

/** In simulated time. */
const CHECKPOINT_INTERVAL_MS = 30_000
const MAX_CHECKPOINTS = 40

/** Long enough for the first action's effect to become visible. */
const MIN_ACTION_GAP_MS = 15

const MAX_TRACE_LENGTH = 2_000

/** Matches kubectl's own request timeout. */
const REQUEST_TIMEOUT_MS = 60_000

/** Starts an empty history at the cluster's current state. */
export function createRun(beginning: string, cluster: Simulation): ClusterRun {
  return {
    history: { beginning, actions: [] },
    cluster,
    done: 0,
    checkpoints: [{ done: 0, cluster: checkpoint(cluster) }],
  }
}

/** Like `createRun`, for a run that never seeks backwards, and so saves no checkpoints. */
export function createForwardRun(beginning: string, cluster: Simulation): ClusterRun {
  return { history: { beginning, actions: [] }, cluster, done: 0, checkpoints: [] }
}

/** Returns an independent forward run, at the same point of the same history. */
export function forkRun({ history, cluster, done }: ClusterRun): ClusterRun {
  return { history, cluster: checkpoint(cluster), done, checkpoints: [] }
}

function getTimeSinceCheckpoint({ cluster, checkpoints }: ClusterRun): number {
  return cluster.now - (checkpoints.at(-1)?.cluster ?? cluster).now
}

function saveCheckpoint(run: ClusterRun): void {
  const { checkpoints, done, cluster } = run
  checkpoints.push({ done, cluster: checkpoint(cluster) })
  // Thin out old checkpoints by dropping every second one in the older half.
  if (checkpoints.length > MAX_CHECKPOINTS)
    run.checkpoints = checkpoints.filter((_, at) => at % 2 === 0 || at > MAX_CHECKPOINTS / 2)
}

/** Applies the next action after all events due by then, so that every replay has the same order. */
function applyNextAction(run: ClusterRun): void {
  const { at, does } = run.history.actions[run.done]!
  runTo(run.cluster, faultTolerantHandlers, at)
  if (getTimeSinceCheckpoint(run) > 0) saveCheckpoint(run)
  if ('method' in does) ask(run.cluster, 'kubectl', does)
  else if ('load' in does) setLoad(run.cluster, does.load)
  else if ('join' in does) startMachine(run.cluster, does.join)
  else if ('verb' in does) getSwitchOperations(run.cluster, does)?.forEach(operation => operate(run.cluster, operation))
  run.done += 1
}

/**
 * Advances to a simulated time in ms, applying actions on the way. Stops early if `shouldStop`, which is called after
 * each batch of simultaneous events, returns true.
 */
export function advanceRun(run: ClusterRun, to: number, shouldStop: () => boolean = () => false): void {
  const { cluster, history } = run
  const getNextActionTime = () => history.actions[run.done]?.at ?? Infinity
  while (cluster.now < to || getNextActionTime() <= to) {
    const next = getNextActionTime()
    const due = Math.max(cluster.now, Math.min(to, next, cluster.queue[0]?.at ?? to))
    runTo(cluster, faultTolerantHandlers, due)
    if (next <= due) applyNextAction(run)
    if (getTimeSinceCheckpoint(run) >= CHECKPOINT_INTERVAL_MS) saveCheckpoint(run)
    if (shouldStop()) break
  }
  truncateTrace(cluster.trace, MAX_TRACE_LENGTH)
}

/** Seeks backwards or forwards, from the nearest checkpoint if that is shorter. */
export function seekRun(run: ClusterRun, to: number): void {
  const nearest = run.checkpoints.findLast(({ cluster }) => cluster.now <= to) ?? run.checkpoints[0]!
  if (to < run.cluster.now || nearest.cluster.now > run.cluster.now)
    Object.assign(run, { done: nearest.done, cluster: checkpoint(nearest.cluster) })
  advanceRun(run, to)
}

/** Replaces the history and drops later checkpoints, which belong to the old one. */
function switchHistory(run: ClusterRun, history: ActionHistory): void {
  run.history = history
  run.checkpoints = run.checkpoints.filter(({ cluster }) => cluster.now <= run.cluster.now)
}

/** Performs an action now and discards all later ones. */
export function performAction(run: ClusterRun, action: Omit<ClusterAction, 'at'>): void {
  // Each action gets its own time, later than the initial state, so that the user can rewind to any of them.
  const before = run.history.actions[run.done - 1]?.at ?? (run.checkpoints[0] ?? run).cluster.now
  switchHistory(run, { ...run.history, actions: run.history.actions.slice(0, run.done) })
  advanceRun(run, before + MIN_ACTION_GAP_MS)
  const { history, done, cluster } = run
  run.history = { ...history, actions: [...history.actions.slice(0, done), { at: cluster.now, ...action }] }
  applyNextAction(run)
}

/** Access reviews and dry runs are sent like writes, but store nothing. */
export function isWrite({ method, path }: ApiRequest): boolean {
  return method !== 'GET' && !/^\/apis\/authorization\.k8s\.io\/|[?&]dryRun=All/.test(path)
}

/**
 * Sends a request as kubectl and runs until the response arrives. It is tried on a copy first, so reads and rejected
 * writes change neither the cluster nor its history.
 * @returns undefined if the API server doesn't respond
 */
export function sendRunRequest(run: ClusterRun, request: ApiRequest, name?: string): ApiResponse | undefined {
  const response = sendAndWait(checkpoint(run.cluster), faultTolerantHandlers, 'kubectl', request, REQUEST_TIMEOUT_MS)
  if (!isWrite(request) || !response || response.status >= 300) return response
  const known = new Set(getApiClient(run.cluster, 'kubectl').exchanges.map(({ id }) => id))
  const findExchange = () => getApiClient(run.cluster, 'kubectl').exchanges.find(({ id }) => !known.has(id))
  performAction(run, { ...(name && { name }), does: request })
  advanceRun(run, run.cluster.now + REQUEST_TIMEOUT_MS, () => findExchange()?.response !== undefined)
  return findExchange()?.response
}

/** Moves to another window's history and time. */
export function syncRun(run: ClusterRun, { history, now }: HistoryPosition): void {
  const { actions } = run.history
  const firstDifference = [...(history.actions.length > actions.length ? history.actions : actions)].findIndex(
    (_, at) => JSON.stringify(actions[at]) !== JSON.stringify(history.actions[at]),
  )
  if (firstDifference >= 0) {
    const until = Math.min(...[actions, history.actions].map(each => each[firstDifference]?.at ?? Infinity)) - 1
    if (until < run.cluster.now) seekRun(run, until)
    switchHistory(run, history)
  }
  seekRun(run, now)
}
