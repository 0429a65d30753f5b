/** The steps of the node failure in 9b7368f, for users' copies of its scenes. The talk itself uses node-failure.ts. */
import type { Phrase, Show, Snapshot, Writer } from '#kubernetes/scenes'
import { getPodLetter, pass, REPLACEMENT_POD_SUFFIX } from '#kubernetes/scenes'
import { ENDPOINT_SLICE, setPower, startNodeFailureStory } from '../helpers/node-failure.ts'
import { visitUntilFailure } from '../helpers/visitor-requests.ts'

const [OLD_POD, NEW_POD] = ['Pod/fvqk5', `Pod/${REPLACEMENT_POD_SUFFIX}`]
const DELETES = { word: { key: 'scene.verb.deletes' } }

function addQuote(snapshot: Snapshot, id: Writer, key: string, params: Phrase['params']): Snapshot {
  const label = { key: `scene.night.${key}`, params }
  return { ...snapshot, actors: snapshot.actors!.map(actor => (actor.id === id ? { ...actor, label } : actor)) }
}

export function tellOfNode(show: Show): void {
  const { cluster, step } = startNodeFailureStory()
  const [node, pod, next] = ['node-2', getPodLetter('fvqk5'), getPodLetter(REPLACEMENT_POD_SUFFIX)]
  const off = cluster.now
  let backAt: number | undefined
  function showStep(caption: string, params: Phrase['params'], snapshot: Snapshot): void {
    const label = { key: backAt ? 'was-silent' : 'silent', params: { node } }
    const seconds = Math.round(((backAt ?? snapshot.time) - off) / 1000)
    show(caption, { node, pod, next, seconds, ...params }, { ...snapshot, clock: { label, seconds, marks: [50, 350] } })
  }
  const updateEndpoints = (card: string) => [
    `${card} notifies endpointslice-controller`,
    `endpointslice-controller writes ${ENDPOINT_SLICE}`,
  ]

  setPower(cluster, 'stop')
  showStep('off', {}, step([]))

  pass(cluster, 20_000)
  const { id } = visitUntilFailure(cluster, 'kernel/node-1', '10.0.0.11', 30080)
  pass(cluster, off + 40_000 - cluster.now)
  const visit = { id: `m${id}`, kind: 'visits', from: 'visitor', to: 'fvqk5', word: '', failed: true } as const
  showStep('waiting', {}, { ...step([]), visitor: { name: { key: 'scene.board.visitor' } }, messages: [visit] })

  const lost = step([`node-lifecycle-controller writes Node/${node},${OLD_POD}`])
  showStep('not-ready', { seconds: 50 }, addQuote(lost, 'node-lifecycle-controller', 'silent', { node }))

  const unlisted = step(updateEndpoints(OLD_POD))
  showStep('out-of-service', {}, addQuote(unlisted, 'endpointslice-controller', 'crosses-out', { pod }))

  const notified = step([`${ENDPOINT_SLICE} notifies node-1/kube-proxy`])
  const messages = notified.messages!.map(message => ({ ...message, to: 'kube-proxy' }))
  const others = { one: getPodLetter('bhr6v'), other: getPodLetter('8xgrh') }
  showStep('signs', others, addQuote({ ...notified, messages }, 'kube-proxy', 'no-way', { pod }))

  const evicted = step([[`taint-eviction-controller writes ${OLD_POD}`, DELETES]], { [OLD_POD]: 'Terminating' })
  showStep('evicted', { seconds: 300 }, addQuote(evicted, 'taint-eviction-controller', 'gives-up', { pod }))

  const replaced = step([`${OLD_POD} notifies replicaset-controller`, `replicaset-controller writes ${NEW_POD}`])
  const counts = { wanted: 3, left: 2, missing: 1, next }
  showStep('replaced', {}, addQuote(replaced, 'replicaset-controller', 'counts', counts))

  const bound = step([
    `${NEW_POD} notifies kube-scheduler`,
    `kube-scheduler writes ${NEW_POD}`,
    `${NEW_POD} notifies node-5`,
  ])
  showStep('bound', {}, addQuote(bound, 'kube-scheduler', 'places', { next, node: 'node-5' }))
  showStep('ready', {}, step([`node-5 writes ${NEW_POD}`, ...updateEndpoints(NEW_POD)], { [NEW_POD]: 'Ready' }))

  pass(cluster, off + 540_000 - cluster.now)
  setPower(cluster, 'start')
  const back = step([`${node} writes Node/${node}`], { [`Node/${node}`]: 'Ready' })
  backAt = back.time
  showStep('back', {}, back)
  const cleaned = step([[`${node} writes ${OLD_POD}`, DELETES], ...updateEndpoints(OLD_POD)], { [OLD_POD]: undefined })
  showStep('cleaned', {}, cleaned)
}
