/**
 * The values are those of Kubernetes' own tests (Apache-2.0), in pkg/controller/podautoscaler/replica_calculator_test.go
 * and horizontal_test.go.
 */
import type { ScalingState } from '../../src/controllers/podautoscaler/scaling-limits.ts'
import type { Pod, ScalingBehavior } from '../../src/objects.ts'
import { describe, expect, it } from 'vitest'
import { calculateReplicas } from '../../src/controllers/podautoscaler/replica-calculator.ts'
import { limitReplicas, stabilizeReplicas } from '../../src/controllers/podautoscaler/scaling-limits.ts'

const NOW = Date.parse('2026-01-01T01:00:00Z')
const STARTED = '2026-01-01T00:00:00Z'

/** R is ready, U unready, P pending, F failed and D being deleted. */
function buildPod(state: string, index: number): Pod {
  const ready = { type: 'Ready', status: state === 'R' ? 'True' : 'False', lastTransitionTime: STARTED } as const
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: `pod-${index}`, deletionTimestamp: state === 'D' ? STARTED : undefined },
    spec: { containers: [{ name: 'app', image: 'app', resources: { requests: { cpu: '1' } } }] },
    status: {
      phase: state === 'P' ? 'Pending' : state === 'F' ? 'Failed' : 'Running',
      startTime: STARTED,
      conditions: [ready],
    },
  }
}

describe('the replica calculator', () => {
  it.each([
    ['ScaleUp', 'RRR', [300, 500, 700], 30, 50, 5],
    ['ScaleUpUnreadyLessScale', 'URR', [300, 500, 700], 30, 60, 4],
    ['ScaleUpUnreadyNoScale', 'RUU', [400, 500, 700], 30, 40, 3],
    ['ScaleUpIgnoresFailedPods', 'RRFF', [500, 700], 30, 60, 4],
    ['ScaleUpIgnoresDeletionPods', 'RRDD', [500, 700], 30, 60, 4],
    ['ScaleDown', 'RRRRR', [100, 300, 500, 250, 250], 50, 28, 3],
    ['ScaleDownIncludeUnreadyPods', 'RRRUU', [100, 300, 500, 250, 250], 50, 30, 2],
    ['ScaleDownExcludeUnscheduledPods', 'RPPPP', [100], 50, 10, 1],
    ['ScaleDownIgnoresFailedPods', 'RRRRRFF', [100, 300, 500, 250, 250], 50, 28, 3],
    ['Tolerance', 'RRR', [1010, 1030, 1020], 100, 102, 3],
    ['SuperfluousMetrics', 'RRRR', [4000, 9500, 3000, 7000, 3200, 2000], 100, 587, 24],
    ['MissingMetrics', 'RRRR', [400, 95], 100, 24, 3],
    ['MissingMetricsNoChangeEq', 'RR', [1000], 100, 100, 2],
    ['MissingMetricsNoChangeGt', 'RR', [1900], 100, 190, 2],
    ['MissingMetricsNoChangeLt', 'RR', [600], 100, 60, 2],
    ['MissingMetricsUnreadyChange', 'URR', [100, 450], 50, 45, 3],
    ['MissingMetricsUnreadyScaleUp', 'URR', [100, 2000], 50, 200, 4],
    ['MissingMetricsUnreadyScaleDown', 'URRR', [100, 100, 100], 50, 10, 3],
  ])('%s', (_, states, levels, target, utilization, replicas) => {
    const result = calculateReplicas({
      currentReplicas: states.replaceAll(/[FD]/g, '').length,
      pods: [...states].map(buildPod),
      usages: new Map(levels.map((level, index) => [`pod-${index}`, level])),
      target: { averageUtilization: target },
      tolerances: { scaleUp: 0.1, scaleDown: 0.1 },
      now: NOW,
    })
    expect(result).toMatchObject({ replicas, current: { averageUtilization: utilization } })
  })
})

function createState(currentReplicas: number, spec: Partial<ScalingState['spec']> = {}): ScalingState {
  return {
    spec: { scaleTargetRef: { kind: 'Deployment', name: 'web' }, maxReplicas: 1000, ...spec },
    history: { recommendations: [], changes: [] },
    currentReplicas,
    now: NOW,
  }
}

describe('without a behavior', () => {
  it.each([
    [5, 7, 3, 8, 7, 'DesiredWithinRange'],
    [3, 1, 2, 8, 2, 'TooFewReplicas'],
    [20, 1000, 1, 10, 10, 'TooManyReplicas'],
    [3, 1000, 1, 2000, 6, 'ScaleUpLimit'],
  ])('%i replicas that should be %i, within %i to %i, become %i', (current, desired, min, max, replicas, reason) => {
    const state = createState(current, { minReplicas: min, maxReplicas: max })
    expect(limitReplicas(state, desired)).toEqual({ replicas, reason })
  })

  it.each([
    [{ 2: 4, 1: 5 }, 5],
    [{ 2: 1, 1: 2 }, 3],
    [{ 10: 10, 9: 9 }, 3],
    [{ 10: 10, 1: 4, 2: 5, 9: 9 }, 5],
  ])('the recommendations by minutes ago %j turn 3 into %i', (byMinutesAgo, expected) => {
    const recommendations = Object.entries(byMinutesAgo).map(([minutes, replicas]) => ({
      at: NOW - Number(minutes) * 60_000,
      replicas,
    }))
    expect(stabilizeReplicas({ ...createState(3), history: { recommendations, changes: [] } }, 3)).toBe(expected)
  })
})

describe('with a behavior', () => {
  const pods = (value: number) => ({ type: 'Pods', value, periodSeconds: 60 })
  const percent = (value: number) => ({ type: 'Percent', value, periodSeconds: 60 })

  it.each<[ScalingBehavior, added: number, current: number, desired: number, expected: number]>([
    [{}, 0, 10, 50, 20],
    [{}, 0, 10, 5, 5],
    [{ scaleUp: { policies: [pods(100), percent(100)] } }, 0, 10, 500, 110],
    [{ scaleUp: { policies: [pods(2), percent(100)] } }, 0, 10, 500, 20],
    [{ scaleUp: { policies: [pods(30)] } }, 0, 10, 50, 40],
    [{ scaleUp: { policies: [percent(200)] } }, 0, 10, 50, 30],
    [{ scaleUp: { policies: [percent(100)] } }, 15, 100, 500, 170],
    [{ scaleUp: { policies: [pods(5)] } }, 15, 100, 500, 100],
    [{ scaleDown: { policies: [pods(20), percent(1)], selectPolicy: 'Min' } }, 0, 100, 2, 99],
    [{ scaleDown: { policies: [pods(100)] } }, 0, 10, 0, 1],
    [{ scaleDown: { policies: [pods(5)] } }, 0, 10, 2, 5],
  ])('%j, %i just added: %i replicas that should be %i become %i', (behavior, added, current, desired, expected) => {
    const history = { recommendations: [], changes: [{ at: NOW - 30_000, replicas: added }] }
    expect(limitReplicas({ ...createState(current, { behavior }), history }, desired).replicas).toBe(expected)
  })
})
