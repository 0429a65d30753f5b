/**
 * Columns and cells by resource. A `+` marks what only `-o wide` shows.
 *
 * Models pkg/printers/internalversion/printers.go
 */
import type { Doc } from '../status.ts'
import { shortDuration, since } from './duration.ts'
import { podCells } from './pods.ts'
import { endpointsText, serviceCells, sliceCells } from './services.ts'
import { containersText, none, selectorText } from './texts.ts'

/** `cells` gives one a column; `now` in ms since 1970. */
export interface Printer { columns: string[], cells: (object: Doc, now: number) => unknown[] }

/** The name stands first, the age where the columns say. */
function printer(columns: string, between: (object: Doc, now: number) => unknown[]): Printer {
  const names = columns.split('|')
  const age = names.indexOf('Age')
  return {
    columns: names,
    cells(object, now) {
      const cells = [object.metadata.name, ...between(object, now)]
      if (age >= 0)
        cells.splice(age, 0, since(object.metadata.creationTimestamp, now))
      return cells
    },
  }
}

const wide = (spec: Doc) => [...containersText(spec.template.spec), selectorText(spec.selector)]
const yes = (value: unknown) => value ? 'True' : 'False'

function nodeCells({ metadata, spec, status }: Doc): unknown[] {
  const ready = (status.conditions ?? []).find((each: Doc) => each.type === 'Ready')
  const labels: Record<string, string> = metadata.labels ?? {}
  const prefix = 'node-role.kubernetes.io/'
  const roles = Object.entries(labels)
    .flatMap(([key, value]) =>
      key.startsWith(prefix) ? key.slice(prefix.length) || [] : key === 'kubernetes.io/role' ? value || [] : [])
    .sort()
  const address = (type: string) => (status.addresses ?? []).find((each: Doc) => each.type === type)?.address || none
  const { kubeletVersion, osImage, kernelVersion, architecture, containerRuntimeVersion } = status.nodeInfo
  const unknown = '<unknown>'
  return [
    `${ready ? (ready.status === 'True' ? 'Ready' : 'NotReady') : 'Unknown'}`
    + `${spec.unschedulable ? ',SchedulingDisabled' : ''}`,
    [...new Set(roles)].join(',') || none,
    kubeletVersion,
    address('InternalIP'),
    address('ExternalIP'),
    osImage || unknown,
    kernelVersion ? `${kernelVersion}${architecture && ` (${architecture})`}` : unknown,
    containerRuntimeVersion || unknown,
  ]
}

function jobCells({ spec, status }: Doc, now: number): unknown[] {
  const holds = (type: string) =>
    (status.conditions ?? []).some((each: Doc) => each.type === type && each.status === 'True')
  const word = holds('Complete')
    ? 'Complete'
    : holds('Failed')
      ? 'Failed'
      : status.deletionTimestamp
        ? 'Terminating'
        : (['Suspended', 'FailureTarget', 'SuccessCriteriaMet'].find(holds) ?? 'Running')
  const { succeeded = 0, startTime, completionTime } = status
  const completions = spec.completions === undefined
    ? `${succeeded}/1${spec.parallelism > 1 ? ` of ${spec.parallelism}` : ''}`
    : `${succeeded}/${spec.completions}`
  const duration = startTime
    ? shortDuration((completionTime ? Date.parse(completionTime) : now) - Date.parse(startTime))
    : ''
  return [word, completions, duration, ...wide(spec)]
}

function eventCells(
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
  }: Doc,
  now: number,
): unknown[] {
  const first = since(firstTimestamp ?? eventTime, now)
  const last = series ? since(series.lastObservedTime, now) : lastTimestamp ? since(lastTimestamp, now) : first
  const [component, host] = source?.component
    ? [source.component, source.host]
    : [reportingComponent, reportingInstance]
  const about = involvedObject.kind
    ? `${involvedObject.kind.toLowerCase()}/${involvedObject.name}`
    : involvedObject.name
  return [
    last,
    type,
    reason,
    about,
    involvedObject.fieldPath ?? '',
    host ? `${component}, ${host}` : component,
    (message ?? '').trim(),
    first,
    series?.count ?? (count || 1),
    metadata.name,
  ]
}

function listed(subjects: Doc[] = [], kind: string) {
  return subjects
    .filter(each => each.kind === kind)
    .map(each => (each.namespace ? `${each.namespace}/${each.name}` : each.name))
    .join(', ')
}
const binding = printer('Name|Role|Age|+Users|+Groups|+ServiceAccounts', ({ roleRef, subjects }) => [
  `${roleRef.kind}/${roleRef.name}`,
  ...['User', 'Group', 'ServiceAccount'].map(kind => listed(subjects, kind)),
])

const modes: Record<string, string> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
}
function accessModes(list: string[] = []) {
  return Object.keys(modes)
    .filter(mode => list.includes(mode))
    .map(mode => modes[mode])
    .join(',')
}
const phase = ({ metadata, status }: Doc) => metadata.deletionTimestamp ? 'Terminating' : status.phase
const unset = '<unset>'

function metricText({ type, resource }: Doc, current: Doc[]): string {
  const now = current.find(each => each.resource?.name === resource?.name)?.resource.current
  const { averageUtilization, averageValue } = resource?.target ?? {}
  return type !== 'Resource'
    ? '<unknown>'
    : `${resource.name}: ${now?.averageUtilization === undefined ? (now?.averageValue ?? '<unknown>') : `${now.averageUtilization}%`}/${averageUtilization === undefined ? averageValue : `${averageUtilization}%`}`
}

function scalerCells({ spec, status }: Doc): unknown[] {
  const texts = (spec.metrics ?? []).map((each: Doc) => metricText(each, status.currentMetrics ?? []))
  const targets = `${texts.slice(0, 2).join(', ')}${texts.length > 2 ? ` + ${texts.length - 2} more...` : ''}`
  return [
    `${spec.scaleTargetRef.kind}/${spec.scaleTargetRef.name}`,
    targets || none,
    spec.minReplicas ?? unset,
    spec.maxReplicas,
    status.currentReplicas ?? 0,
  ]
}

const size = ({ data = {}, binaryData = {} }: Doc) => Object.keys(data).length + Object.keys(binaryData).length

/** Kinds without an entry have a name and a time of creation. */
export const printers: Record<string, Printer> = {
  pods: {
    columns: 'Name|Ready|Status|Restarts|Age|+IP|+Node|+Nominated Node|+Readiness Gates'.split('|'),
    cells: podCells,
  },
  nodes: printer(
    'Name|Status|Roles|Age|Version|+Internal-IP|+External-IP|+OS-Image|+Kernel-Version|+Container-Runtime',
    nodeCells,
  ),
  services: printer('Name|Type|Cluster-IP|External-IP|Port(s)|Age|+Selector', serviceCells),
  endpoints: printer('Name|Endpoints|Age', object => [endpointsText(object)]),
  endpointslices: printer('Name|AddressType|Ports|Endpoints|Age', object => [
    object.addressType,
    ...sliceCells(object),
  ]),
  deployments: printer('Name|Ready|Up-to-date|Available|Age|+Containers|+Images|+Selector', ({ spec, status }) => [
    `${status.readyReplicas ?? 0}/${spec.replicas}`,
    status.updatedReplicas ?? 0,
    status.availableReplicas ?? 0,
    ...wide(spec),
  ]),
  replicasets: printer('Name|Desired|Current|Ready|Age|+Containers|+Images|+Selector', ({ spec, status }) => [
    spec.replicas,
    status.replicas,
    status.readyReplicas ?? 0,
    ...wide(spec),
  ]),
  statefulsets: printer('Name|Ready|Age|+Containers|+Images', ({ spec, status }) => [
    `${status.readyReplicas ?? 0}/${spec.replicas}`,
    ...containersText(spec.template.spec),
  ]),
  daemonsets: printer(
    'Name|Desired|Current|Ready|Up-to-date|Available|Node Selector|Age|+Containers|+Images|+Selector',
    ({ spec, status }) => [
      status.desiredNumberScheduled,
      status.currentNumberScheduled,
      status.numberReady,
      status.updatedNumberScheduled ?? 0,
      status.numberAvailable ?? 0,
      selectorText({ matchLabels: spec.template.spec.nodeSelector }),
      ...wide(spec),
    ],
  ),
  jobs: printer(
    'Name|Status|Completions|Duration|Age|+Containers|+Images|+Selector',
    ({ metadata, spec, status }, now) =>
      jobCells({ spec, status: { ...status, deletionTimestamp: metadata.deletionTimestamp } }, now),
  ),
  cronjobs: printer(
    'Name|Schedule|Timezone|Suspend|Active|Last Schedule|Age|+Containers|+Images|+Selector',
    ({ spec, status }, now) => [
      spec.schedule,
      spec.timeZone ?? none,
      yes(spec.suspend),
      (status.active ?? []).length,
      status.lastScheduleTime ? since(status.lastScheduleTime, now) : none,
      ...wide(spec.jobTemplate.spec),
    ],
  ),
  namespaces: printer('Name|Status|Age', ({ status }) => [status.phase]),
  serviceaccounts: printer('Name|Age', () => []),
  leases: printer('Name|Holder|Age', ({ spec }) => [spec.holderIdentity ?? '']),
  configmaps: printer('Name|Data|Age', object => [size(object)]),
  secrets: printer('Name|Type|Data|Age', object => [object.type, size(object)]),
  events: {
    columns: 'Last Seen|Type|Reason|Object|+Subobject|+Source|Message|+First Seen|+Count|+Name'.split('|'),
    cells: eventCells,
  },
  priorityclasses: printer(
    'Name|Value|Global-Default|Age|PreemptionPolicy',
    ({ value, globalDefault = false, preemptionPolicy }) => [value, globalDefault, preemptionPolicy],
  ),
  poddisruptionbudgets: printer('Name|Min Available|Max Unavailable|Allowed Disruptions|Age', ({ spec, status }) => [
    String(spec.minAvailable ?? 'N/A'),
    String(spec.maxUnavailable ?? 'N/A'),
    status.disruptionsAllowed,
  ]),
  horizontalpodautoscalers: printer('Name|Reference|Targets|MinPods|MaxPods|Replicas|Age', scalerCells),
  rolebindings: binding,
  clusterrolebindings: binding,
  controllerrevisions: printer('Name|Controller|Revision|Age', ({ metadata, revision }) => {
    const owner = metadata.ownerReferences?.find((each: Doc) => each.controller)
    return [owner ? `${owner.kind.toLowerCase()}.${owner.apiVersion.split('/')[0]}/${owner.name}` : none, revision]
  }),
  resourcequotas: printer('Name|Request|Limit|Age', ({ status }) => {
    const lists: [string[], string[]] = [[], []]
    for (const name of Object.keys(status.hard ?? {}).sort())
      lists[Number(name.startsWith('limits.'))]!.push(`${name}: ${status.used?.[name] ?? '0'}/${status.hard[name]}`)
    return lists.map(list => list.join(', '))
  }),
  persistentvolumes: printer(
    'Name|Capacity|Access Modes|Reclaim Policy|Status|'
    + 'Claim|StorageClass|VolumeAttributesClass|Reason|Age|+VolumeMode',
    object => [
      object.spec.capacity?.storage ?? '',
      accessModes(object.spec.accessModes),
      object.spec.persistentVolumeReclaimPolicy,
      phase(object),
      object.spec.claimRef ? `${object.spec.claimRef.namespace}/${object.spec.claimRef.name}` : '',
      object.spec.storageClassName ?? '',
      object.spec.volumeAttributesClassName ?? unset,
      object.status.reason ?? '',
      object.spec.volumeMode,
    ],
  ),
  persistentvolumeclaims: printer(
    'Name|Status|Volume|Capacity|Access Modes|StorageClass|VolumeAttributesClass|Age|+VolumeMode',
    object => [
      phase(object),
      object.spec.volumeName ?? '',
      object.status.capacity?.storage ?? '',
      accessModes(object.status.accessModes),
      object.spec.storageClassName ?? '',
      object.spec.volumeAttributesClassName ?? unset,
      object.spec.volumeMode,
    ],
  ),
  ingressclasses: printer('Name|Controller|Parameters|Age', ({ spec }) => [
    spec.controller ?? '',
    spec.parameters ? `${spec.parameters.kind}/${spec.parameters.name}` : none,
  ]),
  networkpolicies: printer('Name|Pod-Selector|Age', ({ spec }) => [selectorText(spec.podSelector)]),
  ingresses: printer('Name|Class|Hosts|Address|Ports|Age', ({ spec, status }) => {
    const hosts = (spec.rules ?? []).map((rule: Doc) => rule.host).filter(Boolean)
    return [
      spec.ingressClassName ?? none,
      hosts.join(',') || '*',
      (status.loadBalancer?.ingress ?? []).map((each: Doc) => each.ip || each.hostname).join(','),
      spec.tls?.length ? '80, 443' : '80',
    ]
  }),
  storageclasses: printer(
    'Name|Provisioner|ReclaimPolicy|VolumeBindingMode|AllowVolumeExpansion|Age',
    ({ provisioner, reclaimPolicy, volumeBindingMode, allowVolumeExpansion = false }) => [
      provisioner,
      reclaimPolicy,
      volumeBindingMode,
      allowVolumeExpansion,
    ],
  ),
}
