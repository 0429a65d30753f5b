import type { Condition } from '../objects.ts'

export function conditionOf(conditions: readonly Condition[] | undefined, type: string): Condition | undefined {
  return conditions?.find(condition => condition.type === type)
}

export function withoutCondition(conditions: readonly Condition[] = [], type: string): Condition[] {
  return conditions.filter(condition => condition.type !== type)
}

/**
 * Puts a condition at the end, in the place of the one of its type.
 * One of the same status and reason stays as it was, and the time of the last transition is kept while the status does.
 *
 * Models SetDeploymentCondition and SetCondition of
 * pkg/controller/{deployment/util/deployment_util,replicaset/replica_set_utils}.go
 */
export function withCondition(conditions: readonly Condition[] = [], condition: Condition): Condition[] {
  const before = conditionOf(conditions, condition.type)
  if (before?.status === condition.status && before.reason === condition.reason)
    return [...conditions]
  const lastTransitionTime
    = before?.status === condition.status ? before.lastTransitionTime : condition.lastTransitionTime
  return [...withoutCondition(conditions, condition.type), { ...condition, lastTransitionTime }]
}
