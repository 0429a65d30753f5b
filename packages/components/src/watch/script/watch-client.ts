/** A watcher of a custom watch, as a client of the simulated API server. */
import type { ResourceType, Unstructured, WatchEvent } from '#cluster/apiserver'
import type { Simulation } from '#cluster/simulation'
import type { Revision } from '#live/records'
import type { PodWatcher } from '#scenes/frames'
import type { Watcher } from '../input/watch-input.ts'
import { compileWatchSelectors, getApiServer, resourceTypes, sendAndWait } from '#cluster/apiserver'
import { clusterHandlers, connect, runUntil } from '#cluster/simulation'
import { getCachedResource } from '#live/records'
import { readChoice, SceneInputError } from '#scenes/input'
import { ALL_NAMESPACES } from '../input/watch-input.ts'

type ServedResource = Pick<ResourceType, 'group' | 'version' | 'resource' | 'kind' | 'namespaced'>

/** A list or an event, as a client receives it. */
export interface WatchResponse {
  /** `LIST`, or the event's type. */
  type: string
  revision: number
  /** An event has one. */
  objects: readonly Unstructured[]
}

export interface WatchClient {
  kind: string
  isNamespaced: boolean
  /** Set if it is one of the cluster's own components. */
  component?: Pick<PodWatcher, 'program' | 'selector'> & { client: string }
  /** The type of each event that it has received, by revision. */
  events: ReadonlyMap<number, string>
  /** Every list and event that it has received, in order. */
  responses: readonly WatchResponse[]
  /** Whether its watch is for this version of an object. Missing for a component, which is never offline. */
  selects?: (object: Unstructured) => boolean
  /** Closes the watch if it is open, and returns the last `resourceVersion` that it has seen. */
  disconnect: () => number
  /** Watches from that `resourceVersion`. */
  resume: () => void
  /** Returns the current objects, without changing what it knows. */
  list: () => WatchResponse
  /** Takes a list and watches from there, as a program does when it starts. */
  restart: (list: WatchResponse) => void
  /** Takes the events that have arrived for a command's revisions. After 410 Gone, it lists again. */
  receive: (revisions: readonly Revision[]) => void
}

/** Longer than all commands together, so that the API server never ends the watch. */
const TIMEOUT_SECONDS = '86400'
const GONE = 410
const RE_LIST_SUFFIX = /List$/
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

/** @throws SceneInputError */
function listObjects(cluster: Simulation, path: string, inputPath: string): WatchResponse {
  const { status, body } = sendAndWait(cluster, clusterHandlers, 'kubectl', { method: 'GET', path })!
  const { kind, apiVersion, message, metadata, items } = body as Unstructured
  if (status !== 200) throw new SceneInputError(`${inputPath}: the API server refuses the selector: ${message}`)

  // The items of a list lack their kind.
  const objects = items.map((item: Unstructured) => ({ kind: kind.replace(RE_LIST_SUFFIX, ''), apiVersion, ...item }))
  return { type: 'LIST', revision: Number(metadata.resourceVersion), objects }
}

/** The resource must have been listed, so that the API server has a cache for it. */
function createSelection(cluster: Simulation, watcher: Watcher, kind: string): WatchClient['selects'] {
  const { namespace, labelSelector: labels, fieldSelector: fields } = watcher
  const resource = Object.keys(getApiServer(cluster).server.caches).find(
    name => getCachedResource(name) === watcher.resource,
  )!
  const matches = compileWatchSelectors({ resource, labels, fields })

  return object =>
    object.kind === kind &&
    [ALL_NAMESPACES, object.metadata.namespace ?? namespace].includes(namespace) &&
    matches(object)
}

/** Lists, then watches. `inputPath` names the watcher in errors. @throws SceneInputError */
export function startWatchClient(cluster: Simulation, watcher: Watcher, inputPath: string): WatchClient {
  const { namespace, labelSelector, fieldSelector } = watcher
  const resource = findResource(cluster, watcher)
  const path = `${getCollectionPath(resource, namespace)}?${new URLSearchParams({ labelSelector, fieldSelector })}`

  const connection = connect(cluster)
  const events = new Map<number, string>()
  const list = () => listObjects(cluster, path, inputPath)
  const responses = [list()]
  const getResourceVersion = () => responses.at(-1)!.revision
  let closeWatch: () => void
  let isExpired = false

  function handleEvent({ type, object }: WatchEvent): void {
    if (type === 'ERROR') {
      isExpired = object.code === GONE
      return
    }

    const revision = Number(object.metadata.resourceVersion)
    events.set(revision, type)
    responses.push({ type, revision, objects: [object] })
  }

  function openWatch(): void {
    const query = `watch=1&resourceVersion=${getResourceVersion()}&timeoutSeconds=${TIMEOUT_SECONDS}`
    isExpired = false
    closeWatch = connection.open({ method: 'GET', path: `${path}&${query}` }, { answer: () => {}, event: handleEvent })

    runUntil(cluster, clusterHandlers, () => {
      connection.deliver()
      return !connection.isWaiting()
    })
  }

  function disconnect(): number {
    closeWatch()
    return getResourceVersion()
  }

  function restart(response: WatchResponse): void {
    closeWatch()
    responses.push(response)
    openWatch()
  }

  function receive(): void {
    connection.deliver()
    if (isExpired) restart(list())
  }

  openWatch()

  const { kind, namespaced: isNamespaced } = resource
  const selects = createSelection(cluster, watcher, kind)
  return { kind, isNamespaced, events, responses, selects, disconnect, resume: openWatch, list, restart, receive }
}
