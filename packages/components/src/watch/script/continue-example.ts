/** Continues the cluster of the talk's watch after its pod is bound, for the slide's controls. */
import type { ReplicaSet, Stored } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { RecordedWrite } from './record-writes.ts'
import type { WatchClient, WatchResponse } from './watch-client.ts'
import type { ExampleWatcher } from './watch-example-cluster.ts'
import { getApiServer } from '#cluster/apiserver'
import { list, pass } from '#cluster/simulation'
import { getPodLetter } from '#scenes/frames'
import { getCurrentRevision, listRevisions } from './list-revisions.ts'
import { createOnePodDeployment, describeSelector, EXAMPLE_WATCHERS, waitForWrite } from './watch-example-cluster.ts'

/** In simulation time. */
const POD_START_MS = 10_000
const RE_POD_LETTER = /(?<=\s|\b(?:po|pods?)\/|metadata\.name=)[A-Z](?=\s|$)/g

/** The component has its own watch, so its events are read from the trace. It is never offline. */
function followComponent(cluster: Simulation, watcher: ExampleWatcher): WatchClient {
  const { program, client } = watcher
  const events = new Map<number, string>()
  const responses: WatchResponse[] = [{ type: 'LIST', revision: 0, objects: [] }]

  function addEvent(type: string, revision: number): void {
    const cached = getApiServer(cluster).server.caches.pods!.events.find(event => event.revision === revision)!
    // A pod that stops matching is sent as it last matched.
    const object = type === 'DELETED' && cached.type !== type ? cached.previous! : cached.object

    events.set(revision, type)
    responses.push({ type, revision, objects: [object] })
  }

  function receive(): void {
    for (const { kind, to, summary } of cluster.trace) {
      const revision = Number(summary.resourceVersion)
      const isPodEvent = kind === 'WatchEvent' && summary.resource === 'pods' && summary.name !== undefined
      if (isPodEvent && to === client && !events.has(revision)) addEvent(String(summary.type), revision)
    }
  }

  return {
    kind: 'Pod',
    isNamespaced: true,
    component: { program, client, selector: describeSelector(cluster, watcher) },
    events,
    responses,
    receive,
    disconnect: () => getCurrentRevision(cluster),
    resume: receive,
    restart: receive,
  }
}

/** Repeats the talk's writes, and records how the kubelet starts the pod. */
export function startExample(cluster: Simulation): { clients: WatchClient[]; start: RecordedWrite } {
  const clients = EXAMPLE_WATCHERS.map(watcher => followComponent(cluster, watcher))
  const emptyRevision = getCurrentRevision(cluster)

  createOnePodDeployment(cluster)
  const boundRevision = waitForWrite(cluster, 'MODIFIED').event.revision
  pass(cluster, POD_START_MS)
  for (const client of clients) client.receive()

  const revisions = listRevisions(cluster, emptyRevision, 'continues').filter(({ resource }) => resource === 'pods')
  const start = {
    command: '',
    earlierRevisions: revisions.filter(({ number }) => number <= boundRevision),
    revisions: revisions.filter(({ number }) => number > boundRevision),
    watchers: clients.map(client => ({
      ...client,
      resumes: false,
      received: { before: 0, after: client.responses.length },
    })),
    replicaSets: list<Stored<ReplicaSet>>(cluster, 'replicasets').map(object => ({ number: 0, type: 'ADDED', object })),
    warnings: [],
    time: Math.round(cluster.now),
  }
  return { clients, start }
}

/** The generated names of all pods so far, by the talk's letter. */
export function mapPodLetters({ trace }: Simulation): Map<string, string> {
  const names = new Set(trace.flatMap(({ summary }) => (summary.resource === 'pods' ? (summary.name ?? []) : [])))
  const entries = Array.from(names, String).map((name): [string, string] => [
    getPodLetter(name.split('-').at(-1)!),
    name,
  ])

  return new Map(entries.filter(([letter, name]) => !name.endsWith(letter)))
}

/** Replaces a pod's letter with its name, as in `kubectl delete pod B`. The pod may be gone. */
export function expandPodLetters(cluster: Simulation, command: string): string {
  const names = mapPodLetters(cluster)
  return command.replace(RE_POD_LETTER, letter => names.get(letter) ?? letter)
}
