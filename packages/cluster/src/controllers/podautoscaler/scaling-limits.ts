/**
 * Turns a recommended replica count into the next one: first the stabilization windows, then the rates and the bounds.
 *
 * Models normalizeDesiredReplicas and normalizeDesiredReplicasWithBehaviors of pkg/controller/podautoscaler/horizontal.go
 */
import type { HorizontalPodAutoscaler, ScalingPolicy } from '../../objects.ts'
import { completeBehavior } from '../../apiserver/registry/autoscalers.ts'

/** `--horizontal-pod-autoscaler-downscale-stabilization` */
const DOWNSCALE_WINDOW_SECONDS = 300

/** `at` is Unix time in ms. */
interface TimedCount {
  at: number
  replicas: number
}

/** What the controller remembers about an autoscaler. */
export interface ScalingHistory {
  recommendations: readonly TimedCount[]
  /** Replicas that were added, or removed if negative. */
  changes: readonly TimedCount[]
}

export interface ScalingState {
  spec: HorizontalPodAutoscaler['spec']
  history: ScalingHistory
  currentReplicas: number
  now: number
}

const listRecent = (counts: readonly TimedCount[], seconds: number, now: number) =>
  counts.filter(({ at }) => at > now - seconds * 1000)

function getWindows({ behavior }: ScalingState['spec']): { up: number; down: number } {
  return {
    up: behavior?.scaleUp?.stabilizationWindowSeconds ?? 0,
    down: behavior?.scaleDown?.stabilizationWindowSeconds ?? DOWNSCALE_WINDOW_SECONDS,
  }
}

/** Drops what no window or policy looks at any more. */
export function pruneHistory({ spec, history, now }: ScalingState): ScalingHistory {
  const { up, down } = getWindows(spec)
  const policies = Object.values(completeBehavior(spec.behavior ?? {})).flatMap(rules => rules.policies)
  return {
    recommendations: listRecent(history.recommendations, Math.max(up, down), now),
    changes: listRecent(history.changes, Math.max(...policies.map(({ periodSeconds }) => periodSeconds)), now),
  }
}

export function stabilizeReplicas({ spec, history, currentReplicas, now }: ScalingState, recommended: number): number {
  const { up, down } = getWindows(spec)
  const listCounts = (seconds: number) => listRecent(history.recommendations, seconds, now).map(each => each.replicas)

  // Without `behavior`, an earlier recommendation can even add replicas.
  const highest = Math.max(recommended, ...listCounts(down))
  if (!spec.behavior) return highest

  const lowest = Math.min(recommended, ...listCounts(up))
  return Math.min(Math.max(currentReplicas, lowest), highest)
}

/** Returns the furthest replica count that the rates allow in a direction: 1 for up, -1 for down. */
function getRateLimit({ spec, history, currentReplicas, now }: ScalingState, direction: 1 | -1): number {
  if (!spec.behavior) return direction > 0 ? Math.max(2 * currentReplicas, 4) : 0

  const { selectPolicy, policies } = completeBehavior(spec.behavior)[direction > 0 ? 'scaleUp' : 'scaleDown']
  if (selectPolicy === 'Disabled') return currentReplicas

  function getAllowedChange({ type, value, periodSeconds }: ScalingPolicy): number {
    const changes = listRecent(history.changes, periodSeconds, now)
    const atPeriodStart = changes.reduce((count, { replicas }) => count - replicas, currentReplicas)
    const round = direction > 0 ? Math.ceil : Math.trunc
    const limit =
      type === 'Pods' ? atPeriodStart + direction * value : round(atPeriodStart * (1 + (direction * value) / 100))
    return Math.max(0, direction * (limit - currentReplicas))
  }

  const select = selectPolicy === 'Min' ? Math.min : Math.max
  return currentReplicas + direction * select(...policies.map(getAllowedChange))
}

/** The reasons and messages of the condition ScalingLimited. */
export const LIMIT_MESSAGES = {
  DesiredWithinRange: 'the desired count is within the acceptable range',
  ScaleUpLimit: 'the desired replica count is increasing faster than the maximum scale rate',
  ScaleDownLimit: 'the desired replica count is decreasing faster than the maximum scale rate',
  TooManyReplicas: 'the desired replica count is more than the maximum replica count',
  TooFewReplicas: 'the desired replica count is less than the minimum replica count',
}

interface LimitedReplicas {
  replicas: number
  reason: keyof typeof LIMIT_MESSAGES
}

export function limitReplicas(state: ScalingState, desired: number): LimitedReplicas {
  const { minReplicas = 1, maxReplicas } = state.spec

  const upLimit = getRateLimit(state, 1)
  if (desired > upLimit && upLimit < maxReplicas) return { replicas: upLimit, reason: 'ScaleUpLimit' }
  if (desired > maxReplicas) return { replicas: maxReplicas, reason: 'TooManyReplicas' }

  const downLimit = getRateLimit(state, -1)
  if (desired < downLimit && downLimit > minReplicas) return { replicas: downLimit, reason: 'ScaleDownLimit' }
  if (desired < minReplicas) return { replicas: minReplicas, reason: 'TooFewReplicas' }

  return { replicas: desired, reason: 'DesiredWithinRange' }
}
