/**
 * Table columns and cells by resource. A `+` marks columns that only `-o wide` shows.
 * Models pkg/printers/internalversion/printers.go
 */
import type {
  ConfigMap,
  ControllerRevision,
  CoreEvent,
  CronJob,
  DaemonSet,
  Deployment,
  Endpoints,
  EndpointSlice,
  HorizontalPodAutoscaler,
  Ingress,
  IngressClass,
  Job,
  KubernetesObject,
  Lease,
  MetricSpec,
  MetricStatus,
  MetricValue,
  Namespace,
  NetworkPolicy,
  Node,
  PersistentVolume,
  PersistentVolumeClaim,
  PodDisruptionBudget,
  PriorityClass,
  ReplicaSet,
  ResourceQuota,
  RoleBinding,
  Secret,
  Service,
  StatefulSet,
  StorageClass,
  Stored,
  Subject,
} from '../../objects.ts'
import type { Unstructured } from '../status-errors.ts'
import { formatAge, formatHumanDuration } from './duration.ts'
import { formatContainers, formatLabelSelector, none } from './format-cells.ts'
import { getPodCells } from './pods.ts'
import { formatEndpoints, getEndpointSliceCells, getServiceCells } from './services.ts'

/** `cells` returns one value per column. `now` is Unix time in ms. */
export interface TablePrinter {
  columns: string[]
  // oxlint-disable-next-line typescript/method-signature-style -- a method lets each printer take the type of its own kind
  cells(object: Unstructured, now: number): unknown[]
}

/** Creates a printer that fills in the Name and Age cells itself. */
function definePrinter<T extends KubernetesObject>(
  columns: string,
  getCells: (object: Stored<T>, now: number) => unknown[],
): TablePrinter {
  const names = columns.split('|')
  const age = names.indexOf('Age')
  return {
    columns: names,
    cells(object: Stored<T>, now) {
      const cells = [object.metadata.name, ...getCells(object, now)]
      if (age >= 0) cells.splice(age, 0, formatAge(object.metadata.creationTimestamp, now))
      return cells
    },
  }
}

const getWideCells = (spec: Stored<ReplicaSet>['spec']) => [
  ...formatContainers(spec.template!.spec),
  formatLabelSelector(spec.selector),
]
const formatBoolean = (value: unknown) => (value ? 'True' : 'False')

function getNodeCells({ metadata, spec, status }: Stored<Node>): unknown[] {
  const ready = (status.conditions ?? []).find(({ type }) => type === 'Ready')
  const labels = metadata.labels ?? {}
  const prefix = 'node-role.kubernetes.io/'
  const roles = Object.entries(labels)
    .flatMap(([key, value]) =>
      key.startsWith(prefix) ? key.slice(prefix.length) || [] : key === 'kubernetes.io/role' ? value || [] : [],
    )
    .sort()
  const findAddress = (type: string) => (status.addresses ?? []).find(address => address.type === type)?.address || none
  const { kubeletVersion, osImage, kernelVersion, architecture, containerRuntimeVersion } = status.nodeInfo!
  const unknown = '<unknown>'
  return [
    `${ready ? (ready.status === 'True' ? 'Ready' : 'NotReady') : 'Unknown'}` +
      `${spec.unschedulable ? ',SchedulingDisabled' : ''}`,
    [...new Set(roles)].join(',') || none,
    kubeletVersion,
    findAddress('InternalIP'),
    findAddress('ExternalIP'),
    osImage || unknown,
    kernelVersion ? `${kernelVersion}${architecture && ` (${architecture})`}` : unknown,
    containerRuntimeVersion || unknown,
  ]
}

function getJobStatusText({ metadata, status }: Stored<Job>): string {
  const hasCondition = (type: string) =>
    (status.conditions ?? []).some(condition => condition.type === type && condition.status === 'True')
  const outcome = ['Complete', 'Failed'].find(hasCondition)
  if (outcome) return outcome
  if (metadata.deletionTimestamp) return 'Terminating'
  return ['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find(hasCondition) ?? 'Running'
}

function getJobCells(job: Stored<Job>, now: number): unknown[] {
  const { spec, status } = job
  const statusText = getJobStatusText(job)
  const { succeeded = 0, startTime, completionTime } = status
  const completions =
    spec.completions === undefined
      ? `${succeeded}/1${(spec.parallelism ?? 0) > 1 ? ` of ${spec.parallelism}` : ''}`
      : `${succeeded}/${spec.completions}`
  const duration = startTime
    ? formatHumanDuration((completionTime ? Date.parse(completionTime) : now) - Date.parse(startTime))
    : ''
  return [statusText, completions, duration, ...getWideCells(spec)]
}

function getEventCells(
  {
    metadata,
    type,
    reason,
    message,
    involvedObject,
    source,
    reportingComponent,
    reportingInstance,
    firstTimestamp,
    lastTimestamp,
    eventTime,
    series,
    count,
  }: CoreEvent,
  now: number,
): unknown[] {
  const first = formatAge(firstTimestamp ?? eventTime, now)
  const last = series ? formatAge(series.lastObservedTime, now) : lastTimestamp ? formatAge(lastTimestamp, now) : first
  const component = source?.component || reportingComponent || ''
  const host = source?.host || reportingInstance
  const kind = involvedObject.kind?.toLowerCase() ?? ''
  const target = involvedObject.name ? `${kind}/${involvedObject.name}` : kind
  return [
    last,
    type,
    reason,
    target,
    involvedObject.fieldPath ?? '',
    host ? `${component}, ${host}` : component,
    (message ?? '').trim(),
    first,
    series?.count ?? (count || 1),
    metadata.name,
  ]
}

function formatSubjects(subjects: Subject[] = [], kind: string) {
  return subjects
    .filter(each => each.kind === kind)
    .map(each => (each.namespace ? `${each.namespace}/${each.name}` : each.name))
    .join(', ')
}
const binding = definePrinter<RoleBinding>('Name|Role|Age|+Users|+Groups|+ServiceAccounts', ({ roleRef, subjects }) => [
  `${roleRef.kind}/${roleRef.name}`,
  ...['User', 'Group', 'ServiceAccount'].map(kind => formatSubjects(subjects, kind)),
])

const modes: Record<string, string> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
}
function formatAccessModes(list: string[] = []) {
  return Object.keys(modes)
    .filter(mode => list.includes(mode))
    .map(mode => modes[mode])
    .join(',')
}
const getPhase = ({ metadata, status }: Stored<PersistentVolume> | Stored<PersistentVolumeClaim>) =>
  metadata.deletionTimestamp ? 'Terminating' : status.phase
const unset = '<unset>'

function formatMetricValue({ averageUtilization, averageValue }: MetricValue = {}): string | undefined {
  return averageUtilization === undefined ? averageValue : `${averageUtilization}%`
}

function formatMetric(metric: MetricSpec, currentMetrics: MetricStatus[]): string {
  const { type, resource, containerResource, pods, object, external } = metric
  // The cluster has no custom, external or per-container metrics, so their current value is never known.
  const target = (pods ?? object ?? external)?.target
  if (target?.averageValue) return `<unknown>/${target.averageValue}${pods ? '' : ' (avg)'}`
  if (target?.value) return `<unknown>/${target.value}`
  if (containerResource) return `${containerResource.name}: <unknown>/${formatMetricValue(containerResource.target)}`

  if (type !== 'Resource' || !resource) return '<unknown>'
  const current = currentMetrics.find(each => each.resource?.name === resource.name)?.resource?.current
  return `${resource.name}: ${formatMetricValue(current) ?? '<unknown>'}/${formatMetricValue(resource.target)}`
}

function getAutoscalerCells({ spec, status }: Stored<HorizontalPodAutoscaler>): unknown[] {
  const texts = (spec.metrics ?? []).map(metric => formatMetric(metric, status.currentMetrics ?? []))
  const targets = `${texts.slice(0, 2).join(', ')}${texts.length > 2 ? ` + ${texts.length - 2} more...` : ''}`
  return [
    `${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`,
    targets || none,
    spec.minReplicas ?? unset,
    spec.maxReplicas,
    status.currentReplicas ?? 0,
  ]
}

const countDataKeys = ({ data = {}, binaryData = {} }: ConfigMap) =>
  Object.keys(data).length + Object.keys(binaryData).length

/** Kinds without a printer show their name and creation time. */
export const printers: Record<string, TablePrinter> = {
  pods: {
    columns: 'Name|Ready|Status|Restarts|Age|+IP|+Node|+Nominated Node|+Readiness Gates'.split('|'),
    cells: getPodCells,
  },
  nodes: definePrinter<Node>(
    'Name|Status|Roles|Age|Version|+Internal-IP|+External-IP|+OS-Image|+Kernel-Version|+Container-Runtime',
    getNodeCells,
  ),
  services: definePrinter<Service>('Name|Type|Cluster-IP|External-IP|Port(s)|Age|+Selector', getServiceCells),
  endpoints: definePrinter<Endpoints>('Name|Endpoints|Age', object => [formatEndpoints(object)]),
  endpointslices: definePrinter<EndpointSlice>('Name|AddressType|Ports|Endpoints|Age', object => [
    object.addressType,
    ...getEndpointSliceCells(object),
  ]),
  deployments: definePrinter<Deployment>(
    'Name|Ready|Up-to-date|Available|Age|+Containers|+Images|+Selector',
    ({ spec, status }) => [
      `${status.readyReplicas ?? 0}/${spec.replicas}`,
      status.updatedReplicas ?? 0,
      status.availableReplicas ?? 0,
      ...getWideCells(spec),
    ],
  ),
  replicasets: definePrinter<ReplicaSet>(
    'Name|Desired|Current|Ready|Age|+Containers|+Images|+Selector',
    ({ spec, status }) => [spec.replicas, status.replicas, status.readyReplicas ?? 0, ...getWideCells(spec)],
  ),
  statefulsets: definePrinter<StatefulSet>('Name|Ready|Age|+Containers|+Images', ({ spec, status }) => [
    `${status.readyReplicas ?? 0}/${spec.replicas}`,
    ...formatContainers(spec.template.spec),
  ]),
  daemonsets: definePrinter<DaemonSet>(
    'Name|Desired|Current|Ready|Up-to-date|Available|Node Selector|Age|+Containers|+Images|+Selector',
    ({ spec, status }) => [
      status.desiredNumberScheduled,
      status.currentNumberScheduled,
      status.numberReady,
      status.updatedNumberScheduled ?? 0,
      status.numberAvailable ?? 0,
      formatLabelSelector({ matchLabels: spec.template.spec.nodeSelector }),
      ...getWideCells(spec),
    ],
  ),
  jobs: definePrinter<Job>('Name|Status|Completions|Duration|Age|+Containers|+Images|+Selector', getJobCells),
  cronjobs: definePrinter<CronJob>(
    'Name|Schedule|Timezone|Suspend|Active|Last Schedule|Age|+Containers|+Images|+Selector',
    ({ spec, status }, now) => [
      spec.schedule,
      spec.timeZone ?? none,
      formatBoolean(spec.suspend),
      (status.active ?? []).length,
      status.lastScheduleTime ? formatAge(status.lastScheduleTime, now) : none,
      ...getWideCells(spec.jobTemplate.spec),
    ],
  ),
  namespaces: definePrinter<Namespace>('Name|Status|Age', ({ status }) => [status.phase]),
  serviceaccounts: definePrinter('Name|Age', () => []),
  leases: definePrinter<Lease>('Name|Holder|Age', ({ spec }) => [spec.holderIdentity ?? '']),
  configmaps: definePrinter<ConfigMap>('Name|Data|Age', object => [countDataKeys(object)]),
  secrets: definePrinter<Secret>('Name|Type|Data|Age', object => [object.type, countDataKeys(object)]),
  events: {
    columns: 'Last Seen|Type|Reason|Object|+Subobject|+Source|Message|+First Seen|+Count|+Name'.split('|'),
    cells: getEventCells,
  },
  priorityclasses: definePrinter<PriorityClass>(
    'Name|Value|Global-Default|Age|PreemptionPolicy',
    ({ value, globalDefault = false, preemptionPolicy }) => [value, globalDefault, preemptionPolicy],
  ),
  poddisruptionbudgets: definePrinter<PodDisruptionBudget>(
    'Name|Min Available|Max Unavailable|Allowed Disruptions|Age',
    ({ spec, status }) => [
      String(spec.minAvailable ?? 'N/A'),
      String(spec.maxUnavailable ?? 'N/A'),
      status.disruptionsAllowed,
    ],
  ),
  horizontalpodautoscalers: definePrinter<HorizontalPodAutoscaler>(
    'Name|Reference|Targets|MinPods|MaxPods|Replicas|Age',
    getAutoscalerCells,
  ),
  rolebindings: binding,
  clusterrolebindings: binding,
  controllerrevisions: definePrinter<ControllerRevision>('Name|Controller|Revision|Age', ({ metadata, revision }) => {
    const owner = metadata.ownerReferences?.find(({ controller }) => controller)
    return [owner ? `${owner.kind.toLowerCase()}.${owner.apiVersion.split('/')[0]}/${owner.name}` : none, revision]
  }),
  resourcequotas: definePrinter<ResourceQuota>('Name|Request|Limit|Age', ({ status }) => {
    const lists: [string[], string[]] = [[], []]
    for (const name of Object.keys(status.hard ?? {}).sort())
      lists[Number(name.startsWith('limits.'))]!.push(`${name}: ${status.used?.[name] ?? '0'}/${status.hard![name]}`)
    return lists.map(list => list.join(', '))
  }),
  persistentvolumes: definePrinter<PersistentVolume>(
    'Name|Capacity|Access Modes|Reclaim Policy|Status|' +
      'Claim|StorageClass|VolumeAttributesClass|Reason|Age|+VolumeMode',
    object => [
      object.spec.capacity?.storage ?? '',
      formatAccessModes(object.spec.accessModes),
      object.spec.persistentVolumeReclaimPolicy,
      getPhase(object),
      object.spec.claimRef ? `${object.spec.claimRef.namespace ?? ''}/${object.spec.claimRef.name ?? ''}` : '',
      object.spec.storageClassName ?? '',
      object.spec.volumeAttributesClassName ?? unset,
      object.status.reason ?? '',
      object.spec.volumeMode,
    ],
  ),
  persistentvolumeclaims: definePrinter<PersistentVolumeClaim>(
    'Name|Status|Volume|Capacity|Access Modes|StorageClass|VolumeAttributesClass|Age|+VolumeMode',
    object => [
      getPhase(object),
      object.spec.volumeName ?? '',
      object.status.capacity?.storage ?? '',
      formatAccessModes(object.status.accessModes),
      object.spec.storageClassName ?? '',
      object.spec.volumeAttributesClassName ?? unset,
      object.spec.volumeMode,
    ],
  ),
  ingressclasses: definePrinter<IngressClass>('Name|Controller|Parameters|Age', ({ spec }) => [
    spec.controller ?? '',
    spec.parameters ? `${spec.parameters.kind}/${spec.parameters.name}` : none,
  ]),
  networkpolicies: definePrinter<NetworkPolicy>('Name|Pod-Selector|Age', ({ spec }) => [
    formatLabelSelector(spec.podSelector),
  ]),
  ingresses: definePrinter<Ingress>('Name|Class|Hosts|Address|Ports|Age', ({ spec, status }) => {
    const hosts = (spec.rules ?? []).map(rule => rule.host).filter(Boolean)
    return [
      spec.ingressClassName ?? none,
      hosts.join(',') || '*',
      (status.loadBalancer?.ingress ?? []).map(({ ip, hostname }) => ip || hostname).join(','),
      spec.tls?.length ? '80, 443' : '80',
    ]
  }),
  storageclasses: definePrinter<StorageClass>(
    'Name|Provisioner|ReclaimPolicy|VolumeBindingMode|AllowVolumeExpansion|Age',
    ({ provisioner, reclaimPolicy, volumeBindingMode, allowVolumeExpansion = false }) => [
      provisioner,
      reclaimPolicy,
      volumeBindingMode,
      allowVolumeExpansion,
    ],
  ),
}
