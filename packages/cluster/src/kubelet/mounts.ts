/**
 * A container's volume mounts: files from ConfigMaps, Secrets and the downward API, and shared volumes.
 * Models pkg/volume/{configmap,secret,downwardapi,projected,emptydir}
 */
import type { Container } from '../objects.ts'
import type { Volume, VolumeProjection } from '../objects/volume.ts'
import type { MountModes } from './shell/machine-state.ts'
import type { PodWorker } from './state.ts'
import { isObject } from '../json.ts'
import { parseQuantity, toWholeValue } from '../quantity.ts'
import { getPodFieldValue, getResourceFieldValue } from './downward-api.ts'
import { DIRECTORY_MARKER } from './shell/machine-state.ts'

/** Returns the files of a volume source, by their path in the volume. */
function getProjectedFiles(
  worker: PodWorker,
  { configMap, secret, downwardAPI, serviceAccountToken }: VolumeProjection,
): [name: string, text: string][] {
  const [resource, source] = configMap ? (['configmaps', configMap] as const) : (['secrets', secret] as const)
  if (source) {
    const { name, secretName, items } = source
    const data =
      worker.sync?.found?.[`${resource}/${name ?? secretName}`] ??
      (name === 'kube-root-ca.crt' ? { 'ca.crt': "not modelled: the cluster's certificate\n" } : {})
    return items
      ? items.flatMap(({ key, path }) => (data[key] === undefined ? [] : [[path, data[key]]]))
      : Object.entries(data)
  }
  if (serviceAccountToken) return [[serviceAccountToken.path ?? 'token', 'not modelled: a token that opens something']]
  return (downwardAPI?.items ?? []).map(({ path, fieldRef, resourceFieldRef }) => [
    path,
    fieldRef ? (getPodFieldValue(worker, fieldRef.fieldPath) ?? '') : getResourceFieldValue(worker, resourceFieldRef!),
  ])
}

/**
 * Returns the runtime's ID of a writable volume: the name of an emptyDir, or the absolute node path of a volume that
 * outlives the pod.
 */
function getVolumeId(
  { pod }: PodWorker,
  { name, emptyDir, hostPath, persistentVolumeClaim }: Volume,
): string | undefined {
  if (emptyDir) return name
  if (hostPath) return hostPath.path.replace(/(?!^)\/+$/, '')
  return persistentVolumeClaim && `/claims/${pod.metadata.namespace}/${persistentVolumeClaim.claimName}`
}

/** What stays writable with `readOnlyRootFilesystem`, besides volumes. */
const READ_ONLY_ROOT: MountModes = { '/': 'ro', '/dev': 'rw', '/proc': 'rw', '/etc/hosts': 'rw' }

/** The kubelet mounts the volumes whose files it supplies read-only, whatever the mount says. */
function isReadOnlyVolume({ name: _name, ...sources }: Volume): boolean {
  const { configMap, secret, downwardAPI, projected, image } = sources
  if (configMap || secret || downwardAPI || projected || image) return true

  return Object.values(sources).some(source => isObject(source) && source.readOnly)
}

interface ContainerRuntimeOptions {
  mounts?: MountModes
  files?: Record<string, string>
  volumes?: Record<string, string>
  memory?: number
  user?: number
  hostname?: string
  workingDir?: string
  serviceLinks?: false
  stdin?: true
}

/** Returns a container's mounted files and volumes, and the other settings that its program depends on. */
export function getRuntimeOptions(worker: PodWorker, container: Container): ContainerRuntimeOptions {
  const files: Record<string, string> = {}
  const volumes: Record<string, string> = {}
  const mounts = { ...(container.securityContext?.readOnlyRootFilesystem ? READ_ONLY_ROOT : {}) }
  const podVolumes = worker.pod.spec.volumes ?? []
  for (const { name, mountPath, subPath, readOnly } of container.volumeMounts ?? []) {
    const volume = podVolumes.find(each => each.name === name)
    const folder = mountPath.replace(/\/+$/, '')
    if (!volume) continue

    mounts[folder] = readOnly || isReadOnlyVolume(volume) ? 'ro' : 'rw'
    // The mount point exists even if the volume is empty.
    if (!subPath) files[folder] = DIRECTORY_MARKER
    const volumeId = getVolumeId(worker, volume)
    if (volumeId) {
      volumes[folder] = subPath ? `${volumeId}/${subPath}` : volumeId
      continue
    }
    const mounted = [volume, ...(volume.projected?.sources ?? [])].flatMap(source => getProjectedFiles(worker, source))
    for (const [file, text] of mounted) {
      if (!subPath || subPath === file) files[subPath ? folder : `${folder}/${file}`] = text
    }
  }
  const { runAsUser } = { ...worker.pod.spec.securityContext, ...container.securityContext }
  const memory = container.resources?.limits?.memory
  const { workingDir } = container
  const { hostname } = worker.pod.spec
  return {
    ...(Object.keys(files).length && { files }),
    ...(Object.keys(volumes).length && { volumes }),
    ...(Object.keys(mounts).length && { mounts }),
    ...(memory !== undefined && { memory: toWholeValue(parseQuantity(String(memory))) }),
    ...(runAsUser !== undefined && { user: runAsUser }),
    ...(hostname && hostname !== worker.pod.metadata.name && { hostname }),
    ...(workingDir && { workingDir }),
    ...(container.stdin && { stdin: true as const }),
    ...(worker.pod.spec.enableServiceLinks === false && { serviceLinks: false as const }),
  }
}
