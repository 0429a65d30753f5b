/**
 * How many pods a rollout may have too many or too few.
 * Models ResolveFenceposts of pkg/controller/deployment/util/deployment_util.go
 */
import type { Deployment } from '../../objects.ts'

export const replicasOf = ({ spec: { replicas = 1 } }: Deployment): number => replicas

export const isRolling = ({ spec: { strategy } }: Deployment): boolean => strategy?.type !== 'Recreate'

/** A number, or a part of the whole in percent. */
export function resolve(value: number | string, whole: number, round: (value: number) => number): number {
  return typeof value === 'number' ? value : round(Number.parseInt(value) * whole / 100)
}

/** Pods beyond the number wanted, and below it, that a rolling update may have. Never both 0, or nothing could move. */
export function limits(deployment: Deployment): { surge: number, unavailable: number } {
  const replicas = replicasOf(deployment)
  if (!isRolling(deployment))
    return { surge: 0, unavailable: 0 }
  const { maxSurge = '25%', maxUnavailable = '25%' } = deployment.spec.strategy?.rollingUpdate ?? {}
  const surge = resolve(maxSurge, replicas, Math.ceil)
  const unavailable = resolve(maxUnavailable, replicas, Math.floor)
  return { surge, unavailable: Math.min(surge || unavailable ? unavailable : 1, replicas) }
}
