/**
 * Handles Metadata-level audit logs, which say who wrote to which object but not what. The rest is inferred from names.
 */
import type { Unstructured } from '#cluster/apiserver'
import type { AuditChange } from './from-audit-log.ts'
import type { AuditWrite } from './parse-audit-log.ts'
import { getAuditWriter, RECORDED_KINDS, sortAuditEvents } from './parse-audit-log.ts'
import { createQueues } from './resolve-generated-names.ts'

/** The owner's kind, and the suffix that the API server or a controller appends to the owner's name. */
const OWNER_NAME_PATTERNS: Readonly<Record<string, [kind: string, ending: RegExp]>> = {
  ReplicaSet: ['Deployment', /-[a-z0-9]{6,10}$/],
  Pod: ['ReplicaSet', /-[a-z0-9]{5}$/],
  EndpointSlice: ['Service', /-[a-z0-9]{5}$/],
}

/** Builds a stub object from its name. A pod's node is inferred from the kubelet that writes to it. */
function inferObject(
  kind: string,
  { user, objectRef: { namespace, name } }: Unstructured,
  last: Unstructured | undefined,
): Unstructured {
  const [ownerKind, suffixPattern] = OWNER_NAME_PATTERNS[kind] ?? []
  const owner = suffixPattern?.test(name) ? `${name.replace(suffixPattern, '')}` : undefined
  const [, node] = (kind === 'Pod' && /^system:node:(.+)$/.exec(user?.username)) || []
  return last && !node
    ? last
    : {
        kind,
        metadata: {
          ...last?.metadata,
          name,
          ...(namespace && { namespace }),
          uid: `${kind}/${name}`,
          ...(owner && {
            ownerReferences: [{ kind: ownerKind, name: owner, uid: `${ownerKind}/${owner}`, controller: true }],
          }),
        },
        spec: { ...(node && { nodeName: node }) },
        ...(node && { status: { startTime: 'known', containerStatuses: [{ state: { running: {} } }] } }),
      }
}

export function inferChangesFromMetadata(events: readonly Unstructured[]): AuditChange[] {
  /** Creates that used `generateName`, by collection. The name first appears in the log with the next write. */
  const unnamedCreates = createQueues<AuditWrite>()
  const known = new Map<string, Unstructured>()
  const changes: AuditChange[] = []
  for (const { time, event } of sortAuditEvents(events)) {
    const {
      verb,
      objectRef: { resource, subresource, namespace, name },
    } = event
    const kind = RECORDED_KINDS[resource]!
    if (kind === 'Event' || verb === 'deletecollection') continue
    if (!name) {
      unnamedCreates.add(`${resource}/${namespace}`, { time, event })
      continue
    }
    const id = `${resource}/${namespace}/${name}`
    const last = known.get(id)
    const object = inferObject(kind, event, last)
    const creation =
      last || (verb === 'create' && !subresource) ? undefined : unnamedCreates.take(`${resource}/${namespace}`)
    if (creation) {
      changes.push({
        time: creation.time,
        type: 'ADDED',
        by: getAuditWriter(creation.event),
        object: { ...object, spec: {}, status: {} },
      })
    }
    // A pod is only removed when its kubelet deletes it.
    const isTerminating = verb === 'delete' && kind === 'Pod' && getAuditWriter(event) !== 'kubelet'
    const isDeleted = verb === 'delete' && !isTerminating
    const now = isTerminating ? { ...object, metadata: { ...object.metadata, deletionTimestamp: 'known' } } : object
    changes.push({
      time,
      type: isDeleted ? 'DELETED' : last || creation ? 'MODIFIED' : 'ADDED',
      by: getAuditWriter(event),
      object: now,
    })
    if (isDeleted) known.delete(id)
    else known.set(id, now)
  }
  return changes.sort((a, b) => a.time! - b.time!)
}
