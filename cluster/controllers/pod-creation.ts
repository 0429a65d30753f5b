/**
 * Pods made from a template, few at first.
 * Models pkg/controller/controller_utils.go (RealPodControl) and slowStartBatch of replica_set.go
 */
import type { KubernetesObject, Pod, PodTemplateSpec } from '../objects.ts'
import type { RequestError, Sync } from './controller.ts'
import { creating, event, sendAll } from './controller.ts'
import { controllerReference } from './owners.ts'

/** The pod that an owner would make; its name is drawn by the API server. */
export function podFrom(owner: KubernetesObject, { metadata = {}, spec }: PodTemplateSpec): Pod {
  const { labels, annotations, finalizers } = metadata
  const { name, namespace } = owner.metadata
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      generateName: `${name}-`,
      namespace,
      ...(labels && { labels }),
      ...(annotations && { annotations }),
      ...(finalizers && { finalizers }),
      ownerReferences: [controllerReference(owner)],
    },
    spec,
  }
}

const namespaceEnds = ({ status, causes }: RequestError) => status === 403 && causes.includes('NamespaceTerminating')

/** Creates the pods together and says what came of each. Nothing is an error in a namespace that is going away. */
function* createTogether(owner: KubernetesObject, pods: readonly Pod[]): Sync<RequestError | undefined> {
  let failed: RequestError | undefined
  for (const { object, error } of yield* sendAll<Pod>(pods.map(pod => creating('pods', pod)))) {
    if (object) {
      yield* event(owner, 'Normal', 'SuccessfulCreate', `Created pod: ${object.metadata.name}`)
    }
    else if (!namespaceEnds(error)) {
      yield* event(owner, 'Warning', 'FailedCreate', `Error creating: ${error.message}`)
      failed ??= error
    }
  }
  return failed
}

/**
 * Creates pods 1, 2, 4, … at a time, so that what can't succeed isn't tried a thousand times;
 * gives the error that ended it.
 */
export function* createInBatches(owner: KubernetesObject, pods: readonly Pod[]): Sync<RequestError | undefined> {
  for (let start = 0, size = 1; start < pods.length; start += size, size *= 2) {
    const error = yield* createTogether(owner, pods.slice(start, start + size))
    if (error)
      return error
  }
  return undefined
}

export function createPods(
  owner: KubernetesObject,
  template: PodTemplateSpec,
  count: number,
): Sync<RequestError | undefined> {
  return createInBatches(owner, Array.from({ length: count }, () => podFrom(owner, template)))
}
