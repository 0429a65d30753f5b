/** Runs kubectl commands on the example cluster, and records what etcd stores and what each watcher receives. */
import type { Unstructured } from '#cluster/apiserver'
import type { Simulation, TracedMessage } from '#cluster/simulation'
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
const MAX_WAIT_MS = 120_000
const WRITE_VERBS = ['create', 'update', 'patch', 'delete', 'deletecollection']
const RE_WHITESPACE = /\s+/g

const getCache = (cluster: Simulation, resource: WatchedResource) => getApiServer(cluster).server.caches[resource]!

function toObjectEvent({ type, object }: { type: string; object: Unstructured }): ObjectEvent {
  const { name, labels, resourceVersion } = object.metadata
  const hash = labels?.['pod-template-hash']
  const label = `${object.kind.toLowerCase()}/${hash ? name.replace(`-${hash}-`, '-…-') : name}`
  return { type, name, label, revision: Number(resourceVersion) }
}

function waitUntilQuiet(cluster: Simulation, resource: WatchedResource): void {
  const { events, objects } = getCache(cluster, resource)

  for (let waited = 0; waited < MAX_WAIT_MS; waited += QUIET_MS) {
    const lastEvent = events.at(-1)
    pass(cluster, QUIET_MS)

    const isTerminating = [...objects.values()].some(({ metadata }) => metadata.deletionTimestamp)
    if (events.at(-1) === lastEvent && !isTerminating) return
  }
}

function isKubectlWrite({ kind, to, summary }: TracedMessage): boolean {
  return kind === 'Response' && to === 'kubectl' && WRITE_VERBS.includes(String(summary.verb))
}

/** Returns the resources that kubectl wrote to. `inputPath` names the command in errors, as in `writes[0]`. */
async function runCommand(cluster: Simulation, command: string, inputPath: string): Promise<string[]> {
  // Imported on demand, because the talk's example doesn't need kubectl.
  const { createPublicCluster } = await import('#cluster/public-cluster')

  const start = cluster.trace.length
  const { code, errors } = await createPublicCluster(cluster).kubectl(command)
  if (code !== 0)
    throw new SceneInputError(`${inputPath}: "${command}" failed: ${errors}`.replace(RE_WHITESPACE, ' ').trim())

  return cluster.trace
    .slice(start)
    .filter(isKubectlWrite)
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

function listChanges(cluster: Simulation, resource: WatchedResource, afterRevision: number): ObjectEvent[] {
  return getCache(cluster, resource)
    .events.filter(
      ({ revision, object }) => revision > afterRevision && (object.metadata.namespace ?? 'default') === 'default',
    )
    .map(toObjectEvent)
}

/** A CronJob or the pod garbage collector reacts only after about a minute. */
function waitForChange(cluster: Simulation, resource: WatchedResource, afterRevision: number): void {
  const deadline = cluster.now + MAX_WAIT_MS
  do waitUntilQuiet(cluster, resource)
  while (listChanges(cluster, resource, afterRevision).length === 0 && cluster.now < deadline)
}

/** Runs one of the input's writes, and waits until its effects are over. */
async function runWrite(
  cluster: Simulation,
  { resource, writes }: WatchInput,
  index: number,
): Promise<Omit<RecordedWrite, 'received'>> {
  const text = writes[index]!
  const { revision } = getCache(cluster, resource)
  const writtenResources = await runCommand(cluster, text, `writes[${index}]`)

  const isDirect = writtenResources.includes(resource)
  if (isDirect) waitUntilQuiet(cluster, resource)
  else waitForChange(cluster, resource, revision)

  // Any further lines are the command's standard input.
  const command = text.trim().split('\n')[0]!.trim()
  const changes = listChanges(cluster, resource, revision)
  if (writtenResources.length === 0 || changes.length === 0) {
    const scope = resource === 'nodes' ? resource : `${resource} in the default namespace`
    throw new SceneInputError(`writes[${index}]: "${command}" changes no ${scope}. Move it to setup, or set resource`)
  }

  return { command, isDirect, changes, time: Math.round(cluster.now) }
}

async function runSetup(cluster: Simulation, { resource, setup }: WatchInput): Promise<void> {
  for (const [index, command] of setup.entries()) {
    await runCommand(cluster, command, `setup[${index}]`)
    waitUntilQuiet(cluster, resource)
  }
}

/** @throws SceneInputError if a command fails, a write changes nothing or a selector is refused */
export async function recordWrites(input: WatchInput): Promise<RecordedWrite[]> {
  const cluster = createExampleCluster({ serviceType: 'none' })
  await runSetup(cluster, input)
  const watches = input.watchers.map((_, index) => openWatch(cluster, input, index))

  const recording: RecordedWrite[] = []
  for (const index of input.writes.keys()) {
    const write = await runWrite(cluster, input, index)
    recording.push({ ...write, received: watches.map(takeEvents => takeEvents()) })
  }

  return recording
}
