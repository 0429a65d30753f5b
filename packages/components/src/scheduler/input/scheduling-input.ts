/** Reads the input of `scheduler-decision`. Short forms become manifests, so nothing after this tells them apart. */
import type { Node, Pod } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputDocument } from './document-input.ts'
import type { InputWarn } from './input-warn.ts'
import type { ListedWorkload } from './listed-workloads-input.ts'
import type { ListedPod, Located } from './running-pods-input.ts'
import type { Workload } from './workload-input.ts'
import { createInputError, isObject, readBoolean, readFields, readInteger } from '#scenes/input'
import { readDefaultNodes, readDefaultPod } from '#snippets'
import { readShortNode, rejectReplicas, splitNodes } from './cluster-input.ts'
import { readDocuments, selectKinds } from './document-input.ts'
import { readOptional } from './field-input.ts'
import { readListedWorkloads, selectsPod } from './listed-workloads-input.ts'
import { readNodeManifest } from './manifest-input.ts'
import { readPriorityClass } from './priority-input.ts'
import { listReplicaNames } from './replica-names.ts'
import { readRunningPods } from './running-pods-input.ts'
import { SCHEDULER_PROPS } from './scheduler-props.ts'
import { findScheduledKinds, MAX_NODES, MAX_REPLICAS, WORKLOAD_KINDS } from './scheduling-fields.ts'
import { getOrdinal, listMembers } from './stateful-set-input.ts'
import { readWorkload } from './workload-input.ts'

export interface InputPod extends Located<Pod> {
  /** `requested` is the one pod that stands for a node's `requested` field. */
  origin: 'pods' | 'requested'
}

export interface SchedulingInput extends Omit<Workload, 'replicas'> {
  /** True shows every score. False shows only free resources, if they explain the choice. Undefined if it is not set. */
  points?: boolean
  /** Whether the author has written captions. */
  hasCaptions?: boolean
  /** Whether the pod and its cluster are the talk's. */
  isExample: boolean
  podPath: string
  /** The display name of each pod to schedule. */
  replicaNames: string[]
  nodes: Located<Node>[]
  /** The pods that already run. */
  pods: InputPod[]
  /** The listed pods that a NoExecute taint evicts before the scene starts. */
  evictedPods: InputPod[]
  /** Whether the listed pods that `selector` matches are replicas. A Deployment manifest starts a new rollout instead. */
  ownsListedPods: boolean
  /** Their replicas are placed before the scene starts. */
  workloads: ListedWorkload[]
  warnings: Parameters<InputWarn>[]
}

/** The second one shows how the first changes the decision. */
const EXAMPLE_REPLICAS = 2

export const FIELD_NAMES = (Object.keys(SCHEDULER_PROPS) as (keyof typeof SCHEDULER_PROPS)[]).filter(
  name => name !== 'prebuilt',
)

/** The defaults are in snippets/. @throws SceneInputError */
export function readSchedulingInput(input: unknown): SchedulingInput {
  if (isObject(input) && 'hasCaptions' in input) return readCaptionedInput(input)
  if (isObject(input) && 'shownReplicas' in input) return readReplicatedInput(input)

  rejectReplicas({ value: input, path: '' })

  const fields = readFields({ value: input ?? {}, path: '' }, FIELD_NAMES)
  if (fields.files.value !== undefined)
    throw createInputError(
      fields.files,
      'only commands read these files. Add "commands", or pass the manifest as "pod"',
    )

  const warnings: SchedulingInput['warnings'] = []
  const warn: InputWarn = (...warning) => warnings.push(warning)

  const podDocuments = readDocuments(withDefault(fields.pod, readDefaultPod))
  const runningDocuments = readDocuments(withDefault(fields.pods, () => []))
  const documents = [...podDocuments, ...runningDocuments]
  const listKind = (kind: string) => documents.filter(document => document.kind === kind)
  const classes = listKind('PriorityClass').map(readPriorityClass)

  const document = selectWorkload(fields.pod, podDocuments, warn)
  const { replicas, ...workload } = readWorkload(document, { classes, documents }, warn)
  const nodesField = withDefault(fields.nodes, readDefaultNodes)
  const { nodes, loads } = readNodeList(nodesField, readDocuments(nodesField), warn)

  const nodeNames = nodes.map(node => node.object.metadata.name!)
  const { nodeName } = workload.pod.spec
  if (nodeName && !nodeNames.includes(nodeName))
    warn(
      document.path,
      `its nodeName ${nodeName} is not in "nodes", so it never runs. Add the node, or remove the field`,
    )

  const selected = selectKinds(omitAppliedControllers(runningDocuments), ['Pod', ...WORKLOAD_KINDS], warn)
  const running = readRunningPods(
    selected.filter(({ kind = 'Pod' }) => kind === 'Pod'),
    nodes.map(({ object }) => object),
    classes,
    warn,
  )

  // A workload replaces its evicted pods.
  const remaining = selected.filter(({ path }) => !running.some(pod => pod.isEvicted && pod.path === path))
  const workloads = readListedWorkloads(remaining, { ...workload, replicas }, { classes, documents }, warn)

  const listed = omitScheduledPod(running, workload, warn).map(pod => ({ ...pod, origin: 'pods' as const }))
  const staying = listed.filter(pod => !pod.isEvicted)
  const isExample = [fields.nodes, fields.pod, fields.pods].every(({ value }) => value === undefined)
  const count = isExample && workload.kind === 'short' ? EXAMPLE_REPLICAS : replicas
  const replicaNames = nameReplicas({ ...workload, replicas: count }, listed, message =>
    warn(`${document.path}.spec.replicas`, message),
  )

  // A Deployment's pods are spread whether or not they have a Service.
  const others = [...staying.map(({ object }) => object), ...workloads.map(({ pod }) => pod)]
  if (workload.kind === 'Pod' && others.some(other => mayShareService(workload.pod, other))) {
    for (const { path } of listKind('Service'))
      warn(path, "the Service is ignored, so its pods aren't spread", 'Service')
  }

  return {
    ...workload,
    points: readOptional(fields.points, field => readBoolean(field, true)),
    isExample,
    podPath: document.path,
    replicaNames,
    nodes,
    pods: [...loads, ...staying],
    evictedPods: listed.filter(pod => pod.isEvicted),
    ownsListedPods: workload.kind !== 'Deployment',
    workloads,
    warnings,
  }
}

export function isListedReplica(input: SchedulingInput, { object, origin }: InputPod): boolean {
  return input.ownsListedPods && origin === 'pods' && selectsPod(input, object.metadata)
}

/** `markOwnCaptions` adds `hasCaptions`, which is no field for authors. */
function readCaptionedInput({ hasCaptions, ...fields }: Record<string, unknown>): SchedulingInput {
  return { ...readSchedulingInput(fields), hasCaptions: hasCaptions === true }
}

/** The controls set `shownReplicas` to schedule a short form like a Deployment, under the names that it already has. */
function readReplicatedInput({ shownReplicas, ...fields }: Record<string, unknown>): SchedulingInput {
  const count = readInteger({ value: shownReplicas, path: 'shownReplicas' }, 1, MAX_REPLICAS)
  const input = readSchedulingInput(fields)
  if (input.kind !== 'short') return input

  const takenNames = [...input.pods, ...input.evictedPods].map(({ object }) => object.metadata.name!)
  return {
    ...input,
    kind: 'Deployment',
    replicaNames: listReplicaNames(input.replicaNames[0]!, count, takenNames, false),
  }
}

/** In `kubectl get all`, the listed pods already show what Jobs, CronJobs and autoscalers have done. */
function omitAppliedControllers(documents: InputDocument[]): InputDocument[] {
  if (!documents.some(({ kind }) => kind === 'Pod')) return documents

  return documents.filter(
    ({ kind, value }) => kind !== 'CronJob' && !(kind && isObject(value) && value.status === true),
  )
}

/** A Service's selector isn't published, but it can select two pods only by a label that both have. */
function mayShareService({ metadata }: Pod, { metadata: other }: Pod): boolean {
  const labels = Object.entries(metadata.labels ?? {})
  return metadata.namespace === other.namespace && labels.some(([key, value]) => other.labels?.[key] === value)
}

export function withDefault(input: InputValue, readDefault: () => unknown): InputValue {
  return { ...input, value: input.value ?? readDefault() }
}

function selectWorkload(input: InputValue, documents: readonly InputDocument[], warn: InputWarn): InputDocument {
  const [first, second] = selectKinds(documents, findScheduledKinds(documents.map(({ kind }) => kind)), warn)

  if (!first) {
    const fix = 'For another workload, write its template as a Pod'
    throw createInputError(input, `expected a Pod, a Deployment, a ReplicaSet, a StatefulSet or a DaemonSet. ${fix}`)
  }
  if (second) {
    const example = `:files="['./next.yaml']" :commands="['kubectl apply -f next.yaml']"`
    const fix = `To schedule another, move it to a file and add ${example}. List running pods in "pods"`
    throw createInputError(second, `only one workload is scheduled. ${fix}`)
  }
  return first
}

/** A Deployment's replicas are added to the running pods. Other workloads create only those that are missing. */
function nameReplicas(workload: Workload, listed: readonly ListedPod[], warn: (message: string) => void): string[] {
  const {
    kind,
    pod: { metadata },
    selector,
    replicas,
  } = workload
  const running = listed.filter(pod => !pod.isEvicted)
  const adopted = kind === 'ReplicaSet' ? running.filter(({ object }) => selectsPod(workload, object.metadata)) : []
  const members = kind === 'StatefulSet' ? listMembers(running, metadata, selector!) : []
  const missing = replicas - adopted.length - members.filter(member => getOrdinal(member, metadata)! < replicas).length

  if (replicas === 0) warn('with 0 replicas there is nothing to schedule, so one is shown')
  else if (missing <= 0) warn('all replicas are already in "pods", so one more is shown')
  if (missing > MAX_REPLICAS) warn(`only the first ${MAX_REPLICAS} of ${missing} replicas are scheduled`)

  // A DaemonSet uses as many of the names as it has nodes.
  const count = kind === 'DaemonSet' ? MAX_REPLICAS : Math.min(Math.max(missing, 1), MAX_REPLICAS)
  // Only a StatefulSet reuses the name of an evicted pod.
  const takenNames = (kind === 'StatefulSet' ? running : listed)
    .filter(({ object }) => object.metadata.namespace === metadata.namespace)
    .map(({ object }) => object.metadata.name!)
  const firstName = kind === 'StatefulSet' ? `${metadata.name}-0` : metadata.name!

  return listReplicaNames(firstName, count, takenNames, WORKLOAD_KINDS.includes(kind) && kind !== 'StatefulSet')
}

export function readNodeList(
  input: InputValue,
  all: readonly InputDocument[],
  warn: InputWarn,
): { nodes: Located<Node>[]; loads: InputPod[] } {
  const documents = selectKinds(all, ['Node'], warn)
  if (documents.length === 0 || documents.length > MAX_NODES) {
    const fix = documents.length > 0 ? '. Name the ones to compare: kubectl get nodes NAME NAME -o yaml' : ''
    throw createInputError(input, `expected 1 to ${MAX_NODES} nodes, but got ${documents.length}${fix}`)
  }

  const entries = documents.map(document =>
    document.kind ? { node: readNodeManifest(document) } : readShortNode(document),
  )
  const { nodes } = splitNodes(input, entries)

  return {
    nodes: nodes.map((object, index) => ({ object, path: documents[index]!.path })),
    loads: entries.flatMap(({ pod }, index) =>
      pod ? [{ object: pod, path: documents[index]!.path, origin: 'requested' as const }] : [],
    ),
  }
}

/** A Pod that was copied from a cluster is in that cluster's list of pods too. */
function omitScheduledPod(pods: ListedPod[], { kind, pod }: Omit<Workload, 'replicas'>, warn: InputWarn): ListedPod[] {
  const { name, namespace } = pod.metadata
  const same = pods.find(({ object }) => object.metadata.name === name && object.metadata.namespace === namespace)
  if (kind !== 'Pod' || !same) return pods

  warn(same.path, `the pod ${name} is left out, because it is the one to schedule`)
  return pods.filter(other => other !== same)
}
