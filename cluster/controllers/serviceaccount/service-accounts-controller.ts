/**
 * Keeps a ServiceAccount called default in every namespace, for pods that name none.
 * Models pkg/controller/serviceaccount/serviceaccounts_controller.go
 */
import type { KubernetesObject, Namespace } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { creating, get, sendAll } from '../controller.ts'

/** Creates what a namespace always has, unless it is there or the namespace is going away. @throws RequestError */
export function* keep(resource: string, object: KubernetesObject): Sync {
  const { name, namespace } = object.metadata
  const place = yield* get<Namespace>('namespaces', namespace!)
  if (
    place?.status?.phase !== 'Active'
    || place.metadata.deletionTimestamp
    || (yield* get(resource, `${namespace}/${name}`))
  ) {
    return
  }
  const [{ error } = {}] = yield* sendAll([creating(resource, object)])
  if (
    error
    && error.reason !== 'AlreadyExists'
    && !error.causes.includes('NamespaceTerminating')
    && error.status !== 404
  ) {
    throw error
  }
}

export const serviceAccountsController: Controller = {
  name: 'service-account-controller',
  watches: ['namespaces', 'serviceaccounts'],
  keysOf({ resource, key, object }) {
    if (resource === 'namespaces')
      return object ? [key] : []
    return !object && key.endsWith('/default') ? [key.split('/')[0]!] : []
  },
  sync: namespace =>
    keep('serviceaccounts', { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace } }),
}
