/** Advances a cluster with the wall clock, pausing at each visible change so that the audience can follow. */
import type { ApiRequest, ApiResponse } from '#cluster/apiserver'
import type { Simulation } from '#cluster/simulation'
import type { SceneFrame } from '#scenes/frames'
import type { ClusterAction, HistoryPosition } from './action-history.ts'
import type { ClusterRun } from './cluster-run.ts'
import type { SwitchCommand } from './switches.ts'
import type { RunPosition, ViewChange } from './view-change.ts'
import type { ViewState } from './view-state.ts'
import { isDeepEqual } from '#cluster/json'
import { advanceRun, createRun, isWrite, performAction, seekRun, sendRunRequest, syncRun } from './cluster-run.ts'
import { getSwitchOperations } from './switches.ts'
import { describeViewChange, getRunPosition, replayViewChange } from './view-change.ts'
import { createViewState, resetViewState, updateViewState } from './view-state.ts'

/** Speed relative to the wall clock; 0 means paused. */
export type Pace = 0 | 1 | 10

const TICK_INTERVAL_MS = 40
/** How long the cluster pauses after a visible change, so that the writer and its trigger can be read. */
const HOLD_MS_BY_PACE: Record<Pace, number> = { 0: 0, 1: 900, 10: 160 }
/** Maximum wall-clock time made up in one tick, so that the cluster doesn't race after the machine was suspended. */
const MAX_CATCH_UP_MS = 250
/** CPU time per tick. Requests are handled between ticks. */
const TIME_SLICE_MS = 30

/** A running cluster and its view state. */
export interface DriverState {
  run: ClusterRun
  viewState: ViewState
  /** What the view highlights. */
  lastChange?: ViewChange
  pace: Pace
  /** Another window runs the clock. This one mirrors it until the user acts here. */
  isLed: boolean
}

export interface ClusterDriver extends DriverState {
  /** Sends a request as kubectl. `name` labels a write on the timeline. */
  request: (apiRequest: ApiRequest, name?: string) => ApiResponse | undefined
  /** Stops, starts, disconnects or reconnects a component. Returns false if there is no such target. */
  toggle: (turn: SwitchCommand) => boolean
  /** Performs an action now, in place of all later ones. */
  perform: (action: Omit<ClusterAction, 'at'>) => void
  /** Runs the cluster for some ms of simulated time at once, even if it is paused. */
  advance: (ms: number) => void
  /** Seeks to a simulated time in ms, and pauses there until the next action. */
  goTo: (time: number) => void
  setPace: (pace: Pace) => void
  /** Lets the next action start a cluster that hasn't run yet. */
  startOnAction: () => void
  /** Starts a cluster that is paused until the next action, for a command that waits for it. */
  wake: () => void
  /** Runs at full speed to the next visible change, for at most one simulated hour. */
  skipAhead: () => void
  /** Mirrors another window and hands it the lead. */
  follow: (moment: HistoryPosition, pace: Pace, lastChange?: ViewChange) => void
  /** Stops the driver. */
  end: () => void
}

/**
 * Creates a driver for a cluster. It is paused until a pace is set.
 * @param cluster the initial state
 * @param beginning name of the initial state, used in links
 * @param frame the scene frame that was shown so far
 * @param onChange called when something visible has changed (`hasChanged`) or time has passed
 */
export function createDriver(
  cluster: Simulation,
  beginning: string,
  frame: SceneFrame | undefined,
  onChange: (state: DriverState, hasChanged: boolean) => void,
): ClusterDriver {
  const state: DriverState = {
    run: createRun(beginning, cluster),
    viewState: createViewState(cluster, frame),
    pace: 0,
    isLed: false,
  }
  const { run, viewState } = state
  let lastTickAt = performance.now()
  let holdUntil = 0
  let lastNotifiedAt = cluster.now
  /** Restored on the next action, so that the user sees its effects. */
  let paceAfterAction: Pace = 0
  /** Simulated time in ms up to which the cluster runs at full speed. */
  let skipTarget = 0
  let viewedAt: RunPosition = getRunPosition(run)

  /** Returns whether anything visible has changed. */
  function updateView(): boolean {
    const before = viewedAt
    viewedAt = getRunPosition(run)

    const hasChanged = updateViewState(run.cluster, viewState)
    if (hasChanged) state.lastChange = describeViewChange(viewState, before, viewedAt)
    return hasChanged
  }
  function resetView(): void {
    viewedAt = getRunPosition(run)
    resetViewState(run.cluster, viewState)
    state.lastChange = describeViewChange(viewState, viewedAt, viewedAt)
  }
  function notify(hasChanged: boolean): void {
    holdUntil = hasChanged ? performance.now() + HOLD_MS_BY_PACE[state.pace] : holdUntil
    lastNotifiedAt = run.cluster.now
    onChange(state, hasChanged)
  }
  function takeLead(): void {
    state.isLed = false
    skipTarget = 0
  }
  function resume(): void {
    state.pace ||= paceAfterAction
    paceAfterAction = 0
  }
  function perform(action: Omit<ClusterAction, 'at'>): void {
    takeLead()
    resume()
    performAction(run, action)
    notify(updateView())
  }
  function setPace(pace: Pace): void {
    takeLead()
    if (pace !== state.pace) paceAfterAction = 0
    state.pace = pace
    notify(false)
    // Hold the current picture briefly before it changes.
    holdUntil = performance.now() + HOLD_MS_BY_PACE[pace]
  }
  function follow(moment: HistoryPosition, pace: Pace, change?: ViewChange): void {
    Object.assign(state, { pace, isLed: true })
    if (pace > 0) paceAfterAction = 0

    const isNewChange = change !== undefined && !isDeepEqual(change, state.lastChange)
    if (isNewChange) {
      replayViewChange(run, viewState, moment.history, change)
      state.lastChange = change
      viewedAt = change.after
    }

    const isRewind = moment.now < run.cluster.now
    syncRun(run, moment)
    if (isRewind) resetView()
    notify(isRewind || updateView() || isNewChange)
  }
  const timer = setInterval(() => {
    const now = performance.now()
    const elapsed = Math.min(now - lastTickAt, MAX_CATCH_UP_MS) * state.pace
    lastTickAt = now
    const isSkipping = run.cluster.now < skipTarget
    if (state.isLed || (!isSkipping && (!elapsed || now < holdUntil))) return
    let hasChanged = false
    advanceRun(
      run,
      isSkipping ? skipTarget : run.cluster.now + elapsed,
      () => (hasChanged = updateView()) || performance.now() > now + TIME_SLICE_MS,
    )
    if (hasChanged) skipTarget = 0
    if (hasChanged || run.cluster.now - lastNotifiedAt >= 1_000) notify(hasChanged)
  }, TICK_INTERVAL_MS)
  return Object.assign(state, {
    request(apiRequest: ApiRequest, name?: string) {
      const response = sendRunRequest(run, apiRequest, name)
      if (isWrite(apiRequest)) {
        takeLead()
        if (response && response.status < 300) resume()
        notify(updateView())
      }
      return response
    },
    toggle(turn: SwitchCommand) {
      if (!getSwitchOperations(run.cluster, turn)) return false
      perform({ name: `${turn.verb} ${turn.id}`, does: turn })
      return true
    },
    perform,
    advance(ms: number) {
      advanceRun(run, run.cluster.now + ms)
      notify(updateView())
    },
    goTo(time: number) {
      takeLead()
      paceAfterAction ||= state.pace
      state.pace = 0
      seekRun(run, time)
      resetView()
      notify(true)
    },
    setPace,
    startOnAction() {
      paceAfterAction = 1
    },
    wake() {
      if (paceAfterAction > 0) setPace(paceAfterAction)
    },
    skipAhead() {
      takeLead()
      resume()
      state.pace ||= 1
      skipTarget = run.cluster.now + 3_600_000
    },
    follow,
    end: () => clearInterval(timer),
  } satisfies Omit<ClusterDriver, keyof DriverState>)
}
