/**
 * Finds or creates the ReplicaSet for the current template, and prunes old ones.
 * Models pkg/controller/deployment/sync.go (getNewReplicaSet, cleanupDeployment)
 */
import type { Deployment, ReplicaSet } from '../../objects.ts'
import type { Sync } from '../controller-interface.ts'
import type { Rollout } from './replicaset-utils.ts'
import { getObjectKey } from '../../informer/store.ts'
import { isDeepEqual } from '../../json.ts'
import { findCondition, setCondition } from '../conditions.ts'
import {
  buildCreateRequest,
  buildDeleteRequest,
  buildUpdateRequest,
  emitEvent,
  getCached,
  getNow,
  send,
  sendAll,
} from '../controller-interface.ts'
import { createControllerRef, getControllerOwner } from '../controller-ref.ts'
import {
  buildNewReplicaSetAnnotations,
  buildReplicasAnnotations,
  getRevision,
  revisionAnnotation,
} from './annotations.ts'
import { getSpecReplicas, hashLabel, hasReplicas, splitReplicaSets } from './replicaset-utils.ts'
import { calculateNewReplicas } from './scaling.ts'
import { createCondition } from './status.ts'
import { computeTemplateHash } from './template-hash.ts'

/** Writes the Deployment's revision and, if there is a reason, its Progressing condition. */
function* updateDeploymentRevision(
  deployment: Deployment,
  revision: string,
  reason = '',
  message = '',
): Sync<Deployment> {
  const { metadata, spec, status } = deployment
  const reportsProgress = reason && spec.progressDeadlineSeconds !== undefined
  if (metadata.annotations?.[revisionAnnotation] === revision && !reportsProgress) return deployment
  const updated: Deployment = {
    ...deployment,
    metadata: { ...metadata, annotations: { ...metadata.annotations, [revisionAnnotation]: revision } },
    ...(reportsProgress && {
      status: {
        ...status,
        conditions: setCondition(
          status?.conditions,
          createCondition('Progressing', 'True', reason, message, yield* getNow()),
        ),
      },
    }),
  }
  yield* send(buildUpdateRequest('deployments', updated, 'status'))
  // Keeps the old resourceVersion, so the next write in this sync conflicts and requeues the key, as upstream.
  return updated
}

function* syncNewReplicaSet(
  deployment: Deployment,
  replicaSet: ReplicaSet,
  revision: number,
): Sync<{ deployment: Deployment; current: ReplicaSet }> {
  const { annotations = {}, name } = replicaSet.metadata
  const { minReadySeconds } = deployment.spec
  const desired = buildNewReplicaSetAnnotations(deployment, annotations, revision)
  if (!isDeepEqual(desired, annotations) || replicaSet.spec!.minReadySeconds !== minReadySeconds) {
    const { minReadySeconds: _, ...spec } = replicaSet.spec!
    const changed = {
      ...replicaSet,
      metadata: { ...replicaSet.metadata, annotations: desired },
      spec: { ...spec, ...(minReadySeconds && { minReadySeconds }) },
    } as ReplicaSet
    return { deployment, current: yield* send<ReplicaSet>(buildUpdateRequest('replicasets', changed)) }
  }
  const isFound = !findCondition(deployment.status?.conditions, 'Progressing')
  const updated = yield* updateDeploymentRevision(
    deployment,
    annotations[revisionAnnotation]!,
    isFound ? 'FoundNewReplicaSet' : '',
    `Found new replica set "${name}"`,
  )
  return { deployment: updated, current: replicaSet }
}

function buildReplicaSet(
  deployment: Deployment,
  old: readonly ReplicaSet[],
  revision: number,
  hash: string,
): ReplicaSet {
  const {
    spec: { selector, template, minReadySeconds },
    metadata: { name, namespace },
  } = deployment
  const labels = { ...template.metadata?.labels, [hashLabel]: hash }
  return {
    apiVersion: 'apps/v1',
    kind: 'ReplicaSet',
    metadata: {
      name: `${name}-${hash}`,
      namespace,
      labels,
      annotations: {
        ...buildNewReplicaSetAnnotations(deployment, {}, revision),
        ...buildReplicasAnnotations(deployment),
      },
      ownerReferences: [createControllerRef(deployment)],
    },
    spec: {
      replicas: calculateNewReplicas(deployment, old, 0),
      ...(minReadySeconds && { minReadySeconds }),
      selector: { ...selector, matchLabels: { ...selector.matchLabels, [hashLabel]: hash } },
      template: { ...template, metadata: { ...template.metadata, labels } },
    },
  }
}

/**
 * Handles AlreadyExists. Returns the ReplicaSet if this Deployment just created it. Otherwise increments
 * collisionCount, which changes the next hash.
 */
function* resolveNameCollision(deployment: Deployment, desired: ReplicaSet): Sync<ReplicaSet | undefined> {
  const existing = yield* getCached<ReplicaSet>('replicasets', getObjectKey(desired))
  if (
    existing &&
    getControllerOwner(existing)?.uid === deployment.metadata.uid &&
    splitReplicaSets(deployment, [existing]).current
  )
    return existing
  if (existing) {
    const { status } = deployment
    yield* send(
      buildUpdateRequest(
        'deployments',
        { ...deployment, status: { ...status, collisionCount: (status?.collisionCount ?? 0) + 1 } } as Deployment,
        'status',
      ),
    )
  }
  return undefined
}

function* createReplicaSet(
  deployment: Deployment,
  old: readonly ReplicaSet[],
  revision: number,
): Sync<{ deployment: Deployment; current: ReplicaSet }> {
  const { template } = deployment.spec
  const desired = buildReplicaSet(
    deployment,
    old,
    revision,
    computeTemplateHash(template, deployment.status?.collisionCount),
  )
  const [result] = yield* sendAll<ReplicaSet>([buildCreateRequest('replicasets', desired)])
  const { name } = desired.metadata
  if (result!.error) {
    const { reason, message, causes } = result!.error
    const existing = reason === 'AlreadyExists' ? yield* resolveNameCollision(deployment, desired) : undefined
    if (existing)
      return { deployment: yield* updateDeploymentRevision(deployment, String(revision)), current: existing }
    if (reason !== 'AlreadyExists' && !causes.includes('NamespaceTerminating')) {
      const text = `Failed to create new replica set "${name}": ${message}`
      const conditions = setCondition(
        deployment.status?.conditions,
        createCondition('Progressing', 'False', 'ReplicaSetCreateError', text, yield* getNow()),
      )
      if (deployment.spec.progressDeadlineSeconds !== undefined) {
        yield* sendAll([
          buildUpdateRequest(
            'deployments',
            { ...deployment, status: { ...deployment.status, conditions } } as Deployment,
            'status',
          ),
        ])
      }
      yield* emitEvent(deployment, 'Warning', 'ReplicaSetCreateError', text)
    }
    throw result!.error
  }
  if (hasReplicas(desired))
    yield* emitEvent(
      deployment,
      'Normal',
      'ScalingReplicaSet',
      `Scaled up replica set ${name} from 0 to ${getSpecReplicas(desired)}`,
    )
  return {
    deployment: yield* updateDeploymentRevision(
      deployment,
      String(revision),
      'NewReplicaSetCreated',
      `Created new replica set "${name}"`,
    ),
    current: result!.object!,
  }
}

/**
 * Classifies the ReplicaSets and updates the current one's revision. Creates it if it is missing and `mayCreate` is
 * set.
 */
export function* getReplicaSetsAndSyncRevision(
  deployment: Deployment,
  replicaSets: readonly ReplicaSet[],
  mayCreate: boolean,
): Sync<Rollout> {
  const { current, old } = splitReplicaSets(deployment, replicaSets)
  const revision = Math.max(0, ...old.map(getRevision)) + 1
  if (!current && !mayCreate) return { deployment, old, all: old }
  const done = current
    ? yield* syncNewReplicaSet(deployment, current, revision)
    : yield* createReplicaSet(deployment, old, revision)
  return { ...done, old, all: [...old, done.current] }
}

/** Deletes old ReplicaSets beyond revisionHistoryLimit, lowest revision first. */
export function* cleanupDeployment({ spec: { revisionHistoryLimit } }: Deployment, old: readonly ReplicaSet[]): Sync {
  if (revisionHistoryLimit === undefined) return
  const candidates = old
    .filter(({ metadata }) => !metadata.deletionTimestamp)
    .sort((a, b) => getRevision(a) - getRevision(b))
  const excess = candidates.slice(0, Math.max(0, candidates.length - revisionHistoryLimit))
  const idle = excess.filter(
    replicaSet =>
      !hasReplicas(replicaSet) &&
      !replicaSet.status?.replicas &&
      (replicaSet.status?.observedGeneration ?? 0) >= replicaSet.metadata.generation!,
  )
  yield* sendAll(idle.map(replicaSet => buildDeleteRequest('replicasets', replicaSet)))
}
