/**
 * The two finalizers by which a deletion waits for the dependents, and how they go.
 * Models pkg/controller/garbagecollector/{operations,patch}.go
 */
import type { KubernetesObject } from '../../objects.ts'
import type { Sync } from '../controller.ts'
import { getting, patching, sendAll } from '../controller.ts'

export const foreground = 'foregroundDeletion'
export const orphan = 'orphan'

/** Whether the object is on its way out and waits for this finalizer. */
export function waitsFor(
  { metadata: { deletionTimestamp, finalizers = [] } }: KubernetesObject,
  finalizer: string,
): boolean {
  return deletionTimestamp !== undefined && finalizers.includes(finalizer)
}

/**
 * Takes a finalizer out of an object, of the newest version if it has changed.
 * @throws RequestError when it is refused
 */
export function* removeFinalizer(resource: string, object: KubernetesObject, finalizer: string): Sync {
  for (let version = object, tries = 0; ; tries++) {
    const { finalizers = [], resourceVersion, uid } = version.metadata
    if (!finalizers.includes(finalizer))
      return
    const metadata = { uid, resourceVersion, finalizers: finalizers.filter(each => each !== finalizer) }
    const [{ error } = {}] = yield* sendAll([patching(resource, version, { metadata }, '', 'merge-patch')])
    if (!error || error.status === 404)
      return
    if (error.status !== 409 || tries === 5)
      throw error
    const [{ object: newest } = {}] = yield* sendAll<KubernetesObject>([getting(resource, object)])
    if (!newest)
      return
    version = newest
  }
}
