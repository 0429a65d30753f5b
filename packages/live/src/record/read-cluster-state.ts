import type {
  CoreEvent,
  EndpointSlice,
  HorizontalPodAutoscaler,
  KubernetesObject,
  Node,
  Pod,
  PodTemplateSpec,
  Service,
} from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { ClusterState, NodeState, PodState, WarningEvent, WorkloadState } from './cluster-state.ts'
import { getApiServer } from '#cluster/apiserver'
import { list, listLoads } from '#cluster/simulation'
import { runCurl } from '../curl.ts'
import { getSwitches } from '../switches.ts'
import { readAutoscaler } from './read-autoscaler.ts'

export const WORKLOAD_RESOURCES: Readonly<Record<string, string>> = {
  Deployment: 'deployments',
  ReplicaSet: 'replicasets',
  StatefulSet: 'statefulsets',
  DaemonSet: 'daemonsets',
  CronJob: 'cronjobs',
  Job: 'jobs',
}

const RESOURCES = [
  'pods',
  'nodes',
  'services',
  'endpointslices',
  'events',
  'horizontalpodautoscalers',
  ...Object.values(WORKLOAD_RESOURCES),
]

/** The fields of all workload kinds that a scene needs. */
interface Workload extends KubernetesObject {
  spec: {
    template?: PodTemplateSpec
    jobTemplate?: { spec: { template: PodTemplateSpec } }
    replicas?: number
    completions?: number
    backoffLimit?: number
    schedule?: string
    paused?: boolean
    podManagementPolicy?: string
    strategy?: { rollingUpdate?: Record<'maxSurge' | 'maxUnavailable', number | string> }
  }
  status?: {
    desiredNumberScheduled?: number
    readyReplicas?: number
    numberReady?: number
    succeeded?: number
    conditions?: { type: string; status: string; reason?: string }[]
  }
}

/** Stored objects are immutable, so successive states share what they have read from an unchanged one. */
const podStates = new WeakMap<Pod, { events: readonly CoreEvent[]; state: PodState }>()
const nodeStates = new WeakMap<Node, NodeState>()

/** Changes whenever an object in the state does. Much cheaper than reading the state. */
export function getStateVersion(cluster: Simulation): number {
  const { caches } = getApiServer(cluster).server
  return RESOURCES.reduce((latest, resource) => Math.max(latest, caches[resource]?.events.at(-1)?.revision ?? 0), 0)
}

const getController = ({ metadata }: KubernetesObject) => metadata.ownerReferences?.find(({ controller }) => controller)
const findCondition = ({ status }: Pod | Node, type: string) => status?.conditions?.find(each => each.type === type)

function readNode(node: Node): NodeState {
  return {
    isReady: findCondition(node, 'Ready')?.status === 'True',
    isCordoned: node.spec?.unschedulable === true,
    taints: (node.spec?.taints ?? [])
      .filter(({ key }) => !key.startsWith('node.kubernetes.io/'))
      .map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`),
    labels: Object.entries(node.metadata.labels ?? {})
      .filter(([key]) => !/^(?:beta\.)?kubernetes\.io\//.test(key))
      .map(([key, value]) => (value ? `${key}=${value}` : key)),
  }
}

function readLimits({ replicas = 1, strategy }: Workload['spec']): WorkloadState['limits'] {
  if (!strategy?.rollingUpdate) return undefined
  const resolve = (value: number | string, round: (pods: number) => number) =>
    typeof value === 'string' ? round((Number.parseInt(value) * replicas) / 100) : value
  const surge = resolve(strategy.rollingUpdate.maxSurge, Math.ceil)
  const unavailable = resolve(strategy.rollingUpdate.maxUnavailable, Math.floor) || (surge === 0 ? 1 : 0)
  return { minAvailable: Math.max(0, replicas - unavailable), maxTotal: replicas + surge }
}

function readWorkload(kind: string, workload: Workload): WorkloadState {
  const { metadata, spec, status } = workload
  const template = spec.template ?? spec.jobTemplate?.spec.template
  const { 'pod-template-hash': _, ...labels } = template?.metadata?.labels ?? {}
  const result = status?.conditions?.find(
    ({ type, status, reason }) =>
      (status === 'True' && (type === 'Complete' || type === 'Failed')) || reason === 'ProgressDeadlineExceeded',
  )
  return {
    kind,
    name: metadata.name ?? '',
    namespace: metadata.namespace,
    owner: getController(workload)?.uid,
    image: template?.spec.containers[0]?.image ?? '',
    desired: spec.replicas ?? spec.completions ?? status?.desiredNumberScheduled ?? Number(kind === 'Job'),
    reportedReady: status?.readyReplicas ?? status?.numberReady ?? 0,
    template: JSON.stringify([labels, template?.metadata?.annotations ?? {}, template?.spec]),
    limits: readLimits(spec),
    isOrdered: spec.podManagementPolicy === 'OrderedReady',
    isPaused: spec.paused === true,
    schedule: spec.schedule,
    succeeded: status?.succeeded,
    backoffLimit: spec.backoffLimit,
    result: result?.type === 'Complete' ? 'Complete' : result?.reason,
  }
}

function readPodStatus(pod: Pod): Pick<PodState, 'status' | 'reason' | 'exitCode'> {
  const { phase, reason, containerStatuses = [], initContainerStatuses = [] } = pod.status ?? {}
  const containers = [...initContainerStatuses, ...containerStatuses]
  if (pod.metadata.deletionTimestamp) return { status: 'terminating' }
  if (phase === 'Succeeded') return { status: 'completed' }
  if (phase === 'Failed') {
    const exit = containers.map(({ state }) => state?.terminated).find(terminated => terminated?.exitCode)
    return { status: 'failed', reason: reason ?? exit?.reason, exitCode: exit?.exitCode }
  }
  if (!pod.spec.nodeName) {
    const scheduled = findCondition(pod, 'PodScheduled')
    return scheduled?.reason === 'Unschedulable'
      ? { status: 'unschedulable', reason: scheduled.message }
      : { status: 'pending' }
  }
  if (findCondition(pod, 'Ready')?.status === 'True') return { status: 'ready' }
  for (const container of containers) {
    const { waiting, terminated } = container.state ?? {}
    const exit = waiting?.reason === 'CrashLoopBackOff' ? container.lastState?.terminated : terminated
    const isDone =
      exit?.exitCode === 0 && (initContainerStatuses.includes(container) || pod.spec.restartPolicy !== 'Always')
    if (exit && !isDone) return { status: 'crashed', reason: exit.reason, exitCode: exit.exitCode }
    if (/Err|Image/.test(waiting?.reason ?? '')) return { status: 'error', reason: waiting?.reason }
  }
  if (containerStatuses.some(({ state }) => state?.running)) return { status: 'unready' }
  const isInitializing = initContainerStatuses.some(
    ({ state }, index) => state?.running && !pod.spec.initContainers?.[index]?.restartPolicy,
  )
  return { status: isInitializing ? 'initializing' : 'starting' }
}

function findWait({ spec }: Pod): PodState['waitsFor'] {
  if (spec.schedulingGates?.length) return 'gates'
  return spec.nodeName || spec.schedulerName === 'default-scheduler' ? undefined : 'other-scheduler'
}

/** `own` are the warnings about the pod, and the Events of its kills. */
function readPod(pod: Pod, own: readonly CoreEvent[]): PodState {
  const { metadata, spec, status } = pod
  const containers = [...(status?.initContainerStatuses ?? []), ...(status?.containerStatuses ?? [])]
  const finishedAt = status?.containerStatuses?.[0]?.state?.terminated?.finishedAt
  const restarts = containers.reduce((sum, { restartCount }) => sum + restartCount, 0)
  const kill = own.find(({ reason, message = '' }) => reason === 'Killing' && message.includes(' probe, '))
  return {
    name: metadata.name ?? '',
    namespace: metadata.namespace,
    generateName: metadata.generateName,
    templateHash: metadata.labels?.['pod-template-hash'],
    owner: getController(pod)?.uid,
    ownerKind: getController(pod)?.kind,
    node: spec.nodeName,
    image: spec.containers[0]?.image ?? '',
    ...readPodStatus(pod),
    waitsFor: findWait(pod),
    restarts,
    // With fewer kills than restarts, the last restart may have had another cause.
    killedByProbe: kill && (kill.count ?? 1) >= restarts ? /(\w+) probe, /.exec(kill.message ?? '')?.[1] : undefined,
    failsReadinessProbe: own.some(({ message }) => message?.startsWith('Readiness probe failed')),
    createdAt: Date.parse(metadata.creationTimestamp ?? ''),
    finishedAt: finishedAt ? Date.parse(finishedAt) : undefined,
  }
}

function readCachedPod(pod: Pod, events: readonly CoreEvent[]): PodState {
  const cached = podStates.get(pod)
  const isCurrent = cached?.events.length === events.length && cached.events.every((event, at) => event === events[at])
  if (isCurrent) return cached.state

  const state = readPod(pod, events)
  podStates.set(pod, { events, state })
  return state
}

function readCachedNode(node: Node): NodeState {
  const state = nodeStates.get(node) ?? readNode(node)
  nodeStates.set(node, state)
  return state
}

/** Requests `/` from each endpoint that kube-proxy would use: the ready ones, or else those still serving. */
function readEndpoints(cluster: Simulation, name: string): ClusterState['endpoints'] {
  const service = list<Service>(cluster, 'services').find(({ metadata }) => metadata.name === name)
  if (!service) return undefined
  const endpoints = list<EndpointSlice>(cluster, 'endpointslices')
    .filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === service.metadata.uid)
    .flatMap(({ endpoints, ports }) => {
      const port = ports?.find(({ name = '' }) => name === (service.spec?.ports?.[0]?.name ?? ''))?.port
      return port === undefined ? [] : (endpoints ?? []).map(endpoint => ({ ...endpoint, port }))
    })
  const ready = endpoints.filter(({ conditions }) => conditions?.ready)
  const used = ready.length > 0 ? ready : endpoints.filter(({ conditions }) => conditions?.serving)
  return Object.fromEntries(
    used.map(({ targetRef, addresses: [address], port }) => [
      targetRef?.uid,
      !runCurl(cluster, ['-sf', `${address}:${port}`], 0).isError,
    ]),
  )
}

function readServices(cluster: Simulation): ClusterState['services'] {
  const slices = list<EndpointSlice>(cluster, 'endpointslices')
  return Object.fromEntries(
    list<Service>(cluster, 'services').map(({ metadata: { name, uid } }) => [
      name,
      slices
        .filter(({ metadata }) => metadata.ownerReferences?.[0]?.uid === uid)
        .flatMap(({ endpoints }) => endpoints ?? [])
        .flatMap(({ conditions, targetRef }) => (conditions?.ready && targetRef?.uid) || []),
    ]),
  )
}

/** `service` is the Service that gets visitors. */
export function readClusterState(cluster: Simulation, service?: string): ClusterState {
  const events = list<CoreEvent>(cluster, 'events').filter(
    ({ type, reason }) => type === 'Warning' || reason === 'Killing',
  )
  const eventsByUid = Map.groupBy(events, ({ involvedObject }) => involvedObject.uid)
  const indexByUid = <O extends KubernetesObject, State>(objects: O[], read: (object: O) => State) =>
    objects.map((object): [string, State] => [object.metadata.uid ?? '', read(object)])
  return {
    time: cluster.now,
    switches: Object.fromEntries(getSwitches(cluster).map(({ id, state }) => [id, state])),
    nodes: Object.fromEntries(list<Node>(cluster, 'nodes').map(node => [node.metadata.name, readCachedNode(node)])),
    workloads: Object.fromEntries(
      Object.entries(WORKLOAD_RESOURCES).flatMap(([kind, resource]) =>
        indexByUid(list<Workload>(cluster, resource), workload => readWorkload(kind, workload)),
      ),
    ),
    pods: Object.fromEntries(
      indexByUid(list<Pod>(cluster, 'pods'), pod => readCachedPod(pod, eventsByUid.get(pod.metadata.uid) ?? [])),
    ),
    autoscalers: Object.fromEntries(
      indexByUid(list<HorizontalPodAutoscaler>(cluster, 'horizontalpodautoscalers'), readAutoscaler),
    ),
    loads: Object.fromEntries(
      listLoads(cluster).map(({ namespace, name, milliCpu }) => [`${namespace}/${name}`, { name, milliCpu }]),
    ),
    warnings: Object.fromEntries(
      events
        .filter(({ type }) => type === 'Warning')
        .map(({ involvedObject: { kind = '', uid = '', name = '' }, reason = '', message = '' }) => [
          `${uid} ${reason}`,
          { kind, uid, name, reason, message } satisfies WarningEvent,
        ]),
    ),
    services: readServices(cluster),
    endpoints: service === undefined ? undefined : readEndpoints(cluster, service),
  }
}
