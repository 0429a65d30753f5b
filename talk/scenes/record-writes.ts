/** Runs kubectl commands on the example cluster, and records what etcd stores and what each watcher receives. */
import type { Unstructured } from '#cluster/apiserver'
import type { Simulation } from '#cluster/simulation'
import type { ObjectEvent } from '../../src/kubernetes/scenes/chart-types.ts'
import type { WatchedResource, WatchInput } from './watch-input.ts'
import { getApiClient, getApiServer, sendAndWait } from '#cluster/apiserver'
import { clusterHandlers, pass } from '#cluster/simulation'
import { createExampleCluster } from '../../src/kubernetes/scenes/example-cluster.ts'
import { SceneInputError } from '../../src/kubernetes/scenes/scene.ts'
import { RESOURCE_PATHS } from './watch-input.ts'

export interface RecordedWrite {
  command: string
  /** Whether kubectl itself wrote to the watched resource, rather than a controller that reacted to it. */
  isDirect: boolean
  /** What etcd sent to the watch cache: one event per revision. */
  changes: ObjectEvent[]
  /** The events of each watcher, in the input's order. */
  received: ObjectEvent[][]
  /** Simulation time in ms. */
  time: number
}

/** A command's effects are over when nothing has changed for this long. A crash loop never ends, hence the limit. */
const QUIET_MS = 10_000
const SETTLE_LIMIT_MS = 120_000
const WRITE_VERBS = ['create', 'update', 'patch', 'delete', 'deletecollection']
const RE_WHITESPACE = /\s+/g

const getCache = (cluster: Simulation, resource: WatchedResource) => getApiServer(cluster).server.caches[resource]!

function toObjectEvent({ type, object }: { type: string; object: Unstructured }): ObjectEvent {
  const { name, labels, resourceVersion } = object.metadata
  const hash = labels?.['pod-template-hash']
  const label = `${object.kind.toLowerCase()}/${hash ? name.replace(`-${hash}-`, '-…-') : name}`
  return { type, name, label, revision: Number(resourceVersion) }
}

function settle(cluster: Simulation, resource: WatchedResource): void {
  const { events, objects } = getCache(cluster, resource)
  for (let waited = 0; waited < SETTLE_LIMIT_MS; waited += QUIET_MS) {
    const lastEvent = events.at(-1)
    pass(cluster, QUIET_MS)
    const isTerminating = [...objects.values()].some(({ metadata }) => metadata.deletionTimestamp)
    if (events.at(-1) === lastEvent && !isTerminating) return
  }
}

/** Returns the resources that kubectl wrote to. `path` is the command's place in the input. */
async function runCommand(cluster: Simulation, command: string, path: string): Promise<string[]> {
  // Imported on demand, because the talk's example doesn't need kubectl.
  const { createPublicCluster } = await import('#cluster/public-cluster')
  const start = cluster.trace.length
  const { code, errors } = await createPublicCluster(cluster).kubectl(command)
  if (code !== 0)
    throw new SceneInputError(`${path}: "${command}" failed: ${errors}`.replace(RE_WHITESPACE, ' ').trim())

  return cluster.trace
    .slice(start)
    .filter(
      ({ kind, to, summary }) => kind === 'Response' && to === 'kubectl' && WRITE_VERBS.includes(String(summary.verb)),
    )
    .map(({ summary }) => String(summary.resource).split('/')[0]!)
}

/** Opens a watch at the current revision. Returns a function that takes the events received since its last call. */
function openWatch(cluster: Simulation, { resource, watchers }: WatchInput, index: number): () => ObjectEvent[] {
  const { labelSelector, fieldSelector } = watchers[index]!
  const resourceVersion = String(getCache(cluster, resource).revision)
  const query = new URLSearchParams({ watch: '1', resourceVersion, labelSelector, fieldSelector })
  const path = `${RESOURCE_PATHS[resource]}?${query}`
  const response = sendAndWait(cluster, clusterHandlers, 'kubectl', { method: 'GET', path })!
  if (!response.watch) {
    const { message } = response.body as Unstructured
    throw new SceneInputError(`watchers[${index}]: the API server refuses the selector: ${message}`)
  }

  const { events } = getApiClient(cluster, 'kubectl').exchanges.at(-1)!
  return () => events.splice(0).map(({ event }) => toObjectEvent(event))
}

function listChanges(cluster: Simulation, resource: WatchedResource, since: number): ObjectEvent[] {
  return getCache(cluster, resource)
    .events.filter(({ revision, object }) => revision > since && (object.metadata.namespace ?? 'default') === 'default')
    .map(toObjectEvent)
}

/** A CronJob or the pod garbage collector reacts only after about a minute. */
function waitForChange(cluster: Simulation, resource: WatchedResource, since: number): void {
  const deadline = cluster.now + SETTLE_LIMIT_MS
  do settle(cluster, resource)
  while (listChanges(cluster, resource, since).length === 0 && cluster.now < deadline)
}

/** @throws SceneInputError if a command fails, a write changes nothing or a selector is refused */
export async function recordWrites(input: WatchInput): Promise<RecordedWrite[]> {
  const { resource } = input
  const cluster = createExampleCluster({ serviceType: 'none' })
  for (const [index, command] of input.setup.entries()) {
    await runCommand(cluster, command, `setup[${index}]`)
    settle(cluster, resource)
  }

  const watches = input.watchers.map((_, index) => openWatch(cluster, input, index))
  const recording: RecordedWrite[] = []
  for (const [index, text] of input.writes.entries()) {
    const { revision } = getCache(cluster, resource)
    const written = await runCommand(cluster, text, `writes[${index}]`)
    if (written.includes(resource)) settle(cluster, resource)
    else waitForChange(cluster, resource, revision)

    // Any further lines are the command's standard input.
    const command = text.trim().split('\n')[0]!.trim()
    const changes = listChanges(cluster, resource, revision)
    if (written.length === 0 || changes.length === 0) {
      const scope = resource === 'nodes' ? resource : `${resource} in the default namespace`
      throw new SceneInputError(`writes[${index}]: "${command}" changes no ${scope}. Move it to setup, or set resource`)
    }

    const received = watches.map(takeEvents => takeEvents())
    recording.push({ command, isDirect: written.includes(resource), changes, received, time: Math.round(cluster.now) })
  }
  return recording
}
