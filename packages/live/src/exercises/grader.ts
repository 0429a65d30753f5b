/** Grades an exercise by its outcome: the conditions hold now, and the controllers won't undo them. */
import type { Simulation } from '#cluster/simulation'
import type { Exercise, Grade } from './types.ts'
import { checkpoint } from '#cluster/checkpoint'
import { runTo } from '#cluster/simulation'
import { faultTolerantHandlers } from '../fault-tolerant-handlers.ts'
import { getSwitches } from '../switches.ts'
import { isSolved, parseCondition } from './conditions.ts'

export type Goal = Pick<Exercise, 'solved' | 'stableSeconds'>

/** How long the conditions must hold, so that a transient state doesn't count. */
const MIN_SOLVED_MS = 1_000
const LOOKAHEAD_STEP_MS = 2_000
/** Simulating ahead is expensive, so its result is reused for this long. */
const RECHECK_INTERVAL_MS = 5_000

function isControlPlaneRunning(cluster: Simulation): boolean {
  return getSwitches(cluster).every(({ isNode, state }) => isNode || state === 'on')
}

/** Runs a copy of the cluster ahead to check that the conditions go on holding. True without `stableSeconds`. */
export function isStable(cluster: Simulation, { solved, stableSeconds }: Goal): boolean {
  if (!stableSeconds) return true
  if (!isControlPlaneRunning(cluster)) return false
  const copy = checkpoint(cluster)
  const end = cluster.now + stableSeconds * 1_000
  for (let time = cluster.now; time < end; time += LOOKAHEAD_STEP_MS) {
    runTo(copy, faultTolerantHandlers, Math.min(end, time + LOOKAHEAD_STEP_MS))
    if (!isSolved(copy, solved)) return false
  }
  return true
}

/**
 * Returns a function to call whenever the cluster changes or time passes.
 * @throws if a condition is invalid
 */
export function createGrader(goal: Goal): (cluster: Simulation) => Grade {
  const conditions = goal.solved.map(parseCondition)
  let metSince = Infinity
  let lookahead: { at: number; isStable: boolean } | undefined
  return cluster => {
    const checks = conditions.map(holds => holds(cluster))
    const isMet = checks.every(Boolean)
    const isStopped = isMet && Boolean(goal.stableSeconds) && !isControlPlaneRunning(cluster)
    metSince = isMet && !isStopped ? Math.min(metSince, cluster.now) : Infinity
    if (cluster.now - metSince < MIN_SOLVED_MS) {
      lookahead = undefined
      return { checks, isSolved: false, ...(isStopped && { obstacle: 'control-plane-stopped' }) }
    }
    if (!lookahead || (!lookahead.isStable && Math.abs(cluster.now - lookahead.at) >= RECHECK_INTERVAL_MS))
      lookahead = { at: cluster.now, isStable: isStable(cluster, goal) }
    return lookahead.isStable ? { checks, isSolved: true } : { checks, isSolved: false, obstacle: 'unstable' }
  }
}
