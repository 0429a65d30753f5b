/**
 * Infers the writer of a change from the fields that changed, since watches don't report it. Each rule lists the fields
 * that one writer sets in a single request, and the first rule that covers all changed fields wins. If none does, the
 * writer is ambiguous and stays unnamed.
 * Models who writes which field in pkg/controller/, pkg/kubelet/status/ and pkg/registry/core/pod/storage/, recorded
 * from v1.36
 */
import type { Unstructured } from '#cluster/apiserver'
import type { WatchChange } from './watch-event-utils.ts'
import {
  CONTROLLER_BY_KIND,
  getSchedulerName,
  inferDeleter,
  inferDisrupter,
  inferFinalPodDeleter,
  inferPodDeleter,
  inferReplicaSetDeleter,
} from './infer-deleter.ts'
import { inferFieldManager, UNKNOWN_CLIENT } from './infer-field-manager.ts'
import { findControllerRef, findStatusCondition, getChangedFields, getChangedItems } from './watch-event-utils.ts'

interface Rule {
  /** Matches any resource if omitted. */
  resource?: string
  type?: WatchChange['type']
  /** Must match every changed field. */
  fields?: RegExp
  when?: (change: WatchChange) => boolean
  /** The writer. A function returns undefined if it is unknown. */
  who: string | ((change: WatchChange) => string | undefined)
}

const RE_DELETION_FIELDS = /^metadata\.(?:deletionTimestamp|deletionGracePeriodSeconds|finalizers)$/
function isNewlyTerminating({ before, object }: WatchChange) {
  return !before?.metadata.deletionTimestamp && Boolean(object.metadata.deletionTimestamp)
}
const getFinalizers = (object: Unstructured | undefined): string[] => object?.metadata.finalizers ?? []

/** The controller that adds and removes each finalizer. */
const FINALIZER_OWNERS: Readonly<Record<string, string>> = {
  'foregroundDeletion': 'garbage-collector-controller',
  'orphan': 'garbage-collector-controller',
  'batch.kubernetes.io/job-tracking': 'job-controller',
  'service.kubernetes.io/load-balancer-cleanup': 'service-controller',
}

const getSoleWriter = (writers: readonly (string | undefined)[]) =>
  new Set(writers).size === 1 ? writers[0] : undefined
const getFinalizerOwner = (finalizers: readonly unknown[]) =>
  getSoleWriter(finalizers.map(name => FINALIZER_OWNERS[String(name)]))

const getOwnerKind = ({ object }: WatchChange) => findControllerRef(object)?.kind
function matchNewCondition(type: string) {
  return ({ before, object }: WatchChange) =>
    !findStatusCondition(before, type) && findStatusCondition(object, type) !== undefined
}
function isApiServerService({ object: { metadata } }: WatchChange) {
  return (
    metadata.namespace === 'default' &&
    (metadata.name === 'kubernetes' || metadata.labels?.['kubernetes.io/service-name'] === 'kubernetes')
  )
}

/** Events name their reporter, though some use a different name than the component's. */
function getEventReporter({ object }: WatchChange): string | undefined {
  const name: string | undefined =
    object.reportingComponent ||
    object.reportingController ||
    object.source?.component ||
    object.deprecatedSource?.component
  return (
    name &&
    ({
      'default-scheduler': 'kube-scheduler',
      'node-controller': 'node-lifecycle-controller',
      'horizontal-pod-autoscaler': 'horizontal-pod-autoscaler-controller',
    }[name] ??
      name)
  )
}

/** Infers who adopted or released an object: the owner's controller, or the garbage collector if it was orphaned. */
function inferAdopter({ before, object, known }: WatchChange): string | undefined {
  const references = getChangedItems(
    before?.metadata.ownerReferences,
    object.metadata.ownerReferences,
  ) as Unstructured[]
  return getSoleWriter(
    references.map(reference => {
      const owner = known.getOwner(reference, object.metadata.namespace)
      const isOrphaned =
        owner === 'gone' || (owner?.metadata.deletionTimestamp && getFinalizers(owner).includes('orphan'))
      return isOrphaned ? 'garbage-collector-controller' : CONTROLLER_BY_KIND[reference.kind]
    }),
  )
}

/** The Deployment controller copies a Deployment's annotations to its ReplicaSets. */
function isCopiedAnnotation(change: WatchChange) {
  return (
    getOwnerKind(change) === 'Deployment' &&
    getChangedFields(change.before, change.object).every(field => {
      const owner = change.known.getOwner(findControllerRef(change.object)!, change.object.metadata.namespace)
      const key = field.slice('metadata.annotations.'.length)
      return (
        owner && owner !== 'gone' && owner.metadata.annotations?.[key] === change.object.metadata.annotations?.[key]
      )
    })
  )
}

/** The creator is the owner's controller, or a client if there is no owner. */
const inferCreator = (change: WatchChange) =>
  getOwnerKind(change) ? CONTROLLER_BY_KIND[getOwnerKind(change)!] : UNKNOWN_CLIENT

const RE_NODE_CONDITION_TAINT =
  /^node\.kubernetes\.io\/(?:not-ready|unreachable|unschedulable|network-unavailable|(?:memory|disk|pid)-pressure)$/

/** Returns a writer only if all changed taints belong to the same one. */
function inferTaintWriter({ before, object }: WatchChange): string | undefined {
  return getSoleWriter(
    (getChangedItems(before?.spec?.taints, object.spec?.taints) as Unstructured[]).map(({ key }) =>
      RE_NODE_CONDITION_TAINT.test(key)
        ? 'node-lifecycle-controller'
        : key.startsWith('node.cloudprovider.kubernetes.io/')
          ? 'cloud-controller-manager'
          : UNKNOWN_CLIENT,
    ),
  )
}

/** Nodes are only deleted automatically by a cloud controller. */
const hasCloud = ({ object }: WatchChange) =>
  Boolean(object.spec?.providerID) && !object.spec.providerID.startsWith('kind://')

function getSliceManager({ object }: WatchChange): string | undefined {
  return object.metadata.labels?.['endpointslice.kubernetes.io/managed-by']?.replace(/\.k8s\.io$/, '')
}

/** Whether the node was just marked as no longer reporting status. */
function isNewlyUnknown({ before, object }: WatchChange): boolean {
  const changed = getChangedItems(before?.status?.conditions, object.status.conditions) as Unstructured[]
  return changed.some(({ type }) => {
    const [old, now] = [before, object].map(each => findStatusCondition(each, type))
    return now?.reason === 'NodeStatusUnknown' && old?.reason !== now.reason
  })
}

/** Replicas are set by a client or the HorizontalPodAutoscaler. */
const REPLICAS_RULE: Pick<Rule, 'fields' | 'who'> = {
  fields: /^spec\.replicas$/,
  who: ({ before, object, known }) =>
    inferFieldManager(before, object) ?? (known.hasAutoscalers === false ? UNKNOWN_CLIENT : undefined),
}

/** A Job with an owner or a TTL may be deleted automatically, so its deleter is ambiguous. */
function inferJobDeleter(change: WatchChange) {
  return inferDeleter(change, ({ object }) =>
    getOwnerKind({ ...change, object }) || object.spec?.ttlSecondsAfterFinished !== undefined
      ? undefined
      : UNKNOWN_CLIENT,
  )
}

/** Rules for workloads that aren't drawn, but are needed to infer who deletes their pods. */
function createWorkloadRules(resource: string, kind: string): Rule[] {
  const getDeleter = resource === 'jobs' ? inferJobDeleter : (change: WatchChange) => inferDeleter(change)
  return [
    { resource, type: 'ADDED', who: inferCreator },
    { resource, type: 'DELETED', who: getDeleter },
    { resource, fields: RE_DELETION_FIELDS, when: isNewlyTerminating, who: getDeleter },
    { resource, fields: /^status\./, who: CONTROLLER_BY_KIND[kind]! },
    { resource, ...REPLICAS_RULE },
    { resource, fields: /^(?:spec|metadata)\./, who: UNKNOWN_CLIENT },
  ]
}

const RULES: readonly Rule[] = [
  { resource: 'events', type: 'DELETED', who: () => undefined },
  { resource: 'events', who: getEventReporter },

  {
    type: 'DELETED',
    when: ({ before, object }) => getFinalizers(before ?? object).length > 0,
    who: ({ before, object }) => getFinalizerOwner(getFinalizers(before ?? object)),
  },
  {
    fields: /^metadata\.finalizers$/,
    who: ({ before, object }) => getFinalizerOwner(getChangedItems(getFinalizers(before), getFinalizers(object))),
  },
  { fields: /^metadata\.ownerReferences$/, who: inferAdopter },

  {
    resource: 'pods',
    type: 'ADDED',
    when: ({ object }) => object.metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined,
    who: 'kubelet',
  },
  { resource: 'pods', type: 'ADDED', who: inferCreator },
  // With a grace period of 0, one request causes both the update and the deletion.
  {
    resource: 'pods',
    type: 'DELETED',
    when: ({ before }) => before?.metadata.deletionGracePeriodSeconds === 0,
    who: ({ known }) => known.previousWriter,
  },
  {
    resource: 'pods',
    type: 'DELETED',
    when: ({ before }) => Boolean(before?.metadata.deletionTimestamp),
    who: inferFinalPodDeleter,
  },
  { resource: 'pods', type: 'DELETED', who: inferPodDeleter },
  { resource: 'pods', fields: RE_DELETION_FIELDS, when: isNewlyTerminating, who: inferPodDeleter },
  {
    resource: 'pods',
    fields: /^metadata\.deletion/,
    when: ({ object }) => object.metadata.deletionGracePeriodSeconds === 0,
    who: inferFinalPodDeleter,
  },
  { resource: 'pods', fields: /^metadata\.deletion/, who: UNKNOWN_CLIENT },
  {
    resource: 'pods',
    fields:
      /^(?:spec\.nodeName|status\.(?:conditions\.PodScheduled|nominatedNodeName)|metadata\.labels\.topology\.kubernetes\.io\/.*)$/,
    when: ({ before, object }) => before?.spec.nodeName !== object.spec.nodeName,
    who: ({ object }) => getSchedulerName(object),
  },
  {
    resource: 'pods',
    fields: /^status\.(?:conditions\.PodScheduled|nominatedNodeName)$/,
    who: ({ object }) => getSchedulerName(object),
  },
  {
    resource: 'pods',
    fields: /^status\./,
    when: matchNewCondition('DisruptionTarget'),
    who: ({ object }) => inferDisrupter(object),
  },
  {
    resource: 'pods',
    fields: /^status\.phase$/,
    when: ({ object }) => object.status.phase === 'Failed',
    who: 'pod-garbage-collector-controller',
  },
  {
    resource: 'pods',
    fields: /^status\.conditions\.Ready$/,
    when: ({ before, object }) => {
      const [old, now] = [before, object].map(each => findStatusCondition(each, 'Ready'))
      return old?.status === 'True' && now?.status === 'False' && old.reason === now.reason
    },
    who: 'node-lifecycle-controller',
  },
  // Readiness gates are set by unknown third-party controllers.
  {
    resource: 'pods',
    fields:
      /^status\.conditions\.(?!(?:Initialized|Ready|ContainersReady|PodScheduled|PodReadyToStartContainers|DisruptionTarget|PodResize\w+|AllContainersRestarting)$)/,
    who: () => undefined,
  },
  { resource: 'pods', fields: /^status\./, who: 'kubelet' },
  { resource: 'pods', fields: /^spec\./, who: UNKNOWN_CLIENT },
  // Could be a client, an operator or the network plugin.
  { resource: 'pods', fields: /^metadata\./, who: ({ before, object }) => inferFieldManager(before, object) },

  { resource: 'deployments', type: 'ADDED', who: change => (getOwnerKind(change) ? undefined : UNKNOWN_CLIENT) },
  { resource: 'deployments', type: 'DELETED', who: change => inferDeleter(change) },
  {
    resource: 'deployments',
    fields: RE_DELETION_FIELDS,
    when: isNewlyTerminating,
    who: change => inferDeleter(change),
  },
  {
    resource: 'deployments',
    fields: /^(?:status\.|metadata\.annotations\.deployment\.kubernetes\.io\/revision$)/,
    who: 'deployment-controller',
  },
  { resource: 'deployments', ...REPLICAS_RULE },
  { resource: 'deployments', fields: /^(?:spec|metadata)\./, who: UNKNOWN_CLIENT },

  {
    resource: 'replicasets',
    type: 'ADDED',
    who: change => ({ undefined: UNKNOWN_CLIENT, Deployment: 'deployment-controller' })[String(getOwnerKind(change))],
  },
  { resource: 'replicasets', type: 'DELETED', who: inferReplicaSetDeleter },
  { resource: 'replicasets', fields: RE_DELETION_FIELDS, when: isNewlyTerminating, who: inferReplicaSetDeleter },
  { resource: 'replicasets', fields: /^status\./, who: 'replicaset-controller' },
  {
    resource: 'replicasets',
    fields: /^(?:spec\.replicas|metadata\.annotations\.deployment\.kubernetes\.io\/.*)$/,
    when: change => getOwnerKind(change) === 'Deployment',
    who: 'deployment-controller',
  },
  {
    resource: 'replicasets',
    fields: /^metadata\.annotations\./,
    when: isCopiedAnnotation,
    who: 'deployment-controller',
  },
  { resource: 'replicasets', ...REPLICAS_RULE },
  { resource: 'replicasets', fields: /^(?:spec|metadata)\./, who: UNKNOWN_CLIENT },

  ...createWorkloadRules('statefulsets', 'StatefulSet'),
  ...createWorkloadRules('daemonsets', 'DaemonSet'),
  ...createWorkloadRules('jobs', 'Job'),
  ...createWorkloadRules('cronjobs', 'CronJob'),

  { resource: 'namespaces', type: 'ADDED', who: UNKNOWN_CLIENT },
  { resource: 'namespaces', type: 'DELETED', who: 'namespace-controller' },
  {
    resource: 'namespaces',
    fields: /^(?:metadata\.deletionTimestamp|status\.phase)$/,
    when: isNewlyTerminating,
    who: UNKNOWN_CLIENT,
  },
  { resource: 'namespaces', fields: /^(?:status\.|spec\.finalizers$)/, who: 'namespace-controller' },
  { resource: 'namespaces', fields: /^metadata\./, who: UNKNOWN_CLIENT },

  { resource: 'services', when: isApiServerService, who: 'kube-apiserver' },
  { resource: 'services', type: 'ADDED', who: change => (getOwnerKind(change) ? undefined : UNKNOWN_CLIENT) },
  { resource: 'services', type: 'DELETED', who: change => inferDeleter(change) },
  { resource: 'services', fields: RE_DELETION_FIELDS, when: isNewlyTerminating, who: change => inferDeleter(change) },
  // Without that finalizer, the writer could be MetalLB or similar.
  {
    resource: 'services',
    fields: /^(?:status\.loadBalancer|metadata\.finalizers)$/,
    who: ({ object }) => getFinalizerOwner(getFinalizers(object)),
  },
  { resource: 'services', fields: /^status\./, who: () => undefined },
  { resource: 'services', fields: /^(?:spec|metadata)\./, who: UNKNOWN_CLIENT },

  { resource: 'endpointslices', when: isApiServerService, who: 'kube-apiserver' },
  { resource: 'endpointslices', type: 'DELETED', who: change => inferDeleter(change, getSliceManager) },
  { resource: 'endpointslices', who: getSliceManager },

  { resource: 'nodes', type: 'ADDED', who: 'kubelet' },
  { resource: 'nodes', type: 'DELETED', who: change => (hasCloud(change) ? undefined : UNKNOWN_CLIENT) },
  {
    resource: 'nodes',
    fields: RE_DELETION_FIELDS,
    when: isNewlyTerminating,
    who: change => (hasCloud(change) ? undefined : UNKNOWN_CLIENT),
  },
  {
    resource: 'nodes',
    fields: /^status\.conditions\.NetworkUnavailable$/,
    who: ({ object }) =>
      /^(?:RouteCreated|NoRouteCreated)$/.test(findStatusCondition(object, 'NetworkUnavailable')?.reason)
        ? 'node-route-controller'
        : undefined,
  },
  { resource: 'nodes', fields: /^status\.conditions\./, when: isNewlyUnknown, who: 'node-lifecycle-controller' },
  { resource: 'nodes', fields: /^status\.volumesAttached$/, who: 'persistentvolume-attach-detach-controller' },
  { resource: 'nodes', fields: /^status\./, who: 'kubelet' },
  { resource: 'nodes', fields: /^spec\.taints$/, who: inferTaintWriter },
  { resource: 'nodes', fields: /^spec\.providerID$/, who: 'cloud-controller-manager' },
  { resource: 'nodes', fields: /^spec\.podCIDRs?$/, who: 'node-ipam-controller' },
  { resource: 'nodes', fields: /^metadata\.annotations\.node\.alpha\.kubernetes\.io\/ttl$/, who: 'ttl-controller' },
  { resource: 'nodes', fields: /^(?:spec\.unschedulable|metadata\.labels\..*)$/, who: UNKNOWN_CLIENT },
]

/** Returns the component's upstream name, the client's name, or `client`; undefined if the writer is ambiguous. */
export function inferWriter(change: WatchChange): string | undefined {
  const { type, resource, before, object } = change
  const fields = type === 'MODIFIED' && resource !== 'events' ? getChangedFields(before, object) : []
  const rule = RULES.find(
    rule =>
      (!rule.resource || rule.resource === resource) &&
      (!rule.type || rule.type === type) &&
      (!rule.fields || (fields.length > 0 && fields.every(field => rule.fields!.test(field)))) &&
      (!rule.when || rule.when(change)),
  )
  const writer = typeof rule?.who === 'function' ? rule.who(change) : rule?.who
  // Deletions leave no managedFields entry.
  return writer === UNKNOWN_CLIENT && type !== 'DELETED' && !isNewlyTerminating(change)
    ? inferFieldManager(before, object, writer)
    : writer
}
