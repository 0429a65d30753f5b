import type { Pod } from '#cluster/objects'
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { PodEvent, PodWatcher, WatchChart } from '../../src/kubernetes/scenes/chart-types.ts'
import type { Message } from '../../src/kubernetes/scenes/frame.ts'
import type { Show } from '../../src/kubernetes/scenes/scene.ts'
import type { Phrase } from '../../src/kubernetes/scenes/text-types.ts'
import type { RecordedWrite } from './record-writes.ts'
import type { WatchInput } from './watch-input.ts'
import { addApiClient, ask, getApiServer } from '#cluster/apiserver'
import { checkpoint } from '#cluster/checkpoint'
import { readManifests } from '#cluster/objects'
import { clusterHandlers, pass, runUntil } from '#cluster/simulation'
import { defineScene } from '../../src/kubernetes/scenes/define-scene.ts'
import { createExampleCluster, DEPLOYMENT_MANIFEST } from '../../src/kubernetes/scenes/example-cluster.ts'
import { getShortName } from '../../src/kubernetes/scenes/object-cards.ts'
import { getPodLetter } from '../../src/kubernetes/scenes/pod-letters.ts'
import { recordWrites } from './record-writes.ts'
import { showWrites } from './show-writes.ts'
import { readWatchInput } from './watch-input.ts'

export type { WatchedResource, WatcherInput } from './watch-input.ts'

const CONTROLLER = 'replicaset-controller'
const SCHEDULER = 'kube-scheduler'
const KUBELET_COUNT = 1000
const NODE_SELECTOR = 'spec.nodeName='

function createDeployment(cluster: Simulation): void {
  const [manifest] = readManifests(DEPLOYMENT_MANIFEST) as any[]
  manifest.spec.replicas = 1
  ask(cluster, 'kubectl', { method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body: manifest })
}

/** Runs the cluster until a matching message has arrived. */
function waitForMessage(cluster: Simulation, matches: (message: TracedMessage) => boolean): TracedMessage {
  const find = () => cluster.trace.find(message => message.received !== undefined && matches(message))
  if (!runUntil(cluster, clusterHandlers, () => find() !== undefined, 10_000))
    throw new Error(`The cluster never sent a message that matches ${String(matches)}`)
  return find()!
}

/** The field selectors of the kubelets' open pod watches. */
function listKubeletSelectors(cluster: Simulation): string[] {
  return Object.values(getApiServer(cluster).server.watchers)
    .filter(({ resource, fields, closed }) => resource === 'pods' && !closed && fields.startsWith(NODE_SELECTOR))
    .map(({ fields }) => fields)
}

function listWatchEvents({ trace }: Simulation, revision: number): TracedMessage[] {
  return trace.filter(({ kind, summary }) => kind === 'WatchEvent' && summary.resourceVersion === String(revision))
}

const isEtcdEvent = ({ kind, summary }: TracedMessage, revision: number) =>
  kind === 'WatchResponse' && summary.revision === revision && String(summary.key).startsWith('/registry/pods/')

const toPodEvent = ({ summary }: TracedMessage): PodEvent => ({
  type: String(summary.type),
  revision: Number(summary.resourceVersion),
})

/** Runs the cluster until a write to the pod has reached the watch cache. `index` counts those writes from 0. */
function waitForWrite(cluster: Simulation, index: number) {
  const getEvent = () => getApiServer(cluster).server.caches.pods!.events[index]
  runUntil(cluster, clusterHandlers, () => getEvent() !== undefined, 10_000)
  const { type, revision, object } = getEvent()!
  return {
    event: { type, revision },
    pod: object as unknown as Pod,
    request: cluster.trace.findLast(
      ({ kind, summary }) =>
        kind === 'Request' && summary.verb === 'create' && String(summary.resource).startsWith('pods'),
    )!,
    stored: cluster.trace.find(({ kind, summary }) => kind === 'TxnResponse' && summary.revision === revision)!,
    put: cluster.trace.find(message => isEtcdEvent(message, revision))!,
  }
}

/** Creates the same pod while many more kubelets are watching, and reports who hears about a revision. */
function simulateFanOut(cluster: Simulation, revision: number) {
  for (let number = listKubeletSelectors(cluster).length + 1; number <= KUBELET_COUNT; number++) {
    const client = `kubelet/node-${number}`
    addApiClient(cluster, client)
    ask(cluster, client, { method: 'GET', path: `/api/v1/pods?watch=1&fieldSelector=${NODE_SELECTOR}node-${number}` })
  }
  createDeployment(cluster)
  pass(cluster, 1_000)
  return {
    kubelets: listKubeletSelectors(cluster).length,
    etcdWatches: cluster.trace.filter(message => isEtcdEvent(message, revision)).length,
    events: listWatchEvents(cluster, revision).filter(({ to }) => to.startsWith('kubelet/')),
  }
}

/** The controllers share their program's watch. */
const getClientName = ({ id, program }: PodWatcher) =>
  program === 'kubelet' ? `kubelet/${id}` : id === CONTROLLER ? 'kube-controller-manager' : id

/** Adds to each watcher the event that was sent to it, if any. Kubelets are shown after the other watchers. */
function deliverEvents(watchers: readonly PodWatcher[], events: readonly TracedMessage[]) {
  const deliveries = watchers.map(watcher => ({
    watcher,
    sent: events.find(({ to }) => to === getClientName(watcher)),
  }))
  return {
    watchers: deliveries.map(({ watcher, sent }) => ({ ...watcher, ...(sent && { event: toPodEvent(sent) }) })),
    messages: deliveries.flatMap(({ watcher: { id, program }, sent }, index): Message[] => {
      const turn = index > 0 && program === 'kubelet' ? 2 : 1
      return sent
        ? [{ id: `m${sent.id}`, kind: 'delivers', from: 'api', to: id, word: toPodEvent(sent).type, turn }]
        : []
    }),
  }
}

/** The talk's example: a pod is created and bound, then a thousand kubelets watch. */
function showExample(show: Show): void {
  const cluster = createExampleCluster({ serviceType: 'none' })
  const largeCluster = checkpoint(cluster)
  const watchers: PodWatcher[] = [
    { id: CONTROLLER, program: CONTROLLER, selector: { key: 'all-pods' } },
    { id: SCHEDULER, program: SCHEDULER, selector: { key: 'unfinished-pods' } },
    ...['node-1', 'node-2'].map((id): PodWatcher => {
      const selector = listKubeletSelectors(cluster).find(fields => fields === NODE_SELECTOR + id)!
      return { id, program: 'kubelet', selector }
    }),
  ]
  createDeployment(cluster)

  const created = waitForWrite(cluster, 0)
  const pod = getPodLetter(getShortName(created.pod))
  const first = created.event.revision
  const revisions: WatchChart['revisions'][number][] = [
    { number: first - 2 },
    { number: first - 1 },
    { number: first, node: { key: 'no-node' } },
  ]
  const cache: PodEvent[] = []
  const showStep = (caption: string, params: Phrase['params'], messages: Message[], more: Partial<WatchChart> = {}) => {
    const chart: WatchChart = { type: 'watch', pod, revisions, cache, watchers, ...more }
    show(caption, { pod, ...params }, { cluster, time: Math.round(cluster.now), messages, chart })
  }
  const describeWrite = ({ request, stored }: typeof created, from: string, word: Message['word']): Message[] => [
    { id: `m${request.id}`, kind: 'writes', from, to: 'api', word },
    { id: `m${stored.id}`, kind: 'writes', from: 'api', to: 'etcd' },
  ]
  const cacheWrite = ({ event, put }: typeof created): Message => {
    cache.push(event)
    return { id: `m${put.id}`, kind: 'delivers', from: 'etcd', to: 'api', word: `PUT ${event.revision}` }
  }
  const showDelivery = (caption: string, revision: number, recipient: string) => {
    const watcher = watchers.find(({ id }) => id === recipient)!
    const { type } = toPodEvent(
      waitForMessage(
        cluster,
        ({ kind, to, summary }) =>
          kind === 'WatchEvent' && to === getClientName(watcher) && summary.resourceVersion === String(revision),
      ),
    )
    const { messages, ...more } = deliverEvents(watchers, listWatchEvents(cluster, revision))
    showStep(caption, { type, node: recipient }, messages, more)
  }

  showStep(
    'created',
    { revision: String(first) },
    describeWrite(created, CONTROLLER, { key: 'create', params: { pod } }),
  )
  showStep('cached', {}, [cacheWrite(created)])
  showDelivery('added', first, SCHEDULER)

  const bound = waitForWrite(cluster, 1)
  const [{ revision }, node] = [bound.event, bound.pod.spec.nodeName!]
  revisions.push({ number: revision, node })
  showStep('bound', { node, revision: String(revision) }, [
    ...describeWrite(bound, SCHEDULER, { key: 'bind', params: { node } }),
    cacheWrite(bound),
  ])
  showDelivery('matched', revision, node)

  const { events, ...fanOut } = simulateFanOut(largeCluster, revision)
  if (events.length !== 1) throw new Error(`${events.length} kubelets received revision ${revision}, not one`)
  const { messages, ...more } = deliverEvents(
    watchers.filter(({ id }) => id === node),
    events,
  )
  showStep('fan-out', { count: fanOut.kubelets }, messages, { ...more, fanOut })
}

/** Watches: a write gets a revision in etcd, and the API server sends it to the watchers whose selector matches. */
export default defineScene<(WatchInput & { recording?: RecordedWrite[] }) | null>({
  name: 'etcd-watch',
  example: null,
  read: readWatchInput,
  prepare: async input => input && { ...input, recording: await recordWrites(input) },
  printedSteps: ['created', 'cached', 'added', 'bound', 'matched', 'fan-out', 'delivered'],

  script(input, show) {
    if (!input) return showExample(show)
    if (!input.recording) throw new Error('The writes have not run yet. Play this input with prepareAndPlay().')
    showWrites(input, input.recording, show)
  },
})
