/** Continues the cluster of the talk's watch after its pod is bound, for the slide's controls. */
import type { Simulation } from '#cluster/simulation'
import type { RecordedWrite } from './record-writes.ts'
import type { WatchClient } from './watch-client.ts'
import type { ExampleWatcher } from './watch-example-cluster.ts'
import { pass } from '#cluster/simulation'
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

  function receive(): void {
    for (const { kind, to, summary } of cluster.trace) {
      const isPodEvent = kind === 'WatchEvent' && summary.resource === 'pods' && summary.name !== undefined
      if (isPodEvent && to === client) events.set(Number(summary.resourceVersion), String(summary.type))
    }
  }

  return {
    kind: 'Pod',
    isNamespaced: true,
    component: { program, client, selector: describeSelector(cluster, watcher) },
    events,
    responses: [],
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
    watchers: clients.map(client => ({ ...client, resumes: false, received: { before: 0, after: 0 } })),
    warnings: [],
    time: Math.round(cluster.now),
  }
  return { clients, start }
}

/** Replaces a pod's letter with its name, as in `kubectl delete pod B`. The pod may be gone. */
export function expandPodLetters({ trace }: Simulation, command: string): string {
  const names = new Set(trace.flatMap(({ summary }) => (summary.resource === 'pods' ? (summary.name ?? []) : [])))
  const namesByLetter = new Map(Array.from(names, String).map(name => [getPodLetter(name.split('-').at(-1)!), name]))

  return command.replace(RE_POD_LETTER, letter => namesByLetter.get(letter) ?? letter)
}
