/** Decides whether a scene shows the effect of a field that the simulator ignores. */
import type { ExecutedCommand } from './list-executed.ts'
import { RE_NOT_MODELLED_WARNING } from './describe-error.ts'

export interface IgnoredField {
  message: string
  field: string
  isVisible: boolean
}

const RE_TRAFFIC = /\b(?:exec|logs|curl|wget)\b/
const RE_INSIDE = /\b(?:exec|logs)\b/
const RE_UPDATE = /\b(?:apply|replace|patch|set|edit|rollout)\b/

/** Whether the command that sets a field, or a later one, shows the field's effect. */
type ShowsEffect = (later: readonly ExecutedCommand[]) => boolean

export function shows(pattern: RegExp): ShowsEffect {
  return later => later.some(({ record, isSetup }) => !isSetup && pattern.test(record.command.text))
}

const showsTraffic: ShowsEffect = later =>
  later.some(({ record }) => record.states.some(({ endpoints }) => endpoints)) || shows(RE_TRAFFIC)(later)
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

/** Reads kubectl's warnings. `later` has the command that printed them, and those after it. */
export function listIgnoredFields(output: string, later: readonly ExecutedCommand[] = []): IgnoredField[] {
  const warnings = output.split('\n').filter(line => RE_NOT_MODELLED_WARNING.test(line))

  return warnings.map(line => {
    const message = line.replace('Warning: ', '')
    const field = message.split(': ')[1]!
    const isVisible = EFFECTS.find(([pattern]) => pattern.test(field))?.[1](later) ?? true
    return { message, field, isVisible }
  })
}
