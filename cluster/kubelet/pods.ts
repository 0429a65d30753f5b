/** What a pod's spec says that several parts of the kubelet ask. */
import type { Container, Pod } from '../objects.ts'
import type { RuntimeContainer } from './cri.ts'
import type { ContainerRecord, PodWorker } from './state.ts'

/** All containers of a pod, those that come first first. */
export const containersOf = ({ spec }: Pod): Container[] => [...spec.initContainers ?? [], ...spec.containers]

/** A sidecar is an init container that runs on. */
export const isSidecar = ({ restartPolicy }: Container) => restartPolicy === 'Always'

export function recordOf(worker: PodWorker, name: string): ContainerRecord {
  return worker.containers[name] ??= { restarts: 0, probes: {}, ready: false, started: false }
}

/** Whether a container runs another image than its spec says by now. */
export const hasOtherImage = ({ image }: Container, { config }: RuntimeContainer) => config.image !== image

/** Whether a container that ended with this code is started again. Its own rules come before the pod's. */
export function restarts({ spec }: Pod, container: Container, exitCode: number): boolean {
  const rule = container.restartPolicyRules?.find(({ exitCodes: { operator, values = [] } = { operator: '' } }) =>
    operator === 'In' ? values.includes(exitCode) : operator === 'NotIn' && !values.includes(exitCode))
  if (rule)
    return rule.action === 'Restart'
  const isInit = spec.initContainers?.includes(container)
  const policy = container.restartPolicy ?? spec.restartPolicy ?? 'Always'
  return policy === 'Always'
    ? !isInit || isSidecar(container) || exitCode !== 0
    : policy === 'OnFailure' && exitCode !== 0
}

/** Whether an init container has done its part: ended well or, as a sidecar, started. */
export function isInitDone(container: Container, record?: ContainerRecord): boolean {
  return isSidecar(container) ? record?.started === true : record?.current?.exitCode === 0
}

/** Whether all of them have. */
export function isInitialized({ pod: { spec }, containers }: PodWorker): boolean {
  return spec.containers.some(({ name }) => containers[name]?.current)
    || (spec.initContainers ?? []).every(each => isInitDone(each, containers[each.name]))
}

/** How long a pod's containers may take to end, ms. */
export function graceOf({ pod: { metadata, spec } }: PodWorker): number {
  return Math.max(2, metadata.deletionGracePeriodSeconds ?? spec.terminationGracePeriodSeconds ?? 30) * 1000
}
