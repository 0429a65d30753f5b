/**
 * Admission runs after authorization: mutating plugins first, and validating plugins after validation.
 * Models pkg/kubeapiserver/options/plugins.go
 */
import type { ResourceContext } from '../request-context.ts'
import type { Flow } from '../request-effects.ts'
import type { Unstructured } from '../status-errors.ts'
import { readLive } from '../etcd-storage.ts'
import { getStoreName } from '../registry/resource-type.ts'
import { getResourceType } from '../registry/resources.ts'
import { enterStage, getCached } from '../request-effects.ts'
import { createForbidden, createNotFound } from '../status-errors.ts'
import { admitClaimResize } from './claim-resize.ts'
import { applyLimits, validateLimits } from './limit-ranger.ts'
import { checkNamespace, checkPodSecurity } from './pod-security.ts'
import { setPriority } from './priority.ts'
import { chargeQuota } from './resource-quota.ts'
import { admitServiceAccount } from './service-account.ts'

/** Rejects new objects in a missing or terminating namespace. Models plugin/pkg/admission/namespace/lifecycle */
export function* admitNamespaceLifecycle({ type, info }: ResourceContext, name: string): Flow<void> {
  if (!type.namespaced) return
  const namespaces = getResourceType('namespaces')
  // Fall back to etcd if the cache hasn't seen the namespace yet.
  const namespace =
    (yield* getCached('namespaces', '', info.namespace)) ?? (yield* readLive(`${namespaces.prefix}${info.namespace}`))
  if (!namespace) throw createNotFound(namespaces, info.namespace)
  if (namespace.metadata.deletionTimestamp) {
    throw createForbidden(
      type,
      name,
      `unable to create new content in namespace ${info.namespace} because it is being terminated`,
      [
        {
          reason: 'NamespaceTerminating',
          message: `namespace ${info.namespace} is being terminated`,
          field: 'metadata.namespace',
        },
      ],
    )
  }
}

/** Tolerates a lost node for five minutes. Models plugin/pkg/admission/defaulttolerationseconds */
function addDefaultTolerations(pod: Unstructured): void {
  const tolerations: Unstructured[] = pod.spec.tolerations ?? []
  for (const key of ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable']) {
    const tolerated = tolerations.some(
      each => (each.key === key || !each.key) && (each.effect === 'NoExecute' || !each.effect),
    )
    if (!tolerated) tolerations.push({ key, operator: 'Exists', effect: 'NoExecute', tolerationSeconds: 300 })
  }
  pod.spec.tolerations = tolerations
}

/** Keeps pods off a new node until it is ready. Models plugin/pkg/admission/nodetaint */
function taintNewNode(node: Unstructured): void {
  const taint = { key: 'node.kubernetes.io/not-ready', effect: 'NoSchedule' }
  const taints: Unstructured[] = node.spec.taints ?? []
  if (!taints.some(({ key, effect }) => key === taint.key && effect === taint.effect))
    node.spec.taints = [...taints, taint]
}

/** Runs the mutating plugins for a create, in order. @throws 403, 404 */
export function* mutateOnCreate(target: ResourceContext, object: Unstructured): Flow<void> {
  yield* enterStage('mutating-admission')
  const name = object.metadata.name ?? ''
  yield* admitNamespaceLifecycle(target, name)
  if (target.type.resource === 'nodes') taintNewNode(object)
  if (target.type.resource !== 'pods') return
  yield* applyLimits(object, target.info.namespace)
  yield* admitServiceAccount(target, object)
  yield* setPriority(target, object)
  addDefaultTolerations(object)
}

/** Runs the mutating plugins for an update. */
export function* mutateOnUpdate({ type }: ResourceContext, object: Unstructured): Flow<void> {
  yield* enterStage('mutating-admission')
  if (type.resource === 'pods') addDefaultTolerations(object)
}

/**
 * Runs the validating plugins for a create. Quota is last, because it records usage.
 * @returns warnings
 * @throws 403
 */
export function* validateOnCreate(target: ResourceContext, object: Unstructured, dryRun: boolean): Flow<string[]> {
  yield* enterStage('validating-admission')
  if (target.type.resource === 'pods') yield* validateLimits(target, object)
  const warnings = yield* checkPodSecurity(target, object)
  yield* chargeQuota(target, object, dryRun)
  return warnings
}

/** Runs the validating plugins for an update. @returns warnings */
export function* validateOnUpdate(target: ResourceContext, object: Unstructured, old: Unstructured): Flow<string[]> {
  yield* enterStage('validating-admission')
  if (getStoreName(target.type) === 'persistentvolumeclaims') yield* admitClaimResize(target, object, old)
  if (target.type.resource === 'namespaces') return yield* checkNamespace(object, old)
  return target.type.resource === 'pods' || target.info.subresource ? [] : yield* checkPodSecurity(target, object)
}

/**
 * NamespaceLifecycle is a mutating plugin, although it only rejects requests.
 * @throws 403 for system namespaces
 */
export function* admitDelete({ type }: ResourceContext, name: string): Flow<void> {
  yield* enterStage('mutating-admission')
  if (type.resource === 'namespaces' && ['default', 'kube-system', 'kube-public'].includes(name))
    throw createForbidden(type, name, 'this namespace may not be deleted')
  yield* enterStage('validating-admission')
}
