/**
 * Models pkg/registry/core/pod/strategy.go (CheckGracefulDelete) and
 * staging/src/k8s.io/apiserver/pkg/registry/rest/delete.go
 */
import type { Unstructured } from '../status-errors.ts'
import { formatTimestamp } from '../request-context.ts'

/** Returns the grace period in seconds: 0 for an unscheduled or finished pod, and 1 for a negative value. */
function getGracePeriod({ spec, status }: Unstructured, override: number | undefined): number {
  if (!spec.nodeName || status.phase === 'Failed' || status.phase === 'Succeeded') return 0
  const period = override ?? spec.terminationGracePeriodSeconds ?? 0
  return period < 0 ? 1 : period
}

/**
 * Marks a pod for deletion in place and returns its grace period, or `pending` if it is already marked and the period
 * isn't shortened.
 */
export function markGracefulDeletion(
  pod: Unstructured,
  requested: number | undefined,
  now: number,
): 'pending' | number {
  const { metadata } = pod
  const override = requested !== undefined && requested < 0 ? 1 : requested
  if (metadata.deletionTimestamp) {
    const before = metadata.deletionGracePeriodSeconds
    // An earlier delete may have failed between its two writes.
    if (!before) return 0
    if (override === undefined || override >= before) return 'pending'
    metadata.deletionTimestamp = formatTimestamp(Date.parse(metadata.deletionTimestamp) + (override - before) * 1000)
    metadata.deletionGracePeriodSeconds = override
    return override
  }
  const period = getGracePeriod(pod, override)
  metadata.deletionTimestamp = formatTimestamp(now + period * 1000)
  metadata.deletionGracePeriodSeconds = period
  metadata.generation += 1
  return period
}
