/** The steps of the talk's watch: the scheduler opens it, a pod is created and bound, then a thousand kubelets watch. */
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { Message, Phrase, PodWatcher, WatchChart } from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { PodWrite } from './watch-example-cluster.ts'
import { checkpoint } from '#cluster/checkpoint'
import { getShortName } from '#scene'
import { getPodLetter } from '#scenes/frames'
import { createExampleCluster } from '#scenes/script'
import {
  CONTROLLER,
  createOnePodDeployment,
  describeSelector,
  EXAMPLE_WATCHERS,
  SCHEDULER,
  simulateFanOut,
  waitForDelivery,
  waitForWrite,
} from './watch-example-cluster.ts'

interface WatchStep {
  chart: WatchChart
  messages: Message[]
  /** The caption's parameters, besides `pod`. */
  params?: Phrase['params']
}

/** With an author's captions, the first two steps show the write and the watch cache instead of the close-up. */
export function showWatchExample(show: Show, { hasCaptions }: { hasCaptions: boolean }): void {
  const cluster = createExampleCluster({ serviceType: 'none' })
  const emptyCluster = checkpoint(cluster)
  const watchers = listWatchers(cluster)

  function showStep(caption: string, { chart, messages, params }: WatchStep): void {
    show(caption, { pod: chart.pod, ...params }, { cluster, time: Math.round(cluster.now), messages, chart })
  }

  createOnePodDeployment(cluster)
  const creation = waitForWrite(cluster, 'ADDED')
  const created = describeCreation(watchers, creation)
  const cached = describeCaching(created.chart, creation)

  if (hasCaptions) {
    showStep('created', created)
    showStep('cached', cached)
    showStep('added', deliverLatestEvent(cluster, cached.chart, SCHEDULER))
  } else {
    showStep('opened', describeOpening(created.chart))

    // Links to this step store commands for the cluster as it is now, so a copy runs ahead.
    showStep('heard', describeFirstEvent(cached, deliverLatestEvent(checkpoint(cluster), cached.chart, SCHEDULER)))

    const added = deliverLatestEvent(cluster, cached.chart, SCHEDULER)
    showStep('added', { ...added, messages: added.messages.filter(({ to }) => to !== SCHEDULER) })
  }

  const binding = waitForWrite(cluster, 'MODIFIED')
  const node = binding.pod.spec.nodeName!
  const bound = describeBinding(cached.chart, binding)
  showStep('bound', bound)

  // A click has at most three messages, so this one starts with the event in the cache.
  const recached = describeCaching(bound.chart, binding)
  showStep('matched', deliverLatestEvent(cluster, recached.chart, node))
  showStep('fan-out', replayWithManyKubelets(emptyCluster, recached.chart, node))
}

function joinSteps(caching: WatchStep, delivery: WatchStep): WatchStep {
  const later = delivery.messages.map(message => ({ ...message, turn: message.turn! + caching.messages.length }))
  return { ...delivery, messages: [...caching.messages, ...later] }
}

function describeCloseUp(state: 'waiting' | 'notified', pod: string): WatchChart['closeUp'] {
  return {
    watcher: SCHEDULER,
    request: 'GET /api/v1/pods?watch=true',
    status: '200 OK',
    speech: { key: `${state}.speech`, params: { pod } },
    remark: { key: `${state}.remark` },
  }
}

/** The scheduler opened its watch when it started, before the pod's revision. */
function describeOpening(chart: WatchChart): WatchStep {
  return {
    chart: { ...chart, revisions: chart.revisions.slice(0, -1), closeUp: describeCloseUp('waiting', chart.pod) },
    messages: [{ id: 'watch', kind: 'asks', from: SCHEDULER, to: 'api', word: { key: 'one-request' } }],
  }
}

function describeFirstEvent(caching: WatchStep, { chart, messages }: WatchStep): WatchStep {
  const watchers = chart.watchers.map(watcher =>
    watcher.id === SCHEDULER ? watcher : { ...watcher, event: undefined },
  )

  return joinSteps(caching, {
    chart: { ...chart, watchers, closeUp: describeCloseUp('notified', chart.pod) },
    messages: messages.filter(({ to }) => to === SCHEDULER),
  })
}

function listWatchers(cluster: Simulation): PodWatcher[] {
  return EXAMPLE_WATCHERS.map(watcher => {
    return { id: watcher.id, program: watcher.program, selector: describeSelector(cluster, watcher) }
  })
}

function getClientName(watcherId: string): string {
  return EXAMPLE_WATCHERS.find(({ id }) => id === watcherId)!.client
}

function listWriteMessages({ request, etcdResponse }: PodWrite, writer: string, label: Phrase): Message[] {
  return [
    { id: `m${request.id}`, kind: 'writes', from: writer, to: 'api', word: label },
    { id: `m${etcdResponse.id}`, kind: 'writes', from: 'api', to: 'etcd' },
  ]
}

/** The controller creates the pod, and etcd stores it after two revisions of other objects. */
function describeCreation(watchers: readonly PodWatcher[], write: PodWrite): WatchStep {
  const pod = getPodLetter(getShortName(write.pod))
  const { revision } = write.event
  const revisions = [{ number: revision - 2 }, { number: revision - 1 }, { number: revision, node: { key: 'no-node' } }]

  return {
    chart: { type: 'watch', pod, revisions, cache: [], watchers },
    messages: listWriteMessages(write, CONTROLLER, { key: 'create', params: { pod } }),
    params: { revision: String(revision) },
  }
}

/** etcd sends a write to the watch cache. */
function describeCaching(chart: WatchChart, { event, etcdEvent }: PodWrite): WatchStep {
  return {
    chart: { ...chart, cache: [...chart.cache, event] },
    messages: [{ id: `m${etcdEvent.id}`, kind: 'delivers', from: 'etcd', to: 'api', word: `PUT ${event.revision}` }],
  }
}

/** The scheduler binds the pod. */
function describeBinding(chart: WatchChart, write: PodWrite): WatchStep {
  const node = write.pod.spec.nodeName!
  const { revision } = write.event

  return {
    chart: { ...chart, revisions: [...chart.revisions, { number: revision, node }] },
    messages: listWriteMessages(write, SCHEDULER, { key: 'bind', params: { node } }),
    params: { node, revision: String(revision) },
  }
}

/** Each watcher gets the event that was sent to it, if any. Kubelets get theirs after the other watchers. */
function describeDelivery(chart: WatchChart, events: readonly TracedMessage[]): WatchStep {
  const watchers = [...chart.watchers]
  const messages: Message[] = []

  for (const [index, watcher] of chart.watchers.entries()) {
    const sent = events.find(({ to }) => to === getClientName(watcher.id))
    if (!sent) continue

    const event = { type: String(sent.summary.type), revision: Number(sent.summary.resourceVersion) }
    const turn = index > 0 && watcher.program === 'kubelet' ? 2 : 1
    watchers[index] = { ...watcher, event }
    messages.push({ id: `m${sent.id}`, kind: 'delivers', from: 'api', to: watcher.id, word: event.type, turn })
  }

  return { chart: { ...chart, watchers }, messages }
}

/** Runs the cluster until the watcher that the caption is about has the latest event. */
function deliverLatestEvent(cluster: Simulation, chart: WatchChart, watcherId: string): WatchStep {
  const client = getClientName(watcherId)
  const events = waitForDelivery(cluster, chart.cache.at(-1)!.revision, client)
  const { summary } = events.find(({ to }) => to === client)!

  return { ...describeDelivery(chart, events), params: { type: String(summary.type), node: watcherId } }
}

function replayWithManyKubelets(emptyCluster: Simulation, chart: WatchChart, node: string): WatchStep {
  const { events, ...fanOut } = simulateFanOut(emptyCluster, chart.cache.at(-1)!.revision)
  const watchers = chart.watchers.filter(({ id }) => id === node)

  return { ...describeDelivery({ ...chart, watchers, fanOut }, events), params: { count: fanOut.kubelets } }
}
