/**
 * The ConfigMaps, Secrets and claims that a pod references. The kubelet fetches them before it starts a container, and
 * waits while one is missing.
 * Models pkg/kubelet/kubelet_pods.go (makeEnvironmentVariables), pkg/volume/{configmap,secret}/… (SetUpAt) and
 * pkg/kubelet/volumemanager/populator/desired_state_of_world_populator.go
 */
import type { Container, NodeSelector, Pod } from '../objects.ts'
import type { EnvVarSource } from '../objects/container.ts'
import type { ActorContext } from '../simulation.ts'
import type { Kubelet, PodWorker } from './state.ts'
import { getResourcePath, sendRequest } from '../informer/send-api-request.ts'
import { isReachable } from '../scheduler/plugins/volume-binding.ts'
import { getPodFieldValue, getResourceFieldValue } from './downward-api.ts'
import { findImage } from './image-registry.ts'
import { getAllContainers } from './pod-helpers.ts'
import { expandReferences } from './simulate-program.ts'

type ReferencedResource = 'configmaps' | 'secrets' | 'persistentvolumeclaims'

interface PodReference {
  resource: ReferencedResource
  name: string
  keys?: string[]
  optional?: boolean
}
interface ReferenceSource {
  name?: string
  secretName?: string
  claimName?: string
  key?: string
  optional?: boolean
  items?: { key: string }[]
}

/** The fields that the kubelet reads of a ConfigMap, Secret, claim or PersistentVolume. */
interface ReferencedObject {
  kind: string
  metadata: { name: string }
  data?: Record<string, string>
  binaryData?: Record<string, string>
  spec?: { volumeName?: string; nodeAffinity?: { required?: NodeSelector } }
  status?: { phase?: string }
}

const resourceLabels = {
  configmaps: ['configmap', 'ConfigMap', 'config'],
  secrets: ['secret', 'Secret', 'secret'],
  persistentvolumeclaims: ['persistentvolumeclaim', '', ''],
} as const

function createReference(
  resource: ReferencedResource,
  { name, secretName, claimName, key, items, optional }: ReferenceSource,
): PodReference {
  const keys = key === undefined ? items?.map(item => item.key) : [key]
  return { resource, name: name ?? secretName ?? claimName ?? '', ...(keys && { keys }), ...(optional && { optional }) }
}

/** Skips the service account token volume, whose sources exist in every namespace. */
function getVolumeReferences({ spec }: Pod): { volume: string; reference: PodReference }[] {
  return (spec.volumes ?? [])
    .filter(({ name }) => !name.startsWith('kube-api-access-'))
    .flatMap(({ name: volume, configMap, secret, persistentVolumeClaim, projected }) => {
      const sources = [{ configMap, secret }, ...(projected?.sources ?? [])]
      return [
        ...sources.flatMap(each => [
          ...(each.configMap ? [createReference('configmaps', each.configMap)] : []),
          ...(each.secret ? [createReference('secrets', each.secret)] : []),
        ]),
        ...(persistentVolumeClaim ? [createReference('persistentvolumeclaims', persistentVolumeClaim)] : []),
      ].map(each => ({ volume, reference: each }))
    })
}

/** Returns the references in `envFrom` and `env`, in the order that upstream reads them. */
function getEnvReferences({ env = [], envFrom = [] }: Container): PodReference[] {
  return [
    ...envFrom.map(({ configMapRef, secretRef }) =>
      configMapRef ? createReference('configmaps', configMapRef) : createReference('secrets', secretRef ?? {}),
    ),
    ...env.flatMap(({ valueFrom: { configMapKeyRef, secretKeyRef } = {} }) =>
      configMapKeyRef
        ? [createReference('configmaps', configMapKeyRef)]
        : secretKeyRef
          ? [createReference('secrets', secretKeyRef)]
          : [],
    ),
  ]
}

const getReferenceKey = ({ resource, name }: PodReference) => `${resource}/${name}`

function requestReference(kubelet: Kubelet, uid: string, key: string, path: string, context: ActorContext): void {
  const request = sendRequest(kubelet.connection, { method: 'GET', path }, context)
  kubelet.requests[request] = { about: `reference ${uid} ${key}`, at: context.now }
}

/** Requests everything that a pod references. Returns whether any request was sent. */
export function fetchReferences(kubelet: Kubelet, worker: PodWorker, context: ActorContext): boolean {
  const { pod, uid } = worker
  const referenceKeys = new Set(
    [...getVolumeReferences(pod).map(each => each.reference), ...getAllContainers(pod).flatMap(getEnvReferences)].map(
      getReferenceKey,
    ),
  )
  worker.sync!.found = {}
  worker.sync!.asked = referenceKeys.size
  for (const referenceKey of referenceKeys) {
    const [resource = '', name] = referenceKey.split('/')
    requestReference(kubelet, uid, referenceKey, getResourcePath(resource, pod.metadata.namespace, name), context)
  }
  return referenceKeys.size > 0
}

function readData({ kind, data = {}, binaryData }: ReferencedObject): Record<string, string> {
  const entries = Object.entries(data).map(([key, value]) => [key, kind === 'Secret' ? atob(value) : value])
  return { ...Object.fromEntries(entries), ...binaryData }
}

function isOnOtherNode({ informers }: Kubelet, { spec }: ReferencedObject): boolean {
  const [node] = informers.nodes!.store.objects.values()
  const required = spec?.nodeAffinity?.required
  return required !== undefined && !isReachable(required, node?.metadata.labels ?? {})
}

/**
 * Stores a response, and returns whether it was the last one pending. If a request times out, the object counts as
 * missing until the next sync.
 */
export function handleReferenceResponse(
  kubelet: Kubelet,
  { sync, uid }: PodWorker,
  referenceKey: string,
  response: { status: number; body: unknown } | undefined,
  context: ActorContext,
): boolean {
  if (!sync?.found || referenceKey in sync.found) return false
  const object = response?.status === 200 ? (response.body as ReferencedObject) : undefined

  // A reference to a claim is resolved only by the claim's volume.
  const isClaim = object?.kind === 'PersistentVolumeClaim'
  if (isClaim && object.status?.phase === 'Bound' && object.spec?.volumeName) {
    const path = getResourcePath('persistentvolumes', '', object.spec.volumeName)
    requestReference(kubelet, uid, referenceKey, path, context)
    return false
  }
  if (object && isOnOtherNode(kubelet, object)) sync.unreachableVolume = object.metadata.name

  sync.found[referenceKey] = object && !isClaim ? readData(object) : null
  return Object.keys(sync.found).length === sync.asked
}

/** Returns the FailedMount event message, or undefined if all volumes can be mounted. */
export function getMountError({ pod, sync }: PodWorker): string | undefined {
  if (sync?.unreachableVolume)
    return `MountVolume.NodeAffinity check failed for volume "${sync.unreachableVolume}" : no matching NodeSelectorTerms`

  for (const { volume, reference: each } of getVolumeReferences(pod)) {
    const { resource, name, keys = [], optional } = each
    const found = sync?.found?.[getReferenceKey(each)]
    const [kind] = resourceLabels[resource]
    if (resource === 'persistentvolumeclaims' && !found) {
      return (
        `Unable to attach or mount volumes: unmounted volumes=[${volume}], unattached volumes=[], failed to ` +
        `process volumes=[${volume}]: error processing PVC ${pod.metadata.namespace}/${name}: PVC is not bound`
      )
    }
    const missing = found && keys.find(key => !(key in found))
    const message =
      resource === 'configmaps' ? 'configmap references non-existent config key' : 'references non-existent secret key'
    const reason = !found ? `${kind} "${name}" not found` : missing !== undefined ? `${message}: ${missing}` : undefined
    if (reason && !optional) return `MountVolume.SetUp failed for volume "${volume}" : ${reason}`
  }
  return undefined
}

/** Returns why a container's environment can't be built, or undefined if it can. */
export function getEnvError({ pod, sync }: PodWorker, container: Container): string | undefined {
  for (const each of getEnvReferences(container)) {
    const { resource, name, keys = [], optional } = each
    const found = sync?.found?.[getReferenceKey(each)]
    const [kind, title] = resourceLabels[resource]
    if (optional) continue
    if (!found) return `${kind} "${name}" not found`
    const missing = keys.find(key => !(key in found))
    if (missing !== undefined) return `couldn't find key ${missing} in ${title} ${pod.metadata.namespace}/${name}`
  }
  return undefined
}

/** Returns the error if runAsNonRoot is violated. Models pkg/kubelet/kuberuntime/security_context.go */
export function verifyRunAsNonRoot({ pod: { spec, metadata } }: PodWorker, container: Container): string | undefined {
  const { runAsUser, runAsNonRoot } = { ...spec.securityContext, ...container.securityContext }
  const found = findImage(container.image ?? '')
  // Known images run as root. The user of an unknown image isn't modelled.
  const isRoot = runAsUser === undefined ? 'image' in found && !found.image.plain : runAsUser === 0
  const where = `(pod: "${metadata.name}_${metadata.namespace}(${metadata.uid})", container: ${container.name})`
  const message =
    runAsUser === undefined
      ? 'container has runAsNonRoot and image will run as root'
      : "container's runAsUser breaks non-root policy"
  return runAsNonRoot && isRoot ? `${message} ${where}` : undefined
}

function resolveValueFrom(
  worker: PodWorker,
  container: Container,
  { configMapKeyRef, secretKeyRef, fieldRef, resourceFieldRef }: EnvVarSource,
): string | undefined {
  const { sync } = worker
  const keyRef = configMapKeyRef ?? secretKeyRef
  if (keyRef) return sync?.found?.[`${configMapKeyRef ? 'configmaps' : 'secrets'}/${keyRef.name}`]?.[keyRef.key ?? '']
  return resourceFieldRef
    ? getResourceFieldValue(worker, resourceFieldRef, container)
    : fieldRef && getPodFieldValue(worker, fieldRef.fieldPath)
}

/** Returns a container's environment variables, including those from `envFrom`. */
export function makeEnvironmentVariables(worker: PodWorker, container: Container): Container['env'] {
  const { env, envFrom = [] } = container
  const imported = envFrom.flatMap(({ prefix = '', configMapRef, secretRef }) =>
    Object.entries(
      worker.sync?.found?.[configMapRef ? `configmaps/${configMapRef.name}` : `secrets/${secretRef?.name}`] ?? {},
    ).map(([key, value]) => ({ name: prefix + key, value })),
  )
  const declared = env?.map(({ valueFrom, ...variable }) => {
    const value = valueFrom && resolveValueFrom(worker, container, valueFrom)
    return value === undefined ? variable : { ...variable, value }
  })
  if (!imported.length && !declared) return undefined
  // A variable may reference the ones before it.
  const defined: Record<string, string> = Object.fromEntries(imported.map(({ name, value }) => [name, value]))
  return [
    ...imported,
    ...(declared ?? []).map((variable, at) => {
      const value =
        variable.value === undefined || env?.[at]?.valueFrom
          ? variable.value
          : expandReferences(variable.value, defined)
      if (value !== undefined) defined[variable.name] = value
      return value === undefined ? variable : { ...variable, value }
    }),
  ]
}
