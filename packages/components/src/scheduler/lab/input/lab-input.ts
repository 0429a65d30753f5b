/** Reads the input of a lab. Its manifests stay whole, so that a later `kubectl apply` merges as on a real cluster. */
import type { KubernetesObject, Node, Pod } from '#cluster/objects'
import type { InputValue } from '#scenes/input'
import type { InputDocument } from '../../input/document-input.ts'
import type { InputWarn } from '../../input/input-warn.ts'
import type { Located } from '../../input/running-pods-input.ts'
import { createInputError, readFields, readList, readString } from '#scenes/input'
import { readDefaultNodes } from '#snippets'
import { readFiles } from '../../../commands/read-files.ts'
import { readShortPod, readShortRunningPod } from '../../input/cluster-input.ts'
import { readDocuments, selectKinds } from '../../input/document-input.ts'
import { getField } from '../../input/field-input.ts'
import { isFinishedPod, WORKLOAD_KINDS } from '../../input/scheduling-fields.ts'
import { FIELD_NAMES, readNodeList, withDefault } from '../../input/scheduling-input.ts'
import { MAX_DEPTH, parseYaml } from '../../input/strip-scheduler-prop.ts'

export interface LabObject extends Located<KubernetesObject> {
  isShortForm: boolean
}

export interface LabInput {
  nodes: Located<Node>[]
  /** What exists before the first step, in the order in which it is created. */
  existing: LabObject[]
  /** The pods and workloads in `pod`, which the first step creates. */
  first: LabObject[]
  commands: string[]
  files: Record<string, string>
  warnings: Parameters<InputWarn>[]
}

export const LOAD_PREFIX = 'other-'

const MAX_COMMANDS = 6
const DEFAULT_POD_NAME = 'web'

/** A listed pod comes before its ReplicaSet, and that before its Deployment, so that each is adopted. */
const POD_KINDS = ['Pod', 'ReplicaSet', ...WORKLOAD_KINDS.filter(kind => kind !== 'ReplicaSet'), 'Job']
/** What a pod can depend on, in the order in which it is created. */
const SUPPORTING_KINDS = [
  'Namespace',
  'PriorityClass',
  'ServiceAccount',
  'ConfigMap',
  'Secret',
  'StorageClass',
  'PersistentVolume',
  'PersistentVolumeClaim',
  'Service',
  'PodDisruptionBudget',
  'LimitRange',
  'ResourceQuota',
]

/** @throws SceneInputError */
export function readLabInput(input: unknown): LabInput {
  // `markOwnCaptions` adds this field. A lab has the same steps with and without captions.
  const { hasCaptions, ...written } = input as Record<string, unknown>
  const fields = readFields({ value: written, path: '' }, FIELD_NAMES)
  const warnings: LabInput['warnings'] = []
  const warn: InputWarn = (...warning) => warnings.push(warning)

  if (fields.points.value !== undefined) warn('points', 'has no effect with commands. Remove it')

  const nodesField = withDefault(fields.nodes, readDefaultNodes)
  const { nodes, loads } = readNodeList(nodesField, readWholeDocuments(nodesField, 'Node'), warn)
  const listed = readObjects(fields.pods, document => readShortRunningPod(document, warn), warn)
  const scheduled = readObjects(fields.pod, document => readShortPod(document, DEFAULT_POD_NAME, warn), warn)

  const first = scheduled.filter(({ object }) => POD_KINDS.includes(object.kind!))
  if (fields.pod.value !== undefined && first.length === 0)
    throw createInputError(fields.pod, 'expected a Pod or a workload. Add one, or remove "pod"')

  const existing = [
    ...loads.map(nameLoad),
    ...omitPodsElsewhere(listed, nodes, warn),
    ...scheduled.filter(item => !first.includes(item)),
  ]

  return {
    nodes,
    existing: existing.filter(item => !first.some(other => isSameObject(item, other))).sort(compareKinds),
    first,
    commands: readList(fields.commands, 0, MAX_COMMANDS).map(command => readString(command)),
    files: readFiles(fields.files),
    warnings,
  }
}

/** A node's `requested` field is one pod, which commands can name like any other. */
function nameLoad({ object, path }: Located<Pod>, index: number): LabObject {
  return {
    object: { ...object, metadata: { ...object.metadata, name: `${LOAD_PREFIX}${index + 1}` } },
    path,
    isShortForm: true,
  }
}

function compareKinds(a: LabObject, b: LabObject): number {
  const order = [...SUPPORTING_KINDS, ...POD_KINDS]
  return order.indexOf(a.object.kind!) - order.indexOf(b.object.kind!)
}

/** What was copied from a cluster is in that cluster's list too. */
function isSameObject({ object: a }: LabObject, { object: b }: LabObject): boolean {
  const getId = ({ kind, metadata }: KubernetesObject) => `${kind}/${metadata.namespace ?? 'default'}/${metadata.name}`
  return getId(a) === getId(b)
}

function flatten({ value, path }: InputValue, defaultKind: string, depth = 0): InputDocument[] {
  const parsed = typeof value === 'string' ? parseYaml(value) : value
  if (depth > MAX_DEPTH) return []
  if (Array.isArray(parsed))
    return parsed.flatMap((item, index) => flatten({ value: item, path: `${path}[${index}]` }, defaultKind, depth + 1))

  const document = { value: parsed, path }
  const object = parsed as Record<string, unknown>
  if (Array.isArray(object.items)) return flatten(getField(document, 'items'), defaultKind, depth)

  const isManifest = ['kind', 'apiVersion', 'metadata', 'spec'].some(field => field in object)
  return [{ ...document, kind: isManifest ? String(object.kind ?? defaultKind) : undefined }]
}

function readWholeDocuments(input: InputValue, defaultKind: string): InputDocument[] {
  // It reports invalid YAML and misplaced fields without quoting them.
  readDocuments(input)
  return flatten(input, defaultKind)
}

function readObjects(input: InputValue, readShortForm: (input: InputValue) => Pod, warn: InputWarn): LabObject[] {
  if (input.value === undefined) return []

  const documents = readWholeDocuments(input, 'Pod').filter(({ value }) => !isFinishedPod(value))
  return selectKinds(documents, [...POD_KINDS, ...SUPPORTING_KINDS], warn).map(document => {
    const { kind, path } = document
    return { object: kind ? readManifest(document) : readShortForm(document), path, isShortForm: !kind }
  })
}

/** Leaves out what another cluster's API server has set, such as UIDs, owners and a Service's addresses. */
function readManifest(document: InputDocument): KubernetesObject {
  const { kind, value } = document
  const { status, metadata, ...fields } = value as KubernetesObject & { status?: unknown; spec?: object }
  const { namespace, labels, annotations } = metadata ?? {}
  const name = readString(getField(document, 'metadata', 'name'))
  const apiVersion = fields.apiVersion ?? (WORKLOAD_KINDS.includes(kind!) ? 'apps/v1' : 'v1')

  const manifest = { ...fields, apiVersion, kind, metadata: { name, namespace, labels, annotations } }
  if (kind === 'Service' && status) manifest.spec = { ...fields.spec, clusterIP: undefined, clusterIPs: undefined }
  return manifest
}

function omitPodsElsewhere(objects: LabObject[], nodes: readonly Located<Node>[], warn: InputWarn): LabObject[] {
  const getNodeName = ({ object }: LabObject) => (object.kind === 'Pod' ? (object as Pod).spec?.nodeName : undefined)
  const elsewhere = objects.filter(
    item => getNodeName(item) && !nodes.some(({ object }) => object.metadata.name === getNodeName(item)),
  )

  const [first, ...others] = elsewhere
  if (first) {
    const { name } = first.object.metadata
    const rest = others.length > 0 ? `. The same goes for ${others.length} more` : ''
    const problem = `the pod ${name} is left out, because its node ${getNodeName(first)} is not in "nodes"${rest}`
    warn(first.path, problem, `Pod ${name}${others.length > 0 ? ` +${others.length}` : ''}`)
  }
  return objects.filter(item => !elsewhere.includes(item))
}
