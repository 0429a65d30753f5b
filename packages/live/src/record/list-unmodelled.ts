/** Finds where a recording differs from a real cluster. See also docs/reference/simulator.md. */
import type { KubernetesObject, PersistentVolumeClaim, Pod } from '#cluster/objects'
import type { ExecutedCommand } from './list-executed.ts'
import type { Recorder } from './recorder.ts'
import type { CommandRecord } from './recording.ts'
import { isKnownImage } from '#cluster/kubelet'
import { isForeignVolume } from '#cluster/scheduler'
import { listIgnoredFields, shows } from './field-effects.ts'
import { listExecuted } from './list-executed.ts'

export interface UnmodelledFeature {
  /** `refused-pods` is modelled, but may mean that the cluster lacks an object that the author's own has. */
  type: 'field' | 'provisioner' | 'foreign-volume' | 'probe' | 'stale-volume' | 'metrics' | 'admission' | 'refused-pods'
  /** The first command that uses it. */
  record: CommandRecord
  /** For the author, with a fix. It can quote a private manifest. */
  message: string
  /** The audience sees its effect. */
  isVisible: boolean
  /** The UIDs of the objects that it holds up. */
  uids?: string[]
  /** The ignored field, and its file if the command names only one. */
  field?: string
  file?: string
}

/** Checks one command. `later` has it and the commands after it. */
type Rule = (executed: ExecutedCommand, later: readonly ExecutedCommand[]) => Omit<UnmodelledFeature, 'record'>[]

const NO_PROVISIONER = 'kubernetes.io/no-provisioner'
const RE_INSPECTION = /\b(?:exec|logs|curl)\b/
const RE_SHELL = /\b(?:ba)?sh$/
const RE_AUTOSCALING = /\bhpa\b|autoscal|^load /i
/** An author who waits this long is watching a probe. */
const MIN_PROBE_WAIT_SECONDS = 10

const isSame = (a: KubernetesObject) => (b: KubernetesObject) => a.metadata.uid === b.metadata.uid
const getUid = ({ metadata }: KubernetesObject) => metadata.uid!

const findIgnoredFields: Rule = ({ record }, later) =>
  listIgnoredFields(record.output, later).map(ignored => ({ ...ignored, type: 'field' }))

function listMountingPods({ pods }: ExecutedCommand, { metadata }: PersistentVolumeClaim): Pod[] {
  return pods
    .filter(pod => pod.metadata.namespace === metadata.namespace)
    .filter(({ spec }) => spec.volumes?.some(volume => volume.persistentVolumeClaim?.claimName === metadata.name))
}

/** Most clusters have a default class. A claim of a missing class stays Pending in a real cluster too. */
function needsProvisioner(executed: ExecutedCommand, claim: PersistentVolumeClaim): boolean {
  const { storageClassName, volumeName } = claim.spec
  if (volumeName) return false
  if (storageClassName === undefined) return true

  const storageClass = executed.storageClasses.find(({ metadata }) => metadata.name === storageClassName)
  if (!storageClass || storageClass.provisioner === NO_PROVISIONER) return false

  const waitsForPod = storageClass.volumeBindingMode === 'WaitForFirstConsumer'
  return !waitsForPod || listMountingPods(executed, claim).length > 0
}

/** A claim that a later command gives a volume behaves as in a real cluster. */
const findUnboundClaims: Rule = (executed, later) =>
  executed.claims
    .filter(claim => needsProvisioner(executed, claim))
    .filter(claim => later.every(({ claims }) => claims.find(isSame(claim))?.status?.phase !== 'Bound'))
    .map(claim => {
      const { name } = claim.metadata
      const missing = claim.spec.storageClassName === undefined ? 'a default StorageClass' : 'a volume provisioner'
      const isShown = (other: ExecutedCommand) =>
        other.record.output.includes(`${name}  `) || listMountingPods(other, claim).length > 0

      return {
        type: 'provisioner',
        message: `not modelled: ${missing}: the claim "${name}" stays Pending, but most clusters would bind it. Create a PersistentVolume for it`,
        isVisible: later.some(other => !other.isSetup && isShown(other)),
        uids: [...new Set([claim, ...later.flatMap(other => listMountingPods(other, claim))].map(getUid))],
      }
    })

/** Its pods would run in the cluster that it was written for. */
const findForeignVolumes: Rule = ({ volumes, nodes, record }) =>
  volumes
    .filter(volume => record.writes.some(({ name }) => name === volume.metadata.name) && isForeignVolume(volume, nodes))
    .map(({ metadata }) => ({
      type: 'foreign-volume',
      message: `not modelled: a volume on another cluster's node: no node matches "${metadata.name}", so its pods stay Pending. Name a node such as ${nodes[0]?.metadata.name}`,
      isVisible: false,
    }))

/** Probes pass in a healthy program too, so this matters only if the scene is about the pod, or waits for it. */
const findUnknownProbes: Rule = ({ pods }, later) => {
  const waits = later.some(({ record, isSetup }) => !isSetup && (record.command.seconds ?? 0) >= MIN_PROBE_WAIT_SECONDS)

  return pods.flatMap(({ metadata, spec }) =>
    spec.containers
      .filter(container => container.livenessProbe ?? container.readinessProbe ?? container.startupProbe)
      .filter(
        ({ image = '', command = [], args = [] }) =>
          !isKnownImage(image) && !RE_SHELL.test(command[0] ?? args[0] ?? ''),
      )
      .map(({ image }) => ({
        type: 'probe',
        message: `not modelled: the program in ${image}: a plain web server answers its probes. To make one fail, use busybox with a script`,
        isVisible: waits || !metadata.ownerReferences?.length,
      })),
  )
}

/** A real kubelet doesn't update a `subPath` mount either. */
function mountsObject({ spec }: Pod, resource: string, name: string): boolean {
  const mounts = spec.containers.flatMap(({ volumeMounts = [] }) => volumeMounts).filter(({ subPath }) => !subPath)
  return (spec.volumes ?? [])
    .filter(volume => mounts.some(mount => mount.name === volume.name))
    .flatMap((volume: any) => volume.projected?.sources ?? [volume])
    .some(
      ({ configMap, secret }) =>
        name === (resource === 'configmaps' ? configMap?.name : (secret?.secretName ?? secret?.name)),
    )
}

const findStaleVolumes: Rule = ({ record, pods }, later) =>
  record.writes
    .filter(({ verb, resource }) => /^(?:update|patch) (?:configmaps|secrets)$/.test(`${verb} ${resource}`))
    .flatMap(({ resource, name }) => {
      const stale = pods.filter(pod => record.states[0].pods[getUid(pod)] && mountsObject(pod, resource, name))
      if (stale.length === 0) return []

      const whileRunning = later.filter(other => stale.some(pod => other.pods.some(isSame(pod))))
      return {
        type: 'stale-volume',
        message: `not modelled: updates of a mounted volume: running pods keep the old "${name}", but a real kubelet would refresh it. Restart them`,
        isVisible: shows(RE_INSPECTION)(whileRunning),
      }
    })

const findUnknownMetrics: Rule = ({ autoscalers, isSetup }, later) =>
  autoscalers
    .filter(({ status }) => status?.conditions?.some(({ message }) => message?.includes('not modelled')))
    .map(autoscaler => ({
      type: 'metrics',
      message: `not modelled: metrics: the autoscaler "${autoscaler.metadata.name}" only enforces its bounds. Scale a Deployment by its CPU usage`,
      isVisible: !isSetup || shows(RE_AUTOSCALING)(later),
      uids: [getUid(autoscaler)],
    }))

/** The kubelet has neither admitted nor rejected them, and no later command ends their wait. */
const findDeferredPods: Rule = ({ pods, events }, later) => {
  const isWaiting = (pod?: Pod) => pod?.status?.phase === 'Pending' && !pod.status.startTime
  const reported = events.filter(({ reason }) => reason === 'NotModelled').map(event => event.involvedObject.uid)
  const deferred = pods
    .filter(pod => reported.includes(getUid(pod)))
    .filter(pod => isWaiting(later.at(-1)!.pods.find(isSame(pod))))
  if (deferred.length === 0) return []

  const message =
    'not modelled: evictions for a critical pod, or endless rejections, so a pod stays Pending. Make it fit its node'
  return [{ type: 'admission', message, isVisible: true, uids: deferred.map(getUid) }]
}

const findRefusedPods: Rule = ({ events }) => {
  const refusals = events.filter(({ reason }) => reason === 'FailedCreate')
  const onePerOwner = new Map(refusals.toReversed().map(event => [event.involvedObject.uid!, event]))

  return Array.from(onePerOwner, ([uid, { involvedObject, message }]) => ({
    type: 'refused-pods',
    message: `a ${involvedObject.kind} can't create its pods: ${message}`,
    isVisible: true,
    uids: [uid],
  }))
}

const RULES = [
  findIgnoredFields,
  findUnboundClaims,
  findForeignVolumes,
  findUnknownProbes,
  findStaleVolumes,
  findUnknownMetrics,
  findDeferredPods,
  findRefusedPods,
]

function findOnlyFile({ options }: Recorder, { command }: CommandRecord): string | undefined {
  const words = command.text.split(/[\s="']+(?:\.\/)?/)
  const files = Object.keys(options.files ?? {}).filter(name => words.includes(name))
  return files.length === 1 ? files[0] : undefined
}

/**
 * Reports each feature once. Call it after the last command, because a later one can show an effect or end a wait.
 * @param recorder the recorder
 * @param shown the records that the audience sees
 */
export function listUnmodelled(recorder: Recorder, shown: readonly CommandRecord[]): UnmodelledFeature[] {
  const commands = listExecuted(recorder, shown)
  const features = new Map<string, UnmodelledFeature>()

  commands.forEach((executed, index) => {
    const { record } = executed
    for (const feature of RULES.flatMap(rule => rule(executed, commands.slice(index)))) {
      const file = feature.field && findOnlyFile(recorder, record)
      if (!features.has(feature.message)) features.set(feature.message, { ...feature, record, file })
    }
  })
  return [...features.values()]
}
