/**
 * Binds claims to existing volumes. There is no dynamic provisioning: a claim without a match gets a warning event.
 *
 * Models pkg/controller/volume/persistentvolume/pv_controller.go
 */
import type { PersistentVolume, PersistentVolumeClaim } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { getObjectKey, listFromStore } from '../../informer/store.ts'
import { compareQuantities, parseQuantity } from '../../quantity.ts'
import { buildUpdateRequest, emitEvent, getCached, listCached, send } from '../controller-interface.ts'

const parseSize = (amount: string | undefined) => parseQuantity(amount ?? '0')

/**
 * Whether a volume is free or reserved for the claim, large enough, of the same class, and supports its access modes.
 */
function matchesClaim({ spec, metadata }: PersistentVolume, claim: PersistentVolumeClaim): boolean {
  const { claimRef } = spec
  const isFree =
    !claimRef ||
    (claimRef.name === claim.metadata.name &&
      claimRef.namespace === claim.metadata.namespace &&
      (!claimRef.uid || claimRef.uid === claim.metadata.uid))
  return (
    isFree &&
    !metadata.deletionTimestamp &&
    (spec.storageClassName ?? '') === (claim.spec.storageClassName ?? '') &&
    (!claim.spec.volumeName || claim.spec.volumeName === metadata.name) &&
    compareQuantities(parseSize(spec.capacity.storage), parseSize(claim.spec.resources?.requests?.storage)) >= 0 &&
    (claim.spec.accessModes ?? []).every(mode => spec.accessModes?.includes(mode))
  )
}

function* syncVolume(name: string): Sync {
  const volume = yield* getCached<PersistentVolume>('persistentvolumes', name)
  if (!volume) return
  const { claimRef } = volume.spec
  const claim = claimRef?.uid
    ? yield* getCached<PersistentVolumeClaim>('persistentvolumeclaims', `${claimRef.namespace}/${claimRef.name}`)
    : undefined
  const phase = !claimRef?.uid ? 'Available' : claim?.metadata.uid === claimRef.uid ? 'Bound' : 'Released'
  if (volume.status?.phase !== phase)
    yield* send(
      buildUpdateRequest(
        'persistentvolumes',
        { ...volume, status: { ...volume.status, phase } } as PersistentVolume,
        'status',
      ),
    )
}

function* syncClaim(key: string): Sync {
  const claim = yield* getCached<PersistentVolumeClaim>('persistentvolumeclaims', key)
  if (!claim || claim.metadata.deletionTimestamp || claim.status?.phase === 'Bound') return
  const matching = (yield* listCached<PersistentVolume>('persistentvolumes')).filter(volume =>
    matchesClaim(volume, claim),
  )
  const [volume] = matching.sort((a, b) =>
    compareQuantities(parseSize(a.spec.capacity.storage), parseSize(b.spec.capacity.storage)),
  )
  const { storageClassName } = claim.spec
  if (!volume) {
    if (storageClassName && !(yield* getCached('storageclasses', storageClassName))) {
      return yield* emitEvent(
        claim,
        'Warning',
        'ProvisioningFailed',
        `storageclass.storage.k8s.io "${storageClassName}" not found`,
      )
    }
    return yield* storageClassName
      ? emitEvent(
          claim,
          'Warning',
          'ProvisioningFailed',
          'not modelled: this simulated cluster has no provisioner: ' +
            `create a PersistentVolume of the class "${storageClassName}" that fits`,
        )
      : emitEvent(
          claim,
          'Warning',
          'FailedBinding',
          'no persistent volumes available for this claim and no storage class is set',
        )
  }
  const { namespace, name, uid } = claim.metadata
  const claimRef = { kind: 'PersistentVolumeClaim', apiVersion: 'v1', namespace, name, uid }
  if (volume.spec.claimRef?.uid !== uid)
    yield* send(
      buildUpdateRequest('persistentvolumes', { ...volume, spec: { ...volume.spec, claimRef } } as PersistentVolume),
    )
  const annotations = { ...claim.metadata.annotations, 'pv.kubernetes.io/bind-completed': 'yes' }
  const bound = yield* send<PersistentVolumeClaim>(
    buildUpdateRequest('persistentvolumeclaims', {
      ...claim,
      metadata: { ...claim.metadata, annotations },
      spec: { ...claim.spec, volumeName: volume.metadata.name },
    } as PersistentVolumeClaim),
  )
  const { capacity, accessModes } = volume.spec
  yield* send(
    buildUpdateRequest(
      'persistentvolumeclaims',
      { ...bound, status: { phase: 'Bound', accessModes, capacity } } as PersistentVolumeClaim,
      'status',
    ),
  )
}

export const volumeController: Controller = {
  name: 'persistentvolume-controller',
  watches: ['persistentvolumes', 'persistentvolumeclaims', 'storageclasses'],
  getKeys({ resource, key, before, object }, stores) {
    const getUnboundClaimKeys = () =>
      listFromStore<PersistentVolumeClaim>(stores('persistentvolumeclaims'))
        .filter(({ status }) => status?.phase !== 'Bound')
        .map(getObjectKey)
    if (resource === 'storageclasses') return getUnboundClaimKeys()
    if (resource === 'persistentvolumes') return [key, ...getUnboundClaimKeys()]
    const { volumeName } = ((object ?? before) as PersistentVolumeClaim).spec
    return [key, ...(volumeName ? [volumeName] : [])]
  },
  // Only claims have a namespace in their key.
  sync: key => (key.includes('/') ? syncClaim(key) : syncVolume(key)),
}
