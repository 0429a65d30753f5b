/** The allowlist: the fields of manifests and short forms that scheduling reads, or that get a warning. */
import type { FieldFilter } from '#scenes/input'
import { closestMatch } from 'leven'
import {
  isObject,
  keepDigest,
  keepEach,
  keepFields,
  keepMap,
  keepOnlyFields,
  keepScalar,
  keepScalars,
  redact,
} from '#scenes/input'

export const REQUIRED = 'requiredDuringSchedulingIgnoredDuringExecution'
export const PREFERRED = 'preferredDuringSchedulingIgnoredDuringExecution'

/** A site publishes that a pod has it, but not its value. */
export const MIRROR_ANNOTATION = 'kubernetes.io/config.mirror'
/** Deprecated, but it still overrides `storageClassName`. */
export const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class'
export const NO_PROVISIONER = 'kubernetes.io/no-provisioner'

export const MAX_NODES = 50
/** Further replicas aren't scheduled. */
export const MAX_REPLICAS = 5

export const MAX_RUNNING_PODS = 300

export const WORKLOAD_KINDS = ['Deployment', 'ReplicaSet', 'StatefulSet', 'DaemonSet']
export const STORAGE_KINDS = ['PersistentVolume', 'PersistentVolumeClaim', 'StorageClass']
/** What `pod` can be. Beside a kind of an earlier group, a later one is ignored, such as a Deployment's ReplicaSet. */
export const SCHEDULED_KINDS = [['Pod', 'Deployment'], ['StatefulSet'], ['DaemonSet', 'ReplicaSet']]

/** A short form has no kind. */
export function findScheduledKinds(kinds: readonly unknown[]): string[] {
  return SCHEDULED_KINDS.find(group => kinds.some((kind = 'Pod') => group.includes(kind as string))) ?? []
}

const FINISHED_PHASES: unknown[] = ['Succeeded', 'Failed']

/** The volume sources that the scheduler's plugins read, apart from claims. */
const SCHEDULED_VOLUMES = [
  'ephemeral',
  'image',
  'awsElasticBlockStore',
  'azureDisk',
  'cinder',
  'gcePersistentDisk',
  'iscsi',
  'portworxVolume',
  'rbd',
  'vsphereVolume',
]

/** Dropping one of these because it is misspelled or badly indented would change the result. */
const DECIDING_FIELDS = [
  'affinity',
  'labels',
  'limits',
  'nodeAffinity',
  'nodeSelector',
  'podAffinity',
  'podAntiAffinity',
  'priorityClassName',
  'replicas',
  'requests',
  'resources',
  'taints',
  'tolerations',
  'topologySpreadConstraints',
  'unschedulable',
]

function isMisplaced(name: string): boolean {
  return closestMatch(name, DECIDING_FIELDS, { maxDistance: 2 }) !== undefined
}

/** Whether a short form's field is a resource other than `cpu` and `memory`, such as `nvidia.com/gpu`. */
export function isOtherResource(name: string): boolean {
  return name.includes('/') || name === 'ephemeral-storage'
}

function keepShortForm(filters: Record<string, FieldFilter>): FieldFilter {
  return value => {
    const resources = isObject(value) ? Object.keys(value).filter(isOtherResource) : []
    return keepOnlyFields({ ...filters, ...keepScalars('cpu', 'memory', ...resources) })(value)
  }
}

/** A node reports an untagged image as `:latest`. */
function keepPodImage(image: unknown): unknown {
  const isUntagged = typeof image === 'string' && image.lastIndexOf(':') <= image.lastIndexOf('/')
  return keepDigest(isUntagged ? `${image}:latest` : image)
}

function keepHostIp(address: unknown): unknown {
  return address === '0.0.0.0' || address === '' ? address : keepDigest(address)
}

/** An empty string has a meaning of its own, such as any key or no class. YAML reads an unquoted `true` as a boolean. */
export function keepDigestUnlessEmpty(value: unknown): unknown {
  if (value === '') return value
  return keepDigest(typeof value === 'object' ? value : String(value))
}

function keepAnnotation(name: string, filter: FieldFilter): FieldFilter {
  return value => (isObject(value) && typeof value[name] === 'string' ? { [name]: filter(value[name]) } : undefined)
}

const keepStrings = keepEach(keepScalar)
const keepRequirements = keepEach(keepOnlyFields({ ...keepScalars('key', 'operator'), values: keepStrings }))
const keepSelector = keepOnlyFields({ matchLabels: keepMap, matchExpressions: keepRequirements })
const keepNodeTerm = keepOnlyFields({ matchExpressions: keepRequirements, matchFields: keepRequirements })
const keepPodTerm = keepOnlyFields({
  topologyKey: keepScalar,
  labelSelector: keepSelector,
  namespaces: keepStrings,
  namespaceSelector: keepSelector,
  matchLabelKeys: redact,
  mismatchLabelKeys: redact,
})
const keepPodAffinity = keepOnlyFields({
  [REQUIRED]: keepEach(keepPodTerm),
  [PREFERRED]: keepEach(keepOnlyFields({ weight: keepScalar, podAffinityTerm: keepPodTerm })),
})
const keepNodeSelector = keepOnlyFields({ nodeSelectorTerms: keepEach(keepNodeTerm) })
const keepNodeAffinity = keepOnlyFields({
  [REQUIRED]: keepNodeSelector,
  [PREFERRED]: keepEach(keepOnlyFields({ weight: keepScalar, preference: keepNodeTerm })),
})
const keepSpreadConstraint = keepOnlyFields({
  ...keepScalars('maxSkew', 'topologyKey', 'whenUnsatisfiable', 'minDomains', 'nodeAffinityPolicy', 'nodeTaintsPolicy'),
  labelSelector: keepSelector,
  matchLabelKeys: redact,
})

const POD_AFFINITIES = { podAffinity: keepPodAffinity, podAntiAffinity: keepPodAffinity }
const PLACEMENT = {
  tolerations: keepEach(keepOnlyFields(keepScalars('key', 'operator', 'value', 'effect', 'tolerationSeconds'))),
  nodeSelector: keepMap,
  affinity: keepOnlyFields({ nodeAffinity: keepNodeAffinity, ...POD_AFFINITIES }),
  topologySpreadConstraints: keepEach(keepSpreadConstraint),
}

const keepResources = keepFields({ requests: keepMap, limits: keepMap }, name => name !== 'claims')
const CONTAINER = {
  resources: keepResources,
  ports: keepEach(keepFields({ ...keepScalars('containerPort', 'hostPort', 'protocol'), hostIP: keepHostIp })),
  restartPolicy: keepScalar,
}
const POD_SPEC = {
  ...keepScalars('nodeName', 'hostNetwork', 'priority', 'priorityClassName'),
  overhead: keepMap,
  resources: keepResources,
}

const keepNewContainers = keepEach(keepFields({ ...CONTAINER, image: keepPodImage }, isMisplaced))
const keepNewPodSpec = keepFields(
  {
    ...POD_SPEC,
    ...PLACEMENT,
    ...keepScalars('preemptionPolicy', 'schedulerName'),
    os: keepFields(keepScalars('name')),
    containers: keepNewContainers,
    initContainers: keepNewContainers,
    volumes: keepEach(
      keepFields({
        ...Object.fromEntries(SCHEDULED_VOLUMES.map(source => [source, redact])),
        persistentVolumeClaim: keepFields({ claimName: keepDigest }),
      }),
    ),
    resourceClaims: keepEach(redact),
    schedulingGates: keepEach(redact),
    schedulingGroup: redact,
    runtimeClassName: redact,
  },
  isMisplaced,
)

const POD_METADATA = { ...keepScalars('name', 'generateName', 'namespace'), labels: keepMap }

const keepNewPod = keepFields({ metadata: keepFields(POD_METADATA, isMisplaced), spec: keepNewPodSpec }, isMisplaced)

const keepTemplate = keepFields(
  { metadata: keepFields({ labels: keepMap }, isMisplaced), spec: keepNewPodSpec },
  isMisplaced,
)

function keepWorkload(specFilters: Record<string, FieldFilter> = {}): FieldFilter {
  const spec = { replicas: keepScalar, selector: keepSelector, template: keepTemplate, ...specFilters }
  return keepFields(
    { metadata: keepFields(keepScalars('name', 'namespace')), spec: keepFields(spec, isMisplaced) },
    isMisplaced,
  )
}

const keepStatefulSet = keepWorkload({
  podManagementPolicy: keepScalar,
  ordinals: keepFields({ start: redact }),
  volumeClaimTemplates: keepEach(redact),
})

const keepHashedToleration = keepFields({
  ...keepScalars('operator', 'effect', 'tolerationSeconds'),
  key: keepDigestUnlessEmpty,
  value: keepDigestUnlessEmpty,
})

/** A running pod needs only the tolerations that prevent its eviction. Their keys and values become hashes. */
function keepNoExecuteTolerations(tolerations: unknown): unknown {
  return [tolerations]
    .flat()
    .filter(toleration => isObject(toleration) && (!toleration.effect || toleration.effect === 'NoExecute'))
    .map(keepHashedToleration)
}

/** Of the rules that placed a running pod, only its affinity to other pods and what prevents its eviction matter. */
const keepActivePod = keepFields({
  metadata: keepFields({
    ...POD_METADATA,
    annotations: keepAnnotation(MIRROR_ANNOTATION, redact),
    deletionTimestamp: redact,
  }),
  spec: keepFields({
    ...POD_SPEC,
    containers: keepEach(keepFields(CONTAINER)),
    initContainers: keepEach(keepFields(CONTAINER)),
    affinity: keepFields(POD_AFFINITIES),
    tolerations: keepNoExecuteTolerations,
  }),
  status: keepFields(keepScalars('phase', 'startTime')),
})

/** The scheduler ignores a finished pod. */
export function isFinishedPod(pod: unknown): boolean {
  return isObject(pod) && isObject(pod.status) && FINISHED_PHASES.includes(pod.status.phase)
}

/** Such as a Deployment's old ReplicaSets. */
export function isScaledToZero(workload: unknown): boolean {
  return isObject(workload) && isObject(workload.spec) && workload.spec.replicas === 0
}

function keepUnlessScaledToZero(filter: FieldFilter): FieldFilter {
  return value => (isScaledToZero(value) ? { spec: { replicas: 0 } } : filter(value))
}

function keepListedPod(pod: unknown): unknown {
  return isFinishedPod(pod) ? keepFields({ status: keepFields({ phase: keepScalar }) })(pod) : keepActivePod(pod)
}

const keepTaints = keepEach(keepFields(keepScalars('key', 'value', 'effect')))
const keepNodeStatus = keepFields({
  allocatable: keepMap,
  capacity: keepMap,
  conditions: keepEach(keepFields(keepScalars('type', 'status'))),
  images: keepEach(keepFields({ names: keepEach(keepDigest), sizeBytes: keepScalar })),
})
const keepNode = keepFields(
  {
    metadata: keepFields({ name: keepScalar, labels: keepMap }, isMisplaced),
    spec: keepFields({ unschedulable: keepScalar, taints: keepTaints }, isMisplaced),
    status: keepNodeStatus,
  },
  isMisplaced,
)

const keepPriorityClass = keepFields({
  ...keepScalars('value', 'globalDefault', 'preemptionPolicy'),
  metadata: keepFields({ name: keepScalar }),
})

const ZONE_LABELS = ['topology.kubernetes.io', 'failure-domain.beta.kubernetes.io'].flatMap(prefix => [
  `${prefix}/zone`,
  `${prefix}/region`,
])

const CLAIM_NAME = { name: keepDigest, namespace: keepDigest }
const STORAGE_SPEC = { accessModes: keepStrings, storageClassName: keepDigestUnlessEmpty, volumeMode: keepScalar }

const keepSize = keepFields({ storage: keepScalar })
const keepClassAnnotation = keepAnnotation(CLASS_ANNOTATION, keepDigestUnlessEmpty)
const keepVolume = keepFields(
  {
    metadata: keepFields({
      name: keepDigest,
      annotations: keepClassAnnotation,
      labels: keepFields(Object.fromEntries(ZONE_LABELS.map(key => [key, redact]))),
    }),
    spec: keepFields(
      {
        ...STORAGE_SPEC,
        capacity: keepSize,
        claimRef: keepFields(CLAIM_NAME),
        nodeAffinity: keepOnlyFields({ required: keepNodeSelector }),
      },
      isMisplaced,
    ),
  },
  isMisplaced,
)
const keepClaim = keepFields({
  metadata: keepFields({ ...CLAIM_NAME, annotations: keepClassAnnotation }),
  spec: keepFields({
    ...STORAGE_SPEC,
    volumeName: keepDigestUnlessEmpty,
    resources: keepFields({ requests: keepSize }),
  }),
})
const keepStorageClass = keepFields({
  metadata: keepFields({ name: keepDigest }),
  provisioner: name => (name === NO_PROVISIONER ? name : redact(name)),
  volumeBindingMode: keepScalar,
})

/** Keeps only whether there is a status, which shows that the object comes from a cluster. */
const keepHasStatus = keepFields({
  status: status => status === true || (isObject(status) && Object.keys(status).length > 0),
})

/** What both `pod` and `pods` take, besides Pods. */
const SHARED_MANIFESTS = {
  Deployment: keepWorkload(),
  ReplicaSet: keepWorkload(),
  StatefulSet: keepStatefulSet,
  DaemonSet: keepWorkload(),
  PriorityClass: keepPriorityClass,
  PersistentVolume: keepVolume,
  PersistentVolumeClaim: keepClaim,
  StorageClass: keepStorageClass,
}

const SHORT_POD = { ...keepScalars('name', 'priority'), labels: keepMap }

export interface PropFilters {
  shortForm: FieldFilter
  /** By kind. The first is assumed for a manifest without one, as in the API's lists. */
  manifests: Readonly<Record<string, FieldFilter>>
}

/** By prop of `<SchedulerDecision>`. */
export const SCHEDULING_FIELDS: Readonly<Record<string, PropFilters>> = {
  nodes: {
    shortForm: keepShortForm({
      name: keepScalar,
      labels: keepMap,
      taints: keepStrings,
      requested: keepShortForm({}),
    }),
    manifests: { Node: keepNode },
  },
  pod: {
    shortForm: keepShortForm({ ...SHORT_POD, ...PLACEMENT }),
    manifests: { Pod: keepNewPod, ...SHARED_MANIFESTS },
  },
  pods: {
    shortForm: keepShortForm({ ...SHORT_POD, node: keepScalar, affinity: PLACEMENT.affinity }),
    manifests: {
      Pod: keepListedPod,
      Job: keepHasStatus,
      HorizontalPodAutoscaler: keepHasStatus,
      ...Object.fromEntries(
        Object.entries(SHARED_MANIFESTS).map(([kind, filter]) => [kind, keepUnlessScaledToZero(filter)]),
      ),
    },
  },
}
