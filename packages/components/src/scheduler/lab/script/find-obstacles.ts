/** Finds what keeps a drain or a rollout from going on, in the status of a budget or a container. */
import type { Phrase } from '#scenes/frames'
import type { ObservedPod } from './lab-pods.ts'
import type { GetVersion } from './number-versions.ts'
import type { LabState } from './record-lab.ts'
import { compileLabelSelector, matchesSelector } from '#cluster/scheduler'
import { findNode } from './compare-nodes.ts'
import { describePods } from './lab-pods.ts'

/** A node has at most one. */
export interface Obstacle {
  kind: 'budget' | 'stuck'
  node: string
  params: NonNullable<Phrase['params']>
}

const RE_START_FAILURE = /^Err|(?:BackOff|Error)$/

function findExhaustedBudget(
  { pod: { metadata } }: ObservedPod,
  { budgets }: LabState,
): LabState['budgets'][number] | undefined {
  return budgets.find(
    budget =>
      budget.status?.disruptionsAllowed === 0 &&
      budget.metadata.namespace === metadata.namespace &&
      matchesSelector(compileLabelSelector(budget.spec?.selector), metadata.labels),
  )
}

/** `refused` has the pods that a drain couldn't evict. A budget holds one until it allows a disruption, or the drain is undone. */
export function listHeldPods(state: LabState, refused: readonly string[]): ObservedPod[] {
  return state.pods.filter(
    observed =>
      refused.includes(observed.pod.metadata.name!) &&
      findNode(state.nodes, observed.nodeName)?.spec?.unschedulable &&
      findExhaustedBudget(observed, state),
  )
}

function findStartFailure({ pod }: ObservedPod): string | undefined {
  const reasons = (pod.status?.containerStatuses ?? []).map(({ state }) => state?.waiting?.reason ?? '')
  return reasons.find(reason => RE_START_FAILURE.test(reason))
}

export function listObstacles(state: LabState, held: readonly ObservedPod[], getVersion: GetVersion): Obstacle[] {
  // Outside a rollout, a failing container is beside the point: labs often have placeholder images.
  const stuck = state.pods.filter(pod => (getVersion(pod).version ?? 1) > 1 && findStartFailure(pod))

  return state.nodes.flatMap(({ metadata }): Obstacle[] => {
    const node = metadata.name!
    const heldHere = held.filter(({ nodeName }) => nodeName === node)
    const stuckHere = stuck.filter(({ nodeName }) => nodeName === node)

    if (heldHere[0]) {
      const budget = findExhaustedBudget(heldHere[0], state)
      const { currentHealthy: up = 0, expectedPods: total = 0, desiredHealthy: needed = 0 } = budget?.status ?? {}
      const pods = heldHere.filter(pod => findExhaustedBudget(pod, state) === budget)
      return [{ kind: 'budget', node, params: { ...describePods(pods), node, up, total, needed } }]
    }

    const reason = stuckHere[0] && findStartFailure(stuckHere[0])
    const pods = stuckHere.filter(pod => findStartFailure(pod) === reason)
    return reason ? [{ kind: 'stuck', node, params: { ...describePods(pods), reason } }] : []
  })
}
