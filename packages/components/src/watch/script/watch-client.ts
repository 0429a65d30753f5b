/** A watcher of a custom watch, as a client of the simulated API server. */
import type { ResourceType, Unstructured } from '#cluster/apiserver'
import type { Simulation } from '#cluster/simulation'
import type { PodWatcher } from '#scenes/frames'
import type { Watcher } from '../input/watch-input.ts'
import { getApiServer, resourceTypes, sendAndWait } from '#cluster/apiserver'
import { clusterHandlers, connect, runUntil } from '#cluster/simulation'
import { readChoice, SceneInputError } from '#scenes/input'
import { ALL_NAMESPACES } from '../input/watch-input.ts'

type ServedResource = Pick<ResourceType, 'group' | 'version' | 'resource' | 'kind' | 'namespaced'>

export interface WatchClient {
  kind: string
  isNamespaced: boolean
  /** Set if it is one of the cluster's own components. */
  component?: Pick<PodWatcher, 'program' | 'selector'> & { client: string }
  /** The type of each event that it has received, by revision. */
  events: ReadonlyMap<number, string>
  /** Closes the watch if it is open, and returns the last `resourceVersion` that it has seen. */
  disconnect: () => number
  /** Watches from that `resourceVersion`. */
  resume: () => void
  /** Lists again and watches from there, as a program does when it starts. */
  restart: () => void
  /** Takes the events that have arrived. */
  receive: () => void
}

/** Longer than all commands together, so that the API server never ends the watch. */
const TIMEOUT_SECONDS = '86400'
const CRD_RESOURCE: ServedResource = {
  group: 'apiextensions.k8s.io',
  version: 'v1',
  resource: 'customresourcedefinitions',
  kind: 'CustomResourceDefinition',
  namespaced: false,
}

function toServedResource({ spec }: Unstructured): ServedResource {
  return {
    group: spec.group,
    version: spec.versions.find((version: Unstructured) => version.served)?.name,
    resource: spec.names.plural,
    kind: spec.names.kind,
    namespaced: spec.scope === 'Namespaced',
  }
}

/** @throws SceneInputError if the cluster doesn't serve it */
function findResource(cluster: Simulation, { resource, resourcePath }: Watcher): ServedResource {
  const definitions = getApiServer(cluster).server.caches[CRD_RESOURCE.resource]?.objects.values() ?? []
  const served = [...resourceTypes, CRD_RESOURCE, ...Array.from(definitions, toServedResource)]

  const names = served.map(type => type.resource)
  return served[names.indexOf(readChoice({ value: resource, path: resourcePath }, names))]!
}

function getCollectionPath({ group, version, resource, namespaced }: ServedResource, namespace: string): string {
  const root = group ? `/apis/${group}/${version}` : `/api/${version}`
  return namespaced && namespace !== ALL_NAMESPACES
    ? `${root}/namespaces/${namespace}/${resource}`
    : `${root}/${resource}`
}

/** Returns the `resourceVersion` of a list, from which a client watches. @throws SceneInputError */
function listObjects(cluster: Simulation, path: string, inputPath: string): number {
  const { status, body } = sendAndWait(cluster, clusterHandlers, 'kubectl', { method: 'GET', path })!
  const { message, metadata } = body as Unstructured
  if (status !== 200) throw new SceneInputError(`${inputPath}: the API server refuses the selector: ${message}`)

  return Number(metadata.resourceVersion)
}

/** Lists, then watches. `inputPath` names the watcher in errors. @throws SceneInputError */
export function startWatchClient(cluster: Simulation, watcher: Watcher, inputPath: string): WatchClient {
  const { namespace, labelSelector, fieldSelector } = watcher
  const resource = findResource(cluster, watcher)
  const path = `${getCollectionPath(resource, namespace)}?${new URLSearchParams({ labelSelector, fieldSelector })}`

  const connection = connect(cluster)
  const events = new Map<number, string>()
  let resourceVersion = listObjects(cluster, path, inputPath)
  let closeWatch: () => void

  function openWatch(): void {
    const query = `watch=1&resourceVersion=${resourceVersion}&timeoutSeconds=${TIMEOUT_SECONDS}`
    closeWatch = connection.open(
      { method: 'GET', path: `${path}&${query}` },
      {
        answer: () => {},
        event({ type, object }) {
          resourceVersion = Number(object.metadata.resourceVersion)
          events.set(resourceVersion, type)
        },
      },
    )

    runUntil(cluster, clusterHandlers, () => {
      connection.deliver()
      return !connection.isWaiting()
    })
  }

  function disconnect(): number {
    closeWatch()
    return resourceVersion
  }

  function restart(): void {
    closeWatch()
    resourceVersion = listObjects(cluster, path, inputPath)
    openWatch()
  }

  openWatch()

  const { kind, namespaced: isNamespaced } = resource
  return { kind, isNamespaced, events, disconnect, resume: openWatch, restart, receive: connection.deliver }
}
