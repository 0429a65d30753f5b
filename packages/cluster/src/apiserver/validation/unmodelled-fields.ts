/**
 * Fields that change what a real cluster does, and that the simulator only stores. A write that sets one succeeds with
 * a `not modelled` warning.
 */
import type { ResourceType } from '../registry/resource-type.ts'
import type { Unstructured } from '../status-errors.ts'

/**
 * `fields` is a dotted path in which `a|b` means either field, and lists are searched item by item. `effect` says what
 * happens instead. By default, a rule applies unless the value is `false`, `0` or empty.
 */
type FieldRule = readonly [fields: string, effect: string, applies?: (value: any, spec: Unstructured) => boolean]

const isSet = (value: unknown) => (Array.isArray(value) ? value.length > 0 : Boolean(value))
const isNot = (harmless: unknown) => (value: unknown) => value !== harmless
const always = () => true

const CONTAINERS = 'initContainers|containers'
const PROBES = `${CONTAINERS}.startupProbe|readinessProbe|livenessProbe`
const OTHER_VOLUMES =
  'awsElasticBlockStore|azureDisk|azureFile|cephfs|cinder|csi|ephemeral|fc|flexVolume|flocker|gcePersistentDisk|' +
  'gitRepo|glusterfs|image|iscsi|nfs|photonPersistentDisk|portworxVolume|quobyte|rbd|scaleIO|storageos|vsphereVolume'

/** These images have no program of their own, so all their writes come from the shell. */
const RE_SHELL_IMAGE = /(?:^|\/)(?:busybox|alpine|debian|ubuntu)(?:[:@]|$)/

function hasProgramOnReadOnlyRoot({ containers = [], initContainers = [] }: Unstructured): boolean {
  return [...containers, ...initContainers].some(
    ({ image = '', securityContext }) => securityContext?.readOnlyRootFilesystem && !RE_SHELL_IMAGE.test(image),
  )
}

/** The settings that a pod's and a container's security context share. */
const createSecurityRules = (context: string): FieldRule[] => [
  [`${context}.runAsUser`, 'file and port permissions are not checked'],
  [`${context}.runAsGroup`, 'processes stay in group 0'],
  [`${context}.seccompProfile|appArmorProfile.localhostProfile`, 'the profile is neither loaded nor enforced'],
  [`${context}.seLinuxOptions`, 'SELinux is not enforced'],
]

const POD_RULES: readonly FieldRule[] = [
  ['activeDeadlineSeconds', 'the pod keeps running after its deadline'],
  [
    'affinity.podAffinity|podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution.matchLabelKeys|mismatchLabelKeys',
    'only labelSelector counts',
  ],
  [
    'affinity.podAffinity|podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.podAffinityTerm.matchLabelKeys|mismatchLabelKeys',
    'only labelSelector counts',
  ],
  ['dnsConfig|hostAliases', "only the cluster's DNS resolves names"],
  [
    'dnsPolicy',
    "the cluster's DNS still resolves names",
    (policy, { hostNetwork }) => policy !== 'ClusterFirstWithHostNet' && (policy !== 'ClusterFirst' || hostNetwork),
  ],
  ['hostPID|hostIPC|shareProcessNamespace', 'a container sees only its own processes'],
  ['hostUsers', 'there are no user namespaces', isNot(true)],
  ['hostnameOverride|setHostnameAsFQDN', 'the hostname stays the same'],
  ['imagePullSecrets', 'registries ask for no credentials'],
  ['resourceClaims', 'no device is allocated'],
  ['resources.limits', "only a container's own memory limit is enforced"],
  ['runtimeClassName', 'the default runtime runs the pod on any node'],
  ['schedulingGroup', 'the pod is scheduled on its own'],
  ...createSecurityRules('securityContext'),
  ['securityContext.fsGroup|supplementalGroups', 'files have no group, and processes stay in group 0'],
  ['securityContext.sysctls', 'kernel parameters stay the same'],

  ...createSecurityRules(`${CONTAINERS}.securityContext`),
  [`${CONTAINERS}.securityContext.capabilities.drop`, 'programs keep every privilege'],
  [
    `${CONTAINERS}.securityContext.readOnlyRootFilesystem`,
    "it affects only shell commands, so the image's own program runs as usual",
    (isReadOnly, spec) => isReadOnly && hasProgramOnReadOnlyRoot(spec),
  ],
  [`${CONTAINERS}.env.valueFrom.fileKeyRef`, 'the variable is empty'],
  [`${CONTAINERS}.lifecycle.postStart|preStop.httpGet|tcpSocket`, 'the hook does not run'],
  [`${CONTAINERS}.lifecycle.stopSignal`, 'the container gets SIGTERM'],
  [
    `${CONTAINERS}.ports.hostPort`,
    'the port is reserved on the node, but not forwarded to the pod',
    (_, { hostNetwork }) => !hostNetwork,
  ],
  [`${CONTAINERS}.resources.requests|limits.ephemeral-storage`, 'nodes have no disk capacity, so the pod fits on none'],
  [`${CONTAINERS}.restartPolicyRules.action`, 'the container is not restarted', isNot('Restart')],
  [`${CONTAINERS}.terminationMessagePolicy`, 'there is no termination message', isNot('File')],
  [`${CONTAINERS}.terminationMessagePath`, 'there is no termination message', isNot('/dev/termination-log')],
  [`${CONTAINERS}.volumeDevices`, 'there are no block devices'],
  [`${CONTAINERS}.volumeMounts.subPathExpr`, 'the whole volume is mounted'],
  [`${PROBES}.exec.command`, 'a slow probe never times out', command => /\bsleep\b/.test(command.join(' '))],
  [`${PROBES}.grpc`, 'the probe only checks that the port is open'],
  [`${PROBES}.httpGet|tcpSocket.host`, "the probe goes to the pod's own address"],
  [`${PROBES}.httpGet.scheme`, 'the probe uses plain HTTP', isNot('HTTP')],
  [`${PROBES}.terminationGracePeriodSeconds`, "the pod's grace period applies"],

  [`volumes.${OTHER_VOLUMES}`, 'the volume is an empty directory in each container'],
  ['volumes.emptyDir.sizeLimit', 'the pod is not evicted above it'],
  ['volumes.hostPath.type', 'the path is not checked', type => !['', 'DirectoryOrCreate'].includes(type)],
  ['volumes.projected.sources.clusterTrustBundle|podCertificate', 'the file is missing'],
]

const JOB_RULES: readonly FieldRule[] = [
  ['podFailurePolicy', 'every failed pod counts towards backoffLimit'],
  ['successPolicy', 'the Job needs all its completions'],
  ['backoffLimitPerIndex|maxFailedIndexes', 'only backoffLimit ends the retries', always],
  ['managedBy', 'the built-in controller runs the Job', isNot('kubernetes.io/job-controller')],
]

const CLAIM_RULES: readonly FieldRule[] = [
  ['selector', 'the claim binds to a volume with any labels'],
  ['dataSource|dataSourceRef', 'no data is copied'],
]

const TEMPLATE = { 'spec.template.spec': POD_RULES }

/** Rules by kind, and by the path of the spec that they apply to. */
export const UNMODELLED_FIELDS: Readonly<Record<string, Readonly<Record<string, readonly FieldRule[]>>>> = {
  Pod: { spec: POD_RULES },
  ReplicaSet: TEMPLATE,
  Deployment: TEMPLATE,
  DaemonSet: {
    ...TEMPLATE,
    spec: [['updateStrategy.rollingUpdate.maxSurge', 'the old pod is deleted before the new one starts']],
  },
  StatefulSet: {
    ...TEMPLATE,
    'spec': [
      ['minReadySeconds', 'a pod is available as soon as it is Ready'],
      ['ordinals.start', 'pods are numbered from 0'],
      ['persistentVolumeClaimRetentionPolicy.whenDeleted|whenScaled', 'claims are kept', isNot('Retain')],
      ['updateStrategy.rollingUpdate.maxUnavailable', 'pods are updated one at a time', isNot(1)],
    ],
    'spec.volumeClaimTemplates.spec': CLAIM_RULES,
  },
  Job: { ...TEMPLATE, spec: JOB_RULES },
  CronJob: { 'spec.jobTemplate.spec': JOB_RULES, 'spec.jobTemplate.spec.template.spec': POD_RULES },
  Service: {
    spec: [
      ['allocateLoadBalancerNodePorts', 'node ports are allocated anyway', isNot(true)],
      ['loadBalancerIP', 'the cloud provider chooses the address'],
      ['trafficDistribution', 'all endpoints get the same share'],
    ],
  },
  PersistentVolumeClaim: { spec: CLAIM_RULES },
  PersistentVolume: { spec: [['persistentVolumeReclaimPolicy', 'a released volume is kept', isNot('Retain')]] },
  ResourceQuota: { spec: [['scopes|scopeSelector', 'the quota counts all pods']] },
}

const BUILT_IN_GROUPS = ['', 'apps', 'batch', 'networking.k8s.io']

/** Kinds that are only stored. */
const UNMODELLED_KINDS: Readonly<Record<string, string>> = {
  Ingress: 'there is no ingress controller, so it routes nothing',
  NetworkPolicy: 'it is not enforced, so all traffic still flows',
}

/** Returns the values at a rule's path, each with its exact path, such as `spec.containers[0].image`. */
function findFields(value: any, [step, ...rest]: readonly string[], path: string): [path: string, value: any][] {
  if (value === undefined || value === null) return []
  if (step === undefined) return [[path, value]]
  if (Array.isArray(value)) return value.flatMap((item, at) => findFields(item, [step, ...rest], `${path}[${at}]`))
  return step.split('|').flatMap(name => findFields(value[name], rest, path ? `${path}.${name}` : name))
}

/** A rule for a list of objects is checked for each of them, if it has a condition. */
function splitItems([path, value]: [string, any]): [string, any][] {
  return Array.isArray(value) && typeof value[0] === 'object'
    ? value.map((item, at) => [`${path}[${at}]`, item])
    : [[path, value]]
}

function listWarnings(kind: string, object: Unstructured): string[] {
  if (Object.hasOwn(UNMODELLED_KINDS, kind)) return [`not modelled: ${kind}: ${UNMODELLED_KINDS[kind]}`]
  return Object.entries(UNMODELLED_FIELDS[kind] ?? {}).flatMap(([specPath, rules]) =>
    findFields(object, specPath.split('.'), '').flatMap(([root, spec]) =>
      rules.flatMap(([fields, effect, applies]) =>
        findFields(spec, fields.split('.'), root)
          .flatMap(field => (applies ? splitItems(field) : [field]))
          .filter(([, value]) => (applies ?? isSet)(value, spec))
          .map(([path]) => `not modelled: ${path}: ${effect}`),
      ),
    ),
  )
}

/** Returns the warnings for a write. An update doesn't repeat those of the stored object's fields. */
export function getUnmodelledWarnings(
  { kind, group }: Pick<ResourceType, 'kind' | 'group'>,
  object: Unstructured,
  old?: Unstructured,
): string[] {
  // A custom resource may have the kind of a built-in one.
  const warnings = BUILT_IN_GROUPS.includes(group) ? listWarnings(kind, object) : []
  if (!warnings.length || !old || Object.hasOwn(UNMODELLED_KINDS, kind)) return warnings
  const known = listWarnings(kind, old)
  return warnings.filter(warning => !known.includes(warning))
}
