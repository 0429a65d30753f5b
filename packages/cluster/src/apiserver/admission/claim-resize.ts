/** Models plugin/pkg/admission/storage/persistentvolume/resize */
import type { ResourceContext } from '../request-context.ts'
import type { Flow } from '../request-effects.ts'
import type { Unstructured } from '../status-errors.ts'
import { readLive } from '../etcd-storage.ts'
import { getResourceType } from '../registry/resources.ts'
import { createForbidden } from '../status-errors.ts'
import { compareRequestedStorage } from '../validation/persistent-volumes.ts'

/** @throws 403 if a claim grows, and its storage class doesn't allow that */
export function* admitClaimResize({ type }: ResourceContext, claim: Unstructured, old: Unstructured): Flow<void> {
  if (compareRequestedStorage(claim, old.spec.resources.requests.storage) <= 0) return

  const className = old.spec.storageClassName
  const storageClass = className && (yield* readLive(`${getResourceType('storageclasses').prefix}${className}`))
  if (storageClass?.allowVolumeExpansion) return

  throw createForbidden(
    type,
    claim.metadata.name,
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
  )
}
