/** For any commands and watchers, the chart of a custom watch agrees with the simulator's trace. */
import type { Unstructured } from '#cluster/apiserver'
import type { TracedMessage } from '#cluster/simulation'
import type { CommandWatchChart, EventCount } from '../../../src/kubernetes/scenes/command-watch-types.ts'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { getApiServer } from '#cluster/apiserver'
import { createExampleCluster } from '../../../src/kubernetes/scenes/example-cluster.ts'
import { playScene } from '../../../src/kubernetes/scenes/play.ts'
import { drawPortraitScene } from '../../../src/kubernetes/view/draw/portrait/scene.ts'
import { drawScene } from '../../../src/kubernetes/view/draw/scene.ts'
import { measureText } from '../../../src/kubernetes/view/draw/text-metrics.ts'
import { VIEW_SIZE } from '../../../src/kubernetes/view/draw/view-size.ts'
import { readMessages } from '../../../src/locales/read.ts'
import { createTranslator } from '../../../src/locales/translate.ts'
import scene from '../../../talk/scenes/etcd-watch.ts'
import { recordWrites } from '../../../talk/scenes/watch/record-writes.ts'
import { readWatchInput } from '../../../talk/scenes/watch/watch-input.ts'

type Selection = [fields: Record<string, string>, selects: (object: Unstructured) => boolean]

interface Change {
  revision: number
  resource: string
  type: string
  object: Unstructured
  previous?: Unstructured
}

interface Example {
  writes: string[]
  watchers: { selection: Selection; offline: readonly number[] }[]
}

const SETUP = [
  'kubectl create deployment web --image=nginx --replicas=2',
  'kubectl expose deployment web --port=80',
  'kubectl run checkout-service-canary --image=nginx -l app=solo',
  'kubectl create namespace dev',
]
/** Each changes a pod in any order. None waits, so that only the watchers get events. */
const WRITES = [
  'kubectl scale deployment web --replicas=4',
  'kubectl set image deployment/web nginx=nginx:1.28',
  'kubectl delete pod -l app=web --wait=false',
  'kubectl label pods -l app=web track=canary',
  'kubectl delete pod checkout-service-canary --force',
  'kubectl run crash --image=busybox -- false',
  'kubectl run a --image=nginx -n dev',
  'kubectl create job once --image=busybox -- date',
]
/** A watcher's fields, and which objects they select. */
const SELECTIONS: Selection[] = [
  [{}, () => true],
  [{ namespace: '*' }, () => true],
  [{ namespace: 'dev' }, () => true],
  [{ labelSelector: 'track=canary' }, ({ metadata }) => metadata.labels?.track === 'canary'],
  [{ fieldSelector: 'spec.nodeName=' }, ({ spec }) => !spec.nodeName],
  [{ fieldSelector: 'spec.nodeName=node-2' }, ({ spec }) => spec.nodeName === 'node-2'],
  [{ fieldSelector: 'status.phase=Running' }, ({ status }) => status.phase === 'Running'],
  [{ resource: 'deployments' }, () => true],
  [{ resource: 'replicasets' }, () => true],
  [{ resource: 'endpointslices' }, () => true],
]
const NAMES = ['audit', 'replicaset-controller', 'kubelet node-2', 'Argo CD']

const examples: fc.Arbitrary<Example> = fc.shuffledSubarray(WRITES, { minLength: 1, maxLength: 3 }).chain(writes => {
  const offline = fc.oneof(fc.constant([]), fc.subarray(writes.map((_, index) => index + 1)))
  const toWatcher = (selections: typeof SELECTIONS) => fc.record({ selection: fc.constantFrom(...selections), offline })
  const others = fc.array(toWatcher(SELECTIONS), { maxLength: 3 })

  return fc
    .tuple(toWatcher(SELECTIONS.slice(0, 7)), others)
    .map(([first, rest]) => ({ writes, watchers: [first, ...rest] }))
})

function countBy(values: readonly string[]): Record<string, number> {
  return Object.fromEntries([...new Set(values)].map(value => [value, values.filter(other => other === value).length]))
}

const toRecord = (counts: readonly EventCount[] = []) =>
  Object.fromEntries(counts.map(({ type, count }) => [type, count]))

/** The event that Kubernetes sends to a watcher for a change in the cache, if any. */
function predictEvent([{ resource = 'pods', namespace = 'default' }, selects]: Selection, change: Change): string[] {
  const { type, object, previous } = change
  if (change.resource !== resource || ![object.metadata.namespace, '*'].includes(namespace)) return []

  const didMatch = type !== 'ADDED' && selects(previous!)
  const doesMatch = type !== 'DELETED' && selects(object)
  if (didMatch) return [doesMatch ? 'MODIFIED' : 'DELETED']
  return doesMatch ? ['ADDED'] : []
}

/** The response to a revision's writer has its resourceVersion, or else is the next success for that object. */
function findWriter(trace: readonly TracedMessage[], { revision, resource, object }: Change): string {
  const stored = trace.findIndex(({ kind, summary }) => kind === 'TxnResponse' && summary.revision === revision)
  const responses = trace
    .slice(stored)
    .filter(({ kind, summary }) => kind === 'Response' && Number(summary.status) < 300 && summary.verb !== 'get')
    .filter(
      ({ summary }) => String(summary.resource).split('/')[0] === resource && summary.name === object.metadata.name,
    )

  const response = responses.find(({ summary }) => summary.resourceVersion === String(revision)) ?? responses[0]!
  return response.to.split('/')[0]!
}

async function play({ writes, watchers }: Example) {
  const input = readWatchInput({
    setup: SETUP,
    writes,
    watchers: watchers.map(({ selection, offline }, index) => ({ name: NAMES[index], ...selection[0], offline })),
  })!
  const cluster = createExampleCluster({ serviceType: 'none' })
  const recording = await recordWrites(input, cluster)
  const frames = playScene({ ...scene, read: () => ({ ...input, recording }) })

  const { trace } = cluster
  const changes = Object.values(getApiServer(cluster).server.caches)
    .flatMap(({ resource, events }) => events.map(event => ({ ...event, resource })))
    .filter(({ revision }) => revision >= recording[0]!.revisions[0]!.number)
    .filter(({ revision }) => revision <= recording.at(-1)!.revisions.at(-1)!.number)
    .filter(
      change =>
        input.watchers.some(({ resource }) => resource === change.resource) || findWriter(trace, change) === 'kubectl',
    )
    .sort((a, b) => a.revision - b.revision)
  return { frames, trace, changes }
}

it('draws every revision once and in order, with its writer and the events of each watcher', async () => {
  const property = fc.asyncProperty(examples, async example => {
    const { frames, trace, changes } = await play(example)
    const charts = frames
      .filter(({ caption }) => !caption.key.endsWith('stored'))
      .map(({ chart }) => chart as CommandWatchChart)
    const remaining = [...changes]
    const missed = example.watchers.map((): string[] => [])
    const drawnTypes: string[] = []

    for (const { command, request, history, watchers } of charts) {
      const group = history.find(({ isNew }) => isNew)
      const shown = remaining.splice(
        0,
        remaining.filter(({ revision }) => revision <= (group?.lastRevision ?? 0)).length,
      )
      if (group) {
        expect([group.firstRevision, toRecord(group.counts)]).toEqual([
          shown[0]!.revision,
          countBy(shown.map(({ type }) => type)),
        ])
        const programs = request.senders.flatMap(({ program, count }) =>
          Array.from<string>({ length: count }).fill(program!),
        )
        expect(countBy(programs)).toEqual(countBy(shown.map(change => findWriter(trace, change))))
      }

      for (const [index, { selection, offline }] of example.watchers.entries()) {
        const write = example.writes.indexOf(command) + 1
        const isAway = offline.includes(write) && (group !== undefined || offline.includes(write + 1))
        missed[index]!.push(...shown.flatMap(change => predictEvent(selection, change)))

        const expected = isAway ? [] : missed[index]!.splice(0)
        expect(toRecord(watchers[index]!.events?.counts)).toEqual(countBy(expected))
        drawnTypes.push(...expected)
      }
    }

    const sentTypes = trace
      .filter(
        ({ kind, to, summary }) =>
          kind === 'WatchEvent' && to === 'kubectl' && Number(summary.resourceVersion) <= changes.at(-1)!.revision,
      )
      .map(({ summary }) => String(summary.type))
    expect(countBy(drawnTypes)).toEqual(countBy(sentTypes))
    expect([remaining, missed.flat()]).toEqual([[], []])
    expect(
      Math.max(...Object.values(countBy(frames.map(({ chart }) => (chart as CommandWatchChart).command)))),
    ).toBeLessThanOrEqual(6)
  })

  await fc.assert(property, { numRuns: 25 })
}, 180_000)

it('fits every step and caption, on a slide and on a phone', async () => {
  const translators = ['en', 'fr'].map(language => createTranslator(language, readMessages(language)))
  const property = fc.asyncProperty(examples, async example => {
    const { frames } = await play(example)

    for (const translate of translators) {
      const wide = { drawings: drawScene(frames, translate), size: [VIEW_SIZE.width, VIEW_SIZE.height] }
      for (const { drawings, size } of [wide, drawPortraitScene(frames, translate)]) {
        for (const { parts, lines, caption } of drawings) {
          expect([...parts, ...lines].filter(({ x, y, w, h }) => x + w > size[0]! || y + h > size[1]!)).toEqual([])
          expect(measureText(caption, 24, 500), caption).toBeLessThan(1.9 * VIEW_SIZE.width)
        }
      }
    }
  })

  await fc.assert(property, { numRuns: 15 })
}, 180_000)
