/**
 * Puts the cluster's certificate into every namespace, where pods find it.
 * Models pkg/controller/certificates/rootcacertpublisher/publisher.go
 */
import type { KubernetesObject } from '../../objects.ts'
import type { Controller, Sync } from '../controller.ts'
import { get, send, setting, updating } from '../controller.ts'
import { isEqual } from '../equal.ts'
import { keep } from './service-accounts-controller.ts'

const name = 'kube-root-ca.crt'
/** There is nothing to be certified here; what stands in its place says so. */
const certificate = '-----BEGIN CERTIFICATE-----\na simulated cluster has no secrets\n-----END CERTIFICATE-----\n'

function* sync(namespace: string): Sync {
  const data = { 'ca.crt': yield* setting('root-ca', certificate) }
  const annotations = {
    'kubernetes.io/description': 'Contains a CA bundle that can be used to verify the kube-apiserver when using '
      + 'internal endpoints such as the internal service IP or kubernetes.default.svc. '
      + 'No other usage is guaranteed across distributions of Kubernetes clusters.',
  }
  const known = yield* get<KubernetesObject & { data?: object }>('configmaps', `${namespace}/${name}`)
  if (known && !isEqual(known.data, data)) {
    yield* send(updating('configmaps', { ...known, data } as KubernetesObject))
  }
  else {
    yield* keep('configmaps', {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: { name, namespace, annotations },
      data,
    } as KubernetesObject)
  }
}

export const rootCaPublisher: Controller = {
  name: 'root-ca-cert-publisher',
  watches: ['namespaces', 'configmaps'],
  keysOf({ resource, key, object }) {
    if (resource === 'namespaces')
      return object ? [key] : []
    return key.endsWith(`/${name}`) ? [key.split('/')[0]!] : []
  },
  sync,
}
