/** Finds where a scene differs from a real cluster. See also docs/reference/simulator.md. */
import type { KubernetesObject, Pod } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { SceneCommand } from '#compiler'
import type { CommandRecord } from '../record/recording.ts'
import { isKnownImage } from '#cluster/kubelet'
import { isForeignVolume } from '#cluster/scheduler'
import { list } from '#cluster/simulation'
import { RE_NOT_MODELLED_WARNING } from '../record/public-view.ts'

/** A command that has run, and the cluster's objects afterwards. */
export interface ExecutedCommand {
  command: SceneCommand
  record: CommandRecord
  /** It is in `begin`, so the audience doesn't see it. */
  isSetup: boolean
  hasVisitors: boolean
  pods: Pod[]
  claims: (KubernetesObject & { spec?: { storageClassName?: string }; status?: { phase?: string } })[]
  autoscalers: KubernetesObject[]
  services: KubernetesObject[]
  /** No node matches their node affinity. */
  foreignVolumes: KubernetesObject[]
}

/** `isVisible`: a slide shows its effect. */
export interface UnmodelledFeature {
  line: number
  message: string
  isVisible: boolean
}

const RE_INSPECTION = /\b(?:exec|logs|curl)\b/
const RE_TRAFFIC = /\b(?:exec|logs|curl|wget)\b/
const RE_INSIDE = /\b(?:exec|logs)\b/
const RE_UPDATE = /\b(?:apply|replace|patch|set|edit|rollout)\b/

/** Whether the command that sets a field, or a later one, shows the field's effect. */
type ShowsEffect = (later: readonly ExecutedCommand[]) => boolean

function shows(pattern: RegExp): ShowsEffect {
  return later => later.some(({ command, isSetup }) => !isSetup && pattern.test(command.text))
}

const showsTraffic: ShowsEffect = later => later.some(({ hasVisitors }) => hasVisitors) || shows(RE_TRAFFIC)(later)
const showsFailedPod: ShowsEffect = later => later.some(({ pods }) => pods.some(pod => pod.status?.phase === 'Failed'))

/** The first match decides. Any other field changes where or whether a pod runs, which the picture always shows. */
const EFFECTS: readonly [field: RegExp, ShowsEffect][] = [
  [/\b(?:NetworkPolicy|trafficDistribution)\b/, showsTraffic],
  [/\bIngress\b/, shows(/\b(?:curl|wget)\b/)],
  [/\b(?:hostPort|dns\w+|hostAliases)\b/, shows(RE_TRAFFIC)],
  [/\b(?:loadBalancerIP|allocateLoadBalancerNodePorts)\b/, shows(/\b(?:get|describe) .*\b(?:svc|services?|all)\b/)],
  [/\b(?:persistentVolumeReclaimPolicy|persistentVolumeClaimRetentionPolicy)\b/, shows(/\b(?:pvc?|persistentvolume)/)],
  [/\b(?:podFailurePolicy|backoffLimitPerIndex|maxFailedIndexes)\b/, showsFailedPod],
  [/\bupdateStrategy\b/, later => shows(RE_UPDATE)(later.slice(1))],
  // A healthy program with the right credentials runs in the same way.
  [/\b(?:imagePullSecrets|sizeLimit|stopSignal|\w+Probe\.(?:grpc|httpGet\.scheme))\b|spec\.resources/, () => false],
  [
    /\b(?:securityContext|host(?:IPC|PID|Users|nameOverride)|setHostnameAsFQDN|shareProcessNamespace|terminationMessage\w+|volumes|volumeMounts|volumeDevices|lifecycle)\b/,
    shows(RE_INSIDE),
  ],
]

export function listObjects(
  cluster: Simulation,
): Pick<ExecutedCommand, 'pods' | 'claims' | 'autoscalers' | 'services' | 'foreignVolumes'> {
  return structuredClone({
    pods: list<Pod>(cluster, 'pods'),
    claims: list(cluster, 'persistentvolumeclaims'),
    autoscalers: list(cluster, 'horizontalpodautoscalers'),
    services: list(cluster, 'services'),
    foreignVolumes: list(cluster, 'persistentvolumes').filter(volume =>
      isForeignVolume(volume, list(cluster, 'nodes')),
    ),
  })
}

/** Checks one command. `later` has it and the commands after it. */
type Rule = (executed: ExecutedCommand, later: readonly ExecutedCommand[]) => [message: string, isVisible: boolean][]

const isInspection = ({ command, isSetup }: ExecutedCommand) => !isSetup && RE_INSPECTION.test(command.text)
const isSame = (a: KubernetesObject) => (b: KubernetesObject) => a.metadata.uid === b.metadata.uid

const findIgnoredFields: Rule = ({ record }, later) =>
  record.output
    .split('\n')
    .filter(line => RE_NOT_MODELLED_WARNING.test(line))
    .map(line => line.replace('Warning: not modelled: ', ''))
    .map(message => [message, EFFECTS.find(([field]) => field.test(message.replace(/: .*/, '')))?.[1](later) ?? true])

/** A claim that names a class, or that a later command gives a volume, behaves as in a real cluster. */
const findUnboundClaims: Rule = ({ claims }, later) =>
  claims
    .filter(claim => claim.spec?.storageClassName === undefined)
    .filter(claim => later.every(({ claims }) => claims.find(isSame(claim))?.status?.phase !== 'Bound'))
    .map(({ metadata: { name = '' } }) => [
      `a default StorageClass: the claim "${name}" stays Pending, but most clusters would bind it. Create a PersistentVolume for it`,
      later.some(
        ({ pods, record, isSetup }) =>
          !isSetup &&
          (record.output.includes(`${name}  `) ||
            pods.some(({ spec }) => spec.volumes?.some(volume => volume.persistentVolumeClaim?.claimName === name))),
      ),
    ])

/** Its pods would run in the cluster that it was written for. */
const findForeignVolumes: Rule = ({ foreignVolumes, record }) =>
  foreignVolumes
    .filter(({ metadata }) => record.writes.some(({ name }) => name === metadata.name))
    .map(({ metadata }) => [
      `a volume on another cluster's node: no node matches "${metadata.name}", so its pods stay Pending. Name a node such as node-1`,
      false,
    ])

/** Probes pass in a healthy program too, so this matters only if the scene is about the pod, or waits for it. */
const findUnknownProbes: Rule = ({ pods }, later) =>
  pods.flatMap(({ metadata, spec }) =>
    spec.containers
      .filter(container => container.livenessProbe ?? container.readinessProbe ?? container.startupProbe)
      .filter(
        ({ image = '', command = [], args = [] }) =>
          !isKnownImage(image) && !/\b(?:ba)?sh$/.test(command[0] ?? args[0] ?? ''),
      )
      .map(({ image }): [string, boolean] => [
        `the program in ${image}: a plain web server answers its probes. To make one fail, use busybox with a script`,
        !metadata.ownerReferences?.length ||
          later.some(({ command, isSetup }) => !isSetup && (command.seconds ?? 0) >= 10),
      ]),
  )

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
      const stale = pods.filter(
        pod => record.states[0].pods[pod.metadata.uid ?? ''] && mountsObject(pod, resource, name),
      )
      const isRead = later.some(each => isInspection(each) && stale.some(pod => each.pods.some(isSame(pod))))
      const message = `updates of a mounted volume: running pods keep the old "${name}", but a real kubelet would refresh it. Restart them`
      return stale.length > 0 ? [[message, isRead]] : []
    })

const findAutoscalers: Rule = ({ autoscalers, isSetup }, later) =>
  autoscalers.map(({ metadata }) => [
    `metrics: the autoscaler "${metadata.name}" only enforces its bounds. Show the scaling with kubectl scale`,
    !isSetup || later.some(({ command, isSetup }) => !isSetup && /\bhpa\b|autoscal/i.test(command.text)),
  ])

/** A scene finds its Service by name alone, and draws the one that kubectl wrote last. */
const findAmbiguousServices: Rule = ({ services }, later) => {
  const names = services.map(({ metadata }) => metadata.name)
  const written = later.flatMap(({ record }) => record.writes).findLast(({ resource }) => resource === 'services')

  return names
    .filter((name, index) => names.indexOf(name) !== index)
    .map(name => [
      `two Services named "${name}": the scene can show the other one's pods. Rename one`,
      written?.name === name,
    ])
}

const RULES = [
  findIgnoredFields,
  findUnboundClaims,
  findForeignVolumes,
  findUnknownProbes,
  findStaleVolumes,
  findAutoscalers,
  findAmbiguousServices,
]

/** Reports each feature once, at the first command that uses it. */
export function findUnmodelledFeatures(commands: readonly ExecutedCommand[]): UnmodelledFeature[] {
  const features = new Map<string, UnmodelledFeature>()
  commands.forEach((executed, index) => {
    for (const [text, isVisible] of RULES.flatMap(rule => rule(executed, commands.slice(index)))) {
      if (!features.has(text))
        features.set(text, { line: executed.command.line, message: `not modelled: ${text}`, isVisible })
    }
  })
  return [...features.values()]
}
