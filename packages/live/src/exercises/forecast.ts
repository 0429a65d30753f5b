/** Predicts whether an exercise will be solved if the learner only waits. */
import type { Simulation } from '#cluster/simulation'
import type { Goal } from './grader.ts'
import { checkpoint } from '#cluster/checkpoint'
import { runTo } from '#cluster/simulation'
import { faultTolerantHandlers } from '../fault-tolerant-handlers.ts'
import { isSolved } from './conditions.ts'
import { isStable } from './grader.ts'

/** In simulated time. It outlasts an eviction from a lost node. */
const HORIZON_MS = 600_000
const STEP_MS = 10_000
/** The forecast advances in parts, so that it doesn't delay the learner's commands. */
const STEPS_PER_CALL = 6

interface Forecast {
  actionTime: number
  cluster: Simulation
  willBeSolved: boolean
}

/**
 * Returns a function to call whenever the cluster changes or time passes, with the time of the learner's last action.
 * The simulator is deterministic, so a forecast holds until the next action.
 */
export function createForecaster(goal: Goal): (cluster: Simulation, actionTime: number) => boolean {
  let forecast: Forecast | undefined

  return (cluster, actionTime) => {
    if (forecast?.actionTime !== actionTime)
      forecast = { actionTime, cluster: checkpoint(cluster), willBeSolved: false }

    const future = forecast.cluster
    const end = Math.min(future.now + STEPS_PER_CALL * STEP_MS, actionTime + HORIZON_MS)
    while (!forecast.willBeSolved && future.now < end) {
      runTo(future, faultTolerantHandlers, future.now + STEP_MS)
      forecast.willBeSolved = isSolved(future, goal.solved) && isStable(future, goal)
    }

    return forecast.willBeSolved
  }
}
