/**
 * Publishes the cluster's CA certificate as a ConfigMap in every namespace.
 * Models pkg/controller/certificates/rootcacertpublisher/publisher.go
 */
import type { KubernetesObject } from '../../objects.ts'
import type { Controller, Sync } from '../controller-interface.ts'
import { isDeepEqual } from '../../json.ts'
import { buildUpdateRequest, getCached, getSetting, send } from '../controller-interface.ts'
import { ensureInNamespace } from './service-accounts-controller.ts'

const name = 'kube-root-ca.crt'
/** A placeholder: the simulator has no TLS. */
const certificate = '-----BEGIN CERTIFICATE-----\na simulated cluster has no secrets\n-----END CERTIFICATE-----\n'

function* sync(namespace: string): Sync {
  const data = { 'ca.crt': yield* getSetting('root-ca', certificate) }
  const annotations = {
    'kubernetes.io/description':
      'Contains a CA bundle that can be used to verify the kube-apiserver when using ' +
      'internal endpoints such as the internal service IP or kubernetes.default.svc. ' +
      'No other usage is guaranteed across distributions of Kubernetes clusters.',
  }
  const existing = yield* getCached<KubernetesObject & { data?: object }>('configmaps', `${namespace}/${name}`)
  if (existing && !isDeepEqual(existing.data, data)) {
    yield* send(buildUpdateRequest('configmaps', { ...existing, data } as KubernetesObject))
  } else {
    yield* ensureInNamespace('configmaps', {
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
  getKeys({ resource, key, object }) {
    if (resource === 'namespaces') return object ? [key] : []
    return key.endsWith(`/${name}`) ? [key.split('/')[0]!] : []
  },
  sync,
}
