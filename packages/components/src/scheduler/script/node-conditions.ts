/** The node controller removes a taint such as `not-ready` unless the node is in that state, so the state is derived. */
import type { Node } from '#cluster/objects'

type Condition = NonNullable<NonNullable<Node['status']>['conditions']>[number]

const UNSCHEDULABLE_TAINT = 'node.kubernetes.io/unschedulable'

const CONDITION_BY_TAINT: Readonly<Record<string, Condition>> = {
  'node.kubernetes.io/not-ready': { type: 'Ready', status: 'False' },
  'node.kubernetes.io/unreachable': { type: 'Ready', status: 'Unknown' },
  'node.kubernetes.io/memory-pressure': { type: 'MemoryPressure', status: 'True' },
  'node.kubernetes.io/disk-pressure': { type: 'DiskPressure', status: 'True' },
  'node.kubernetes.io/pid-pressure': { type: 'PIDPressure', status: 'True' },
  'node.kubernetes.io/network-unavailable': { type: 'NetworkUnavailable', status: 'True' },
}

export function isCordoned({ spec }: Node): boolean {
  const hasTaint = spec?.taints?.some(({ key, effect }) => key === UNSCHEDULABLE_TAINT && effect === 'NoSchedule')
  return Boolean(spec?.unschedulable || hasTaint)
}

/** Returns a node's conditions. Where they contradict its taints, the taints win: the scheduler reads only those. */
export function listConditions({ spec, status }: Node): Condition[] {
  const implied = (spec?.taints ?? []).flatMap(({ key, effect }) => {
    const condition = Object.hasOwn(CONDITION_BY_TAINT, key) ? CONDITION_BY_TAINT[key] : undefined
    const isManaged = effect === 'NoSchedule' || (effect === 'NoExecute' && condition?.type === 'Ready')
    return condition && isManaged ? [condition] : []
  })

  return [
    ...new Map([...(status?.conditions ?? []), ...implied].map(condition => [condition.type, condition])).values(),
  ]
}
