/** The downward API: pod fields and container resources exposed as variables or files. */
import type { Container, ResourceFieldSelector } from '../objects.ts'
import type { PodWorker } from './state.ts'
import { countUnits } from '../quantity.ts'

/**
 * Resolves a `fieldRef` path. Supports the pod IP and fields set before the pod runs. A whole label or annotation map
 * is formatted as one line per entry.
 */
export function getPodFieldValue({ pod, sandbox, status }: PodWorker, fieldPath: string): string | undefined {
  if (/^status\.podIPs?$/.test(fieldPath)) return sandbox?.ip
  if (/^status\.hostIPs?$/.test(fieldPath)) return status?.hostIP
  // A key may contain dots: `metadata.labels['example.org/room']`.
  const value = fieldPath
    .match(/(?<=\[')[^']+|[^.['\]]+/g)
    ?.reduce<unknown>((part, name) => (part as Record<string, unknown> | undefined)?.[name], pod)
  return typeof value === 'object' && value
    ? Object.entries(value)
        .map(([key, text]) => `${key}=${JSON.stringify(text)}`)
        .sort()
        .join('\n')
    : typeof value === 'string'
      ? value
      : undefined
}

/** Resolves a `resourceFieldRef` to a container's request or limit, rounded up to the divisor's unit. */
export function getResourceFieldValue(
  { pod }: PodWorker,
  { containerName, resource, divisor }: ResourceFieldSelector,
  currentContainer?: Container,
): string {
  const container =
    pod.spec.containers.find(({ name }) => name === containerName) ?? currentContainer ?? pod.spec.containers[0]!
  const [kind, name = ''] = resource.split('.') as ['limits' | 'requests', string?]
  const amount = container.resources?.[kind]?.[name]
  if (amount === undefined) return kind === 'limits' ? "not modelled: the node's allocatable amount" : '0'
  return countUnits(amount, divisor)
}
