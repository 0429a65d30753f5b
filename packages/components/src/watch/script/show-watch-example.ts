/** The steps of the talk's watch: three clients open one, a pod is created and bound, then a thousand kubelets watch. */
import type { Simulation, TracedMessage } from '#cluster/simulation'
import type { Message, PodWatcher, WatchChart } from '#scenes/frames'
import type { Show } from '#scenes/input'
import type { PodWrite } from './watch-example-cluster.ts'
import { checkpoint } from '#cluster/checkpoint'
import { getShortName } from '#scene'
import { getPodLetter } from '#scenes/frames'
import { createExampleCluster } from '#scenes/script'
import {
  CONTROLLER,
  createOnePodDeployment,
  EXAMPLE_WATCHERS,
  SCHEDULER,
  simulateFanOut,
  waitForDelivery,
  waitForWrite,
} from './watch-example-cluster.ts'

type WatchStep = Pick<WatchChart, 'hops'> &
  Partial<Pick<WatchChart, 'watchers' | 'fanOut'>> & { messages: readonly Message[] }

const WATCHERS = EXAMPLE_WATCHERS.filter(({ id }) => id !== CONTROLLER).map(({ id, program }): PodWatcher => {
  const selector = program === 'kubelet' ? { key: 'wants-node', params: { node: id } } : { key: 'wants-all' }
  return { id, program, selector }
})

/** An author's captions go by position, so they keep a step each for the write and for etcd's event. */
export function showWatchExample(show: Show, { hasCaptions }: { hasCaptions: boolean }): void {
  const cluster = createExampleCluster({ serviceType: 'none' })
  const emptyCluster = checkpoint(cluster)
  const revisions: WatchChart['revisions'][number][] = []

  // Links to the first two steps store commands for a cluster that already has the pod.
  createOnePodDeployment(cluster)
  const creation = waitForWrite(cluster, 'ADDED')
  const pod = getPodLetter(getShortName(creation.pod))

  function showStep(stage: WatchChart['stage'], { messages, ...step }: WatchStep): void {
    const chart: WatchChart = { type: 'watch', stage, pod, revisions: [...revisions], watchers: WATCHERS, ...step }
    const { number, node } = revisions.at(-1) ?? {}
    const params = {
      pod,
      ...(number && { revision: String(number) }),
      ...(node && { node }),
      ...(step.fanOut && { count: step.fanOut.kubelets }),
    }
    show(stage, params, { cluster, time: Math.round(cluster.now), messages: [...messages], chart })
  }

  if (!hasCaptions) {
    showStep('polling', { hops: [], messages: [] })
    showStep('opened', { hops: [], messages: WATCHERS.map(describeWatchRequest) })
  }

  revisions.push({ number: creation.event.revision })
  const report = describeReport(creation)
  if (hasCaptions) {
    showStep('created', describeWrite(creation, CONTROLLER))
    showStep('cached', { hops: ['report'], messages: [report] })
    showStep('added', deliver(cluster, creation, SCHEDULER))
  } else {
    const { watchers, messages } = deliver(cluster, creation, SCHEDULER)
    const later = messages.map(message => ({ ...message, turn: 2 }))
    showStep('added', { hops: ['write', 'report', 'delivery'], watchers, messages: [report, ...later] })
  }

  const binding = waitForWrite(cluster, 'MODIFIED')
  const node = binding.pod.spec.nodeName!
  revisions.push({ number: binding.event.revision, node })
  showStep('bound', describeWrite(binding, SCHEDULER))
  showStep('matched', { ...deliver(cluster, binding, node), hops: ['report', 'delivery'] })

  const { events, ...fanOut } = simulateFanOut(emptyCluster, binding.event.revision)
  const recipients = WATCHERS.filter(({ id }) => id === node)
  showStep('fan-out', { ...describeDelivery(recipients, events), fanOut })
}

function getClientName(watcherId: string): string {
  return EXAMPLE_WATCHERS.find(({ id }) => id === watcherId)!.client
}

/** Each component opened its watch when it started, before the trace begins. */
function describeWatchRequest({ id }: PodWatcher): Message {
  return { id: `watch/${id}`, kind: 'asks', from: id, to: 'api', word: '?watch=true' }
}

function describeWrite({ request, etcdResponse }: PodWrite, writer: string): WatchStep {
  const messages: Message[] = [
    { id: `m${request.id}`, kind: 'writes', from: writer, to: 'api' },
    { id: `m${etcdResponse.id}`, kind: 'writes', from: 'api', to: 'etcd' },
  ]
  return { hops: ['write'], messages }
}

/** etcd sends a write to the API server's watch. */
function describeReport({ etcdEvent }: PodWrite): Message {
  return { id: `m${etcdEvent.id}`, kind: 'delivers', from: 'etcd', to: 'api' }
}

/** Each watcher gets the event that was sent to it, if any. They all travel together. */
function describeDelivery(candidates: readonly PodWatcher[], events: readonly TracedMessage[]): WatchStep {
  const watchers = [...candidates]
  const messages: Message[] = []

  for (const [index, watcher] of candidates.entries()) {
    const sent = events.find(({ to }) => to === getClientName(watcher.id))
    if (!sent) continue

    const event = { type: String(sent.summary.type), revision: Number(sent.summary.resourceVersion) }
    watchers[index] = { ...watcher, event }
    messages.push({ id: `m${sent.id}`, kind: 'delivers', from: 'api', to: watcher.id, word: event.type, turn: 1 })
  }

  return { hops: ['delivery'], watchers, messages }
}

/** Runs the cluster until the watcher that the caption is about has a write's event. */
function deliver(cluster: Simulation, { event }: PodWrite, watcherId: string): WatchStep {
  return describeDelivery(WATCHERS, waitForDelivery(cluster, event.revision, getClientName(watcherId)))
}
