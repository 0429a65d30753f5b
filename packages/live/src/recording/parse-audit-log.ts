/** Parses a kube-apiserver audit log: its writes, their authors and their order. */
import type { Unstructured } from '#cluster/apiserver'
import { extractAuditEvents } from './extract-audit-events.ts'
import { pruneBody } from './prune-audit-body.ts'

/** The kinds that a recording includes, by resource. */
export const RECORDED_KINDS: Readonly<Record<string, string>> = {
  deployments: 'Deployment',
  replicasets: 'ReplicaSet',
  pods: 'Pod',
  services: 'Service',
  endpointslices: 'EndpointSlice',
  nodes: 'Node',
  events: 'Event',
}

/** Controllers whose service account has a different name. */
const CONTROLLER_BY_ACCOUNT: Readonly<Record<string, string>> = {
  'daemon-set-controller': 'daemonset-controller',
  'generic-garbage-collector': 'garbage-collector-controller',
  'horizontal-pod-autoscaler': 'horizontal-pod-autoscaler-controller',
  'node-controller': 'node-lifecycle-controller',
  'pod-garbage-collector': 'pod-garbage-collector-controller',
}

const TOOL_USER_AGENTS: readonly [program: RegExp, name: string][] = [
  [/^kubectl/, 'kubectl'],
  [/^helm$/i, 'Helm'],
  [/^argocd/, 'Argo CD'],
  [/^(?:kustomize|helm)-controller/, 'Flux'],
]

/** Returns the component or tool that wrote. It never returns a user name, because recordings get shared. */
export function getAuditWriter({ user, userAgent, verb, objectRef, requestObject }: Unstructured): string {
  const name = String(user?.username)
  const account = /^system:serviceaccount:kube-system:(.+)$/.exec(name)?.[1]
  // Two controllers share this account.
  if (
    account === 'node-controller' &&
    objectRef.resource === 'pods' &&
    (verb === 'delete' || JSON.stringify(requestObject ?? '').includes('DisruptionTarget'))
  ) {
    return 'taint-eviction-controller'
  }
  if (account && /-controller$|-collector$|-autoscaler$/.test(account)) return CONTROLLER_BY_ACCOUNT[account] ?? account
  if (name.startsWith('system:node:')) return 'kubelet'
  if (/^system:(?:kube-|cloud-)/.test(name)) return name.slice('system:'.length)
  if (name === 'system:apiserver') return 'kube-apiserver'
  return TOOL_USER_AGENTS.find(([program]) => program.test(String(userAgent)))?.[1] ?? 'client'
}

const WRITE_VERBS = new Set(['create', 'update', 'patch', 'delete', 'deletecollection'])

/** Custom resources reuse names such as `services` and `nodes`. */
const BUILT_IN_GROUPS = new Set(['', 'core', 'apps', 'discovery.k8s.io', 'events.k8s.io'])

/** Excludes `exec`, `proxy` and others that are audited as writes but change no object. */
const WRITE_SUBRESOURCES = new Set(['', 'status', 'scale', 'binding', 'eviction', 'resize', 'ephemeralcontainers'])

function isRecordedWrite({ stage, verb, objectRef, responseStatus, requestURI, requestObject }: Unstructured): boolean {
  return (
    stage === 'ResponseComplete' &&
    WRITE_VERBS.has(verb) &&
    responseStatus?.code < 300 &&
    Object.hasOwn(RECORDED_KINDS, objectRef?.resource) &&
    BUILT_IN_GROUPS.has(objectRef.apiGroup ?? '') &&
    WRITE_SUBRESOURCES.has(objectRef.subresource ?? '') &&
    !/[?&]dryRun=/.test(requestURI) &&
    !(requestObject?.deleteOptions ?? requestObject)?.dryRun?.length
  )
}

function pruneEvent(event: Unstructured): Unstructured {
  const { auditID, verb, user, userAgent, objectRef, requestURI, requestObject, responseObject } = event
  const name = objectRef.name || responseObject?.metadata?.name || requestObject?.metadata?.name
  return {
    auditID,
    verb,
    stageTimestamp: event.stageTimestamp ?? event.requestReceivedTimestamp,
    user: { username: user?.username },
    userAgent,
    objectRef: {
      resource: objectRef.resource,
      subresource: objectRef.subresource || undefined,
      namespace: objectRef.namespace ? String(objectRef.namespace) : undefined,
      name: name ? String(name) : undefined,
    },
    ...(verb === 'deletecollection' && { requestURI }),
    responseStatus: { code: event.responseStatus.code },
    requestObject: pruneBody(requestObject),
    responseObject: pruneBody(responseObject),
  }
}

/** Returns the successful, completed writes to recorded kinds in one JSON record of a log. */
export function parseAuditRecord(text: string, onInvalidJson: () => void = () => {}): Unstructured[] {
  return extractAuditEvents(text, onInvalidJson).filter(isRecordedWrite).map(pruneEvent)
}

export interface AuditWrite {
  /** Unix time in ms. */ time: number
  event: Unstructured
}

/**
 * Sorts by resourceVersion, and by time where there is none. Line order is unreliable: lines are written on response,
 * each API server has its own log, and some exports list the newest first.
 */
export function sortAuditEvents(events: readonly Unstructured[]): AuditWrite[] {
  const all = events.map(event => ({
    time: Date.parse(event.stageTimestamp),
    // `Date` drops the microseconds.
    fraction: Number(/\.\d+/.exec(event.stageTimestamp)?.[0] ?? 0),
    version: Number(event.responseObject?.metadata?.resourceVersion) || 0,
    storedBy: 0,
    event,
  }))
  all.sort((a, b) => a.time - b.time || a.fraction - b.fraction)
  const versioned = all.filter(({ version }) => version).sort((a, b) => a.version - b.version)
  const unversioned = all.filter(({ version }) => !version)
  // A version was stored before any later one was returned. Its own time can be much later: a no-op returns it again.
  let earliest = Infinity
  for (const write of versioned.toReversed()) write.storedBy = earliest = Math.min(earliest, write.time)
  const result: AuditWrite[] = []
  let next = 0
  for (const write of versioned) {
    while (next < unversioned.length && unversioned[next]!.time < write.storedBy) result.push(unversioned[next++]!)
    result.push(write)
  }
  return result.concat(unversioned.slice(next))
}
