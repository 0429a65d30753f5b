/** Continues the cluster of the talk's watch after its pod is bound, for the slide's controls. */
import type { ReplicaSet, Stored } from '#cluster/objects'
import type { Simulation } from '#cluster/simulation'
import type { Recorder } from '#live/record'
import type { PodNames, Revision } from '#live/records'
import type { ConnectedWatcher } from './connect-watcher.ts'
import type { RecordedWrite } from './recorded-write.ts'
import type { WatchClient, WatchResponse } from './watch-client.ts'
import type { ExampleWatcher } from './watch-example-cluster.ts'
import { list } from '#cluster/simulation'
import { endSetup, recordCommand } from '#live/record'
import { assignPodLetters } from '#scenes/frames'
import { createOnePodDeployment, describeSelector, EXAMPLE_WATCHERS, waitForWrite } from './watch-example-cluster.ts'

const POD_START_SECONDS = 10

/** The component has its own watch, so it gets the events that the API server has sent to it. It is never offline. */
function followComponent(cluster: Simulation, watcher: ExampleWatcher): WatchClient {
  const { program, client } = watcher
  const events = new Map<number, string>()
  const responses: WatchResponse[] = [{ type: 'LIST', revision: 0, objects: [] }]

  function receive(revisions: readonly Revision[]): void {
    for (const revision of revisions) {
      const type = revision.sent[client]
      if (!type || revision.resource !== 'pods') continue

      // A pod that stops matching is sent as it last matched.
      const object = type === 'DELETED' && revision.type !== type ? revision.previous! : revision.object
      events.set(revision.number, type)
      responses.push({ type, revision: revision.number, objects: [object] })
    }
  }

  return {
    kind: 'Pod',
    isNamespaced: true,
    component: { program, client, selector: describeSelector(cluster, watcher) },
    events,
    responses,
    receive,
    list: () => responses[0]!,
    disconnect: () => 0,
    resume: () => {},
    restart: () => {},
  }
}

/** The talk's pods have the same letter on every slide. */
export function letterExamplePods({ pods }: PodNames): void {
  const generated = [...pods.values()].filter(({ isGenerated }) => isGenerated)
  const names = generated.map(({ name }) => name.split('-').at(-1)!)
  const letters = new Map<string, string>()
  assignPodLetters(names, letters)

  for (const [index, pod] of generated.entries()) pod.letter = letters.get(names[index]!)
}

/** Repeats the talk's writes, and records how the kubelet starts the pod. */
export async function startExample(
  recorder: Recorder,
): Promise<{ watchers: ConnectedWatcher[]; start: RecordedWrite }> {
  const { cluster } = recorder.run
  const clients = EXAMPLE_WATCHERS.map(watcher => followComponent(cluster, watcher))

  createOnePodDeployment(cluster)
  const boundRevision = waitForWrite(cluster, 'MODIFIED').event.revision
  endSetup(recorder)

  const record = await recordCommand(recorder, { text: '', seconds: POD_START_SECONDS })
  for (const client of clients) client.receive(record.revisions)
  letterExamplePods(recorder.names)

  const revisions = record.revisions.filter(({ resource }) => resource === 'pods')
  const start = {
    record,
    command: '',
    podNames: recorder.names,
    earlierRevisions: revisions.filter(({ number }) => number <= boundRevision),
    revisions: revisions.filter(({ number }) => number > boundRevision),
    watchers: clients.map(client => ({
      ...client,
      resumes: false,
      received: { before: 0, after: client.responses.length },
    })),
    replicaSets: list<Stored<ReplicaSet>>(cluster, 'replicasets').map(object => ({ number: 0, type: 'ADDED', object })),
    related: [],
  }
  return { watchers: clients.map(client => ({ client, offline: [], needsList: false })), start }
}
