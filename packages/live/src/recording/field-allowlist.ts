/** The allowlist of fields in a recording: only those that the view shows. Nothing else leaves the cluster. */
import type { Unstructured } from '#cluster/apiserver'
import { isObject } from '#cluster/json'
import { redactCredentials } from './redact-credentials.ts'

/** `true` keeps the whole value. An array mask applies to each item. */
type Mask = true | { readonly [field: string]: Mask } | readonly [Mask]

const CONTAINERS_MASK: Mask = [{ image: true }]
const STATE_MASK: Mask = { waiting: { reason: true }, running: {}, terminated: { reason: true, exitCode: true } }
const CONDITIONS_MASK: Mask = [{ type: true, status: true }]

const COMMON_MASK = {
  kind: true,
  metadata: {
    name: true,
    namespace: true,
    uid: true,
    deletionTimestamp: true,
    ownerReferences: [{ kind: true, name: true, uid: true, controller: true }],
  },
} as const satisfies Mask

const KIND_MASKS: Readonly<Record<string, { readonly [field: string]: Mask }>> = {
  Namespace: { status: { phase: true } },
  Node: {
    spec: { unschedulable: true, taints: [{ key: true, effect: true }] },
    status: { conditions: CONDITIONS_MASK },
  },
  Service: { spec: { type: true } },
  Deployment: {
    metadata: { annotations: { 'deployment.kubernetes.io/revision': true } },
    spec: { replicas: true, template: { spec: { containers: CONTAINERS_MASK } } },
    status: { replicas: true, updatedReplicas: true, readyReplicas: true },
  },
  ReplicaSet: {
    metadata: { annotations: { 'deployment.kubernetes.io/revision': true } },
    spec: { replicas: true, template: { spec: { containers: CONTAINERS_MASK } } },
    status: { replicas: true, readyReplicas: true },
  },
  Pod: {
    spec: { nodeName: true, containers: CONTAINERS_MASK },
    status: {
      phase: true,
      startTime: true,
      conditions: CONDITIONS_MASK,
      containerStatuses: [{ restartCount: true, state: STATE_MASK, lastState: STATE_MASK }],
    },
  },
  EndpointSlice: {
    metadata: { labels: { 'kubernetes.io/service-name': true } },
    endpoints: [{ conditions: { ready: true }, targetRef: { kind: true, name: true, uid: true } }],
  },
  Event: {
    type: true,
    reason: true,
    message: true,
    reportingComponent: true,
    source: { component: true },
    involvedObject: { kind: true, name: true, namespace: true },
  },
}

function listFieldNames(mask: Mask): string[] {
  if (Array.isArray(mask)) return listFieldNames(mask[0])
  return Object.entries(mask).flatMap(([field, inner]) => [field, ...listFieldNames(inner as Mask)])
}

/** The name of every recorded field, at any depth. */
export const RECORDED_FIELD_NAMES: readonly string[] = [COMMON_MASK, ...Object.values(KIND_MASKS)].flatMap(
  listFieldNames,
)

function applyMask(value: unknown, mask: Mask): unknown {
  if (mask === true) return value
  if (Array.isArray(mask)) return Array.isArray(value) ? value.map(item => applyMask(item, mask[0])) : undefined
  if (!isObject(value)) return undefined
  const fields = Object.entries(mask).flatMap(([field, fieldMask]): [string, unknown][] => {
    const inner =
      value[field] === undefined || value[field] === null ? undefined : applyMask(value[field], fieldMask as Mask)
    return inner === undefined ? [] : [[field, inner]]
  })
  // An empty mask records only that the field is present: `running: {}`.
  return fields.length || !Object.keys(mask).length ? Object.fromEntries(fields) : undefined
}

function mergeDeep(a: Unstructured, b: Unstructured): Unstructured {
  return Object.fromEntries(
    [...new Set([...Object.keys(a), ...Object.keys(b)])].map(key => [
      key,
      isObject(a[key]) && isObject(b[key]) ? mergeDeep(a[key], b[key]) : (b[key] ?? a[key]),
    ]),
  )
}

const MASK_BY_KIND = new Map(
  Object.entries(KIND_MASKS).map(([kind, mask]) => [kind, mergeDeep(COMMON_MASK, mask) as Mask]),
)

/** The only conditions that the view uses. */
const RECORDED_CONDITIONS = new Set(['Ready', 'DisruptionTarget'])

/**
 * Kubelet messages can quote addresses, command lines and probe output. Keeps only the first part and the final reason.
 */
function redactKubeletMessage(message: string): string {
  const parts = message.split(': ')
  if (/\b(?:probe|hook|exec)\b/i.test(parts[0]!)) return parts[0]!
  return parts.length > 2 ? `${parts[0]}: … ${parts.at(-1)}` : message
}

/** Returns undefined for objects that aren't recorded: other kinds, and most non-warning events. */
export function pickRecordedFields(object: Unstructured): Unstructured | undefined {
  const mask = MASK_BY_KIND.get(object.kind)
  if (!mask || (object.kind === 'Event' && object.type !== 'Warning' && object.reason !== 'SuccessfulDelete'))
    return undefined
  const result = applyMask(object, mask) as Unstructured
  if (result.status?.conditions)
    result.status.conditions = result.status.conditions.filter(({ type }: Unstructured) =>
      RECORDED_CONDITIONS.has(type),
    )
  if (result.status?.conditions?.length === 0) delete result.status.conditions
  if (object.kind === 'Event') {
    const message = redactCredentials(String(object.message ?? ''))
    const isFromKubelet = (object.reportingComponent || object.source?.component) === 'kubelet'
    result.message = isFromKubelet ? redactKubeletMessage(message) : message
  }
  return result
}
