/**
 * Starts a container: waits for any backoff, pulls the image, then creates and starts it.
 * Models startContainer in pkg/kubelet/kuberuntime/kuberuntime_container.go and pkg/kubelet/images/image_manager.go
 */
import type { Container } from '../objects.ts'
import type { ActorContext } from '../simulation.ts'
import type { PulledImage, RuntimeContainer } from './cri.ts'
import type { ContainerRecord, Kubelet, PodWorker } from './state.ts'
import { getEnvError, makeEnvironmentVariables, verifyRunAsNonRoot } from './fetch-pod-references.ts'
import { parseImageReference } from './image-registry.ts'
import { getRuntimeOptions } from './mounts.ts'
import { getAllContainers, getContainerRecord, getGracePeriodMs, hasImageChanged } from './pod-helpers.ts'
import { runPostStartHook } from './post-start-hook.ts'
import { callRuntimeFromSync, recordPodEvent, sendRuntimeCall } from './runtime-client.ts'

/** In ms. The backoff resets after `forget` without a failure. */
const backOff = { first: 10_000, longest: 300_000, forget: 600_000 }

/** Doubles the delay, up to the maximum. */
function getNextBackOff(before: { delay: number; at: number } | undefined, at: number): { delay: number; at: number } {
  const shouldReset = !before || at - before.at > backOff.forget
  return { delay: shouldReset ? backOff.first : Math.min(before.delay * 2, backOff.longest), at }
}

const findContainerSpec = (worker: PodWorker, name: string) =>
  getAllContainers(worker.pod).find(each => each.name === name)

/** Whether the sync waits for the runtime or continues with the next container. */
export type SyncStepResult = 'waits' | 'goes on'

/** Marks the container as waiting and schedules a retry. The sync continues with the other containers. */
function deferStart(
  worker: PodWorker,
  record: ContainerRecord,
  waiting: { reason: string; message?: string },
  retry: number,
): SyncStepResult {
  record.waiting = waiting
  worker.sync!.retry = Math.min(worker.sync!.retry ?? Infinity, retry)
  return 'goes on'
}

/** Delay before a failed pod is synced again. */
const RETRY_DELAY_MS = 10_000

/** Starts a container, or records why it can't start yet. */
export function startContainer(
  kubelet: Kubelet,
  worker: PodWorker,
  container: Container,
  context: ActorContext,
): SyncStepResult {
  const record = getContainerRecord(worker, container.name)
  const { current, unhealthy } = record
  if (current?.state === 'running') {
    record.changed = hasImageChanged(container, current)
    recordPodEvent(
      kubelet,
      worker.pod,
      'Normal',
      'Killing',
      `Container ${container.name} ${record.changed ? 'definition changed' : `failed ${unhealthy} probe`}, ` +
        'will be restarted',
      context,
      container.name,
    )
    return callRuntimeFromSync(
      kubelet,
      worker,
      'StopContainer',
      { container: current.id, timeout: getGracePeriodMs(worker) },
      context,
      container.name,
    )
  }
  // After a failed liveness probe, upstream bases the backoff on the previous exit.
  const exited = unhealthy ? record.last : current
  // The backoff is per container definition, so a changed container starts immediately.
  if (exited && hasImageChanged(container, exited)) {
    delete record.backOff
  } else if (exited?.state === 'exited') {
    const { delay = 0 } =
      record.backOff && exited.finishedAt! - record.backOff.at <= backOff.forget ? record.backOff : {}
    const remainingMs = exited.finishedAt! + delay - context.now
    const { namespace, name, uid } = worker.pod.metadata
    if (remainingMs > 0) {
      recordPodEvent(
        kubelet,
        worker.pod,
        'Warning',
        'BackOff',
        `Back-off restarting failed container ${container.name} in pod ${name}_${namespace}(${uid})`,
        context,
        container.name,
      )
      const text = delay < 60_000 ? `${delay / 1000}s` : `${Math.floor(delay / 60_000)}m${(delay % 60_000) / 1000}s`
      return deferStart(
        worker,
        record,
        {
          reason: 'CrashLoopBackOff',
          message: `back-off ${text} restarting failed container=${container.name} pod=${name}_${namespace}(${uid})`,
        },
        remainingMs,
      )
    }
    record.backOff = getNextBackOff(record.backOff, context.now)
  }
  return ensureImage(kubelet, worker, container, record, context)
}

function ensureImage(
  kubelet: Kubelet,
  worker: PodWorker,
  container: Container,
  record: ContainerRecord,
  context: ActorContext,
): SyncStepResult {
  const { name, image = '', imagePullPolicy } = container
  const recordContainerEvent = (type: 'Normal' | 'Warning', reason: string, message: string) =>
    recordPodEvent(kubelet, worker.pod, type, reason, message, context, name)
  const failStart = (reason: string, message: string, retry = RETRY_DELAY_MS) => {
    recordContainerEvent('Warning', 'Failed', `Error: ${reason}`)
    return deferStart(worker, record, { reason, message }, retry)
  }
  const reference = parseImageReference(image)
  if (!reference) {
    const message =
      `Failed to apply default image tag "${image}": ` +
      `couldn't parse image name "${image}": invalid reference format`
    recordContainerEvent('Warning', 'InspectFailed', message)
    return failStart('InvalidImageName', message)
  }
  const present = kubelet.images[reference.full] !== undefined
  if (imagePullPolicy === 'Never' || (imagePullPolicy !== 'Always' && present)) {
    if (!present) {
      const message = `Container image "${image}" is not present with pull policy of Never`
      recordContainerEvent('Warning', 'ErrImageNeverPull', message)
      return failStart('ErrImageNeverPull', message)
    }
    recordContainerEvent(
      'Normal',
      'Pulled',
      `Container image "${image}" already present on machine and can be accessed by the pod`,
    )
    return createContainer(kubelet, worker, container, record, context)
  }
  const { pullBackOff } = record
  if (pullBackOff?.image === image && context.now - pullBackOff.at < pullBackOff.delay) {
    recordContainerEvent('Normal', 'BackOff', `Back-off pulling image "${image}"`)
    return failStart('ImagePullBackOff', `Back-off pulling image "${image}": ErrImagePull: ${pullBackOff.error}`)
  }
  recordContainerEvent('Normal', 'Pulling', `Pulling image "${image}"`)
  kubelet.pulls.push({ uid: worker.uid, container: name, asked: context.now })
  startNextPull(kubelet, context)
  return 'waits'
}

/** Starts the oldest queued pull unless one is running. Skips pulls that are no longer needed. */
function startNextPull(kubelet: Kubelet, context: ActorContext): void {
  const { pulls, workers } = kubelet
  while (pulls[0] && pulls[0].started === undefined) {
    const { uid, container } = pulls[0]
    const worker = workers[uid]
    const image = worker?.sync && findContainerSpec(worker, container)?.image
    if (!image) {
      pulls.shift()
      continue
    }
    pulls[0].started = context.now
    sendRuntimeCall(kubelet, 'PullImage', { image }, { uid, container }, context)
  }
}

const formatDuration = (ms: number) => (ms < 1000 ? `${Math.round(ms)}ms` : `${Math.round(ms) / 1000}s`)

export function handleImagePulled(
  kubelet: Kubelet,
  uid: string,
  name: string,
  { result, error }: { result?: PulledImage; error?: string },
  context: ActorContext,
): SyncStepResult {
  const { asked: requestedAt, started = requestedAt } = kubelet.pulls.shift()!
  if (result) kubelet.images[result.name] = result.size
  startNextPull(kubelet, context)
  const worker = kubelet.workers[uid]
  const container = worker?.sync && findContainerSpec(worker, name)
  if (!worker || !container) return 'waits'
  const { image } = container
  const record = getContainerRecord(worker, name)
  const recordContainerEvent = (type: 'Normal' | 'Warning', reason: string, message: string) =>
    recordPodEvent(kubelet, worker.pod, type, reason, message, context, name)
  if (result) {
    delete record.pullBackOff
    recordContainerEvent(
      'Normal',
      'Pulled',
      `Successfully pulled image "${image}" in ${formatDuration(context.now - started)} ` +
        `(${formatDuration(context.now - requestedAt)} including waiting). Image size: ${result.size} bytes.`,
    )
    return createContainer(kubelet, worker, container, record, context)
  }
  record.pullBackOff = {
    ...getNextBackOff(record.pullBackOff?.image === image ? record.pullBackOff : undefined, context.now),
    image: image!,
    error: error!,
  }
  recordContainerEvent('Warning', 'Failed', `Failed to pull image "${image}": ${error}`)
  recordContainerEvent('Warning', 'Failed', 'Error: ErrImagePull')
  return deferStart(worker, record, { reason: 'ErrImagePull', message: error! }, RETRY_DELAY_MS)
}

function createContainer(
  kubelet: Kubelet,
  worker: PodWorker,
  container: Container,
  record: ContainerRecord,
  context: ActorContext,
): SyncStepResult {
  const { name, image = '', command, args, ports } = container
  const configError = getEnvError(worker, container) ?? verifyRunAsNonRoot(worker, container)
  if (configError) {
    recordPodEvent(kubelet, worker.pod, 'Warning', 'Failed', `Error: ${configError}`, context, name)
    return deferStart(worker, record, { reason: 'CreateContainerConfigError', message: configError }, RETRY_DELAY_MS)
  }
  const env = makeEnvironmentVariables(worker, container)
  const before = record.current?.state === 'created' ? undefined : (record.current ?? record.last)
  const attempt = record.restarts + (before ? 1 : 0)
  return callRuntimeFromSync(
    kubelet,
    worker,
    'CreateContainer',
    {
      sandbox: worker.sandbox!.id,
      attempt,
      config: {
        name,
        image,
        ...(command && { command }),
        ...(args && { args }),
        ...(env && { env }),
        ...(ports?.length && { ports }),
        ...getRuntimeOptions(worker, container),
      },
    },
    context,
    name,
  )
}

/** Records the new container and starts it. */
export function handleContainerCreated(
  kubelet: Kubelet,
  worker: PodWorker,
  container: RuntimeContainer,
  context: ActorContext,
): SyncStepResult {
  const { name } = container.config
  const record = getContainerRecord(worker, name)
  if (record.current && record.current.state !== 'created') record.last = record.current
  record.restarts = container.attempt
  record.current = container
  recordPodEvent(kubelet, worker.pod, 'Normal', 'Created', 'Container created', context, name)
  return callRuntimeFromSync(kubelet, worker, 'StartContainer', { container: container.id }, context, name)
}

/** Handles the result of StartContainer, whether it succeeded or failed. */
export function handleContainerStarted(
  kubelet: Kubelet,
  worker: PodWorker,
  name: string,
  { result, error }: { result?: RuntimeContainer; error?: string },
  context: ActorContext,
): SyncStepResult {
  const record = getContainerRecord(worker, name)
  record.probes = {}
  delete record.unhealthy
  delete record.changed
  delete record.waiting
  worker.sync!.did = true
  if (result) {
    recordPodEvent(kubelet, worker.pod, 'Normal', 'Started', 'Container started', context, name)
    record.current = result
    return runPostStartHook(kubelet, worker, findContainerSpec(worker, name)!, context)
  }
  recordPodEvent(kubelet, worker.pod, 'Warning', 'Failed', `Error: ${error}`, context, name)
  record.current = Object.freeze({
    ...record.current!,
    state: 'exited',
    exitCode: 128,
    reason: 'StartError',
    message: error!,
    startedAt: 0,
    finishedAt: context.now,
  })
  return deferStart(worker, record, { reason: 'RunContainerError', message: error! }, 0)
}
