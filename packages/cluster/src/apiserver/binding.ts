/**
 * POST pods/NAME/binding: the scheduler assigns a pod to a node.
 * Models pkg/registry/core/pod/storage/storage.go (BindingREST) and plugin/pkg/admission/podtopologylabels
 */
import type { ResourceContext } from './request-context.ts'
import type { Flow } from './request-effects.ts'
import type { ApiResponse, Unstructured } from './status-errors.ts'
import { admitNamespaceLifecycle, mutateOnUpdate } from './admission/plugins.ts'
import { getStorageKey, guaranteedUpdate } from './etcd-storage.ts'
import { parseWriteOptions } from './parse-request-options.ts'
import { setCondition } from './pod-conditions.ts'
import { readBody } from './request-body.ts'
import { formatTimestamp } from './request-context.ts'
import { enterStage, getCached } from './request-effects.ts'
import { normalizeObject } from './schema/decode.ts'
import {
  createBadRequest,
  createConflict,
  createCreatedResponse,
  createInternalError,
  throwNotModelled,
} from './status-errors.ts'
import { isGated } from './validation/scheduling-gates.ts'

const topology = ['topology.kubernetes.io/region', 'topology.kubernetes.io/zone']

function validateBinding({ info }: ResourceContext, binding: Unstructured): string {
  const { metadata, target } = binding
  const name = info.name || metadata.name
  if (
    !metadata.name ||
    (metadata.namespace && metadata.namespace !== info.namespace) ||
    metadata.labels ||
    metadata.annotations ||
    metadata.resourceVersion
  ) {
    throwNotModelled('this binding')
  }
  if (metadata.name !== name) throw createBadRequest('name in URL does not match name in Binding object')
  if (target.kind && target.kind !== 'Node') {
    throw createInternalError(
      `target.kind: Unsupported value: ${JSON.stringify(target.kind)}: supported values: "Node", "<empty>"`,
    )
  }
  if (!target.name) throw createInternalError('target.name: Required value')
  return name
}

/** Sets the node name and the PodScheduled condition in one write. @throws 409 if the pod is already bound */
export function* handleBinding(target: ResourceContext): Flow<ApiResponse> {
  const { type, info, request, now } = target
  const options = parseWriteOptions(request, info.query, 'CreateOptions')
  const { object: binding } = readBody(request, { kind: 'Binding', apiVersion: 'v1' }, options.fieldValidation)
  yield* mutateOnUpdate({ ...target, type: { ...type, resource: 'bindings' } }, binding)
  yield* admitNamespaceLifecycle(target, binding.metadata.name ?? '')
  yield* enterStage('validation')
  const name = validateBinding(target, binding)
  const node: Unstructured | undefined = yield* getCached('nodes', '', binding.target.name)
  yield* enterStage('validating-admission')
  yield* enterStage('storage')
  yield* guaranteedUpdate(
    type,
    info.namespace,
    name,
    function* (pod) {
      const { uid } = binding.metadata
      if (uid && uid !== pod.metadata.uid) {
        throw createConflict(
          type,
          name,
          'StorageError: invalid object, Code: 4, Key: ' +
            `${getStorageKey(type, info.namespace, name)}, ResourceVersion: 0, AdditionalErrorMsg: ` +
            `Precondition failed: UID in precondition: ${uid}, UID in object meta: ${pod.metadata.uid}`,
        )
      }
      const createBindingConflict = (detail: string) =>
        createConflict({ ...type, resource: 'pods/binding' }, name, detail)
      if (pod.metadata.deletionTimestamp)
        throw createBindingConflict(`pod ${name} is being deleted, cannot be assigned to a host`)
      if (pod.spec.nodeName)
        throw createBindingConflict(`pod ${name} is already assigned to node ${JSON.stringify(pod.spec.nodeName)}`)
      if (isGated(pod.spec)) throw createBindingConflict(`pod ${name} has non-empty .spec.schedulingGates`)
      pod.spec.nodeName = binding.target.name
      // Copy the node's topology labels to the pod, where its containers can read them.
      for (const label of topology) {
        const value = node?.metadata.labels?.[label]
        if (value) pod.metadata.labels = { ...pod.metadata.labels, [label]: value }
      }
      setCondition(pod, { type: 'PodScheduled', status: 'True' }, formatTimestamp(now))
      return normalizeObject(pod)
    },
    options.dryRun,
  )
  return createCreatedResponse()
}
