/** How a component asks the API server: by messages, each with a number that its answer repeats. */
import type { ApiRequest } from '../apiserver/requests.ts'
import type { Context } from '../simulation.ts'
import type { Summary } from '../trace.ts'
import { requestInfo } from '../apiserver/requests.ts'

/** A component's connection to the API server: plain data. */
export interface Connection {
  /** The API server's actor. */
  server: string
  /** Requests sent so far: the number of the last one. */
  sent: number
}

export function newConnection(server = 'kube-apiserver'): Connection {
  return { server, sent: 0 }
}

/**
 * Sends a request; its answer comes as a `Response` with the same number.
 * `by` is who in the component asks, where that isn't the component itself: `deployment-controller`.
 * The trace tells it.
 */
export function sendRequest(connection: Connection, request: ApiRequest, context: Context, by?: string): number {
  const id = ++connection.sent
  const { verb, resource, subresource, namespace, name, path } = requestInfo(request)
  const what: Summary = resource ? { resource: subresource ? `${resource}/${subresource}` : resource } : { path }
  context.send(
    connection.server,
    'Request',
    { id, request, ...(by && { by }) },
    { verb, ...what, ...(namespace && { namespace }), ...(name && { name }), ...(by && { by }) },
  )
  return id
}

/** The group and version that a resource is asked under. */
const groups: Readonly<Record<string, string>> = {
  deployments: 'apps/v1',
  replicasets: 'apps/v1',
  statefulsets: 'apps/v1',
  daemonsets: 'apps/v1',
  controllerrevisions: 'apps/v1',
  jobs: 'batch/v1',
  cronjobs: 'batch/v1',
  horizontalpodautoscalers: 'autoscaling/v2',
  endpointslices: 'discovery.k8s.io/v1',
  leases: 'coordination.k8s.io/v1',
  poddisruptionbudgets: 'policy/v1',
  storageclasses: 'storage.k8s.io/v1',
  priorityclasses: 'scheduling.k8s.io/v1',
  roles: 'rbac.authorization.k8s.io/v1',
  rolebindings: 'rbac.authorization.k8s.io/v1',
  clusterroles: 'rbac.authorization.k8s.io/v1',
  clusterrolebindings: 'rbac.authorization.k8s.io/v1',
}

/** The path of a resource, of one object in it or of an object's subresource. A namespace of '' leaves it out. */
export function pathOf(resource: string, namespace = '', name = '', subresource = ''): string {
  const group = groups[resource]
  const parts = [
    group ? `/apis/${group}` : '/api/v1',
    namespace && `namespaces/${namespace}`,
    resource,
    name,
    subresource,
  ]
  return parts.filter(Boolean).join('/')
}
