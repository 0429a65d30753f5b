import type { Unstructured } from '#cluster/apiserver'
import { isKind } from './is-kind.ts'

interface Endpoint {
  ip: string
  /** Only its kind, name and namespace. */
  pod?: Unstructured
  isReady: boolean
}

function findPod(reference?: Unstructured): Unstructured | undefined {
  return reference?.kind === 'Pod' ? { kind: 'Pod', metadata: reference } : undefined
}

/** Those that kubectl prints. Empty unless the object is an EndpointSlice or an Endpoints. */
export function listEndpoints(object: Unstructured): Endpoint[] {
  if (isKind(object, 'Endpoints')) {
    const addresses = (object.subsets ?? []).flatMap(subset => subset.addresses ?? [])
    return addresses.map(({ ip, targetRef }) => ({ ip, pod: findPod(targetRef), isReady: true }))
  }

  const endpoints = isKind(object, 'EndpointSlice') ? (object.endpoints ?? []) : []
  return endpoints.map(({ addresses, targetRef, conditions }) => ({
    ip: addresses[0] ?? '',
    pod: findPod(targetRef),
    isReady: conditions?.ready !== false,
  }))
}
