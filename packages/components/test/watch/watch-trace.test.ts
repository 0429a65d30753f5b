// @module-tag slow
/** For any commands and watchers, the watch chart agrees with the simulator's trace. */
import type { Unstructured } from '#cluster/apiserver'
import type { TracedMessage } from '#cluster/simulation'
import type {
  CommandWatchChart,
  EventCount,
  SceneFrame,
  TimelineColumn,
  TimelineEvent,
  WatchTimelineChart,
} from '#scenes/frames'
import type { StepDrawing } from '#scenes/shapes'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { getApiServer } from '#cluster/apiserver'
import { playScene } from '#scenes/play'
import { createExampleCluster } from '#scenes/script'
import { measureText } from '#scenes/shapes'
import { VIEW_SIZE } from '#scenes/size'
import { scaleRuns } from '../../../compiler/test/sweep.ts'
import { drawPortraitScene, drawScene } from '../../src/draw-scene.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { readWatchInput } from '../../src/watch/input/watch-input.ts'
import { shortenResource } from '../../src/watch/script/label-objects.ts'
import { recordWrites } from '../../src/watch/script/record-writes.ts'
import { drawInEnglish, getArrivalTime } from '../chart-timing.ts'
import { findTextProblems, listTexts } from './watch-texts.ts'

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
const ACTIONS = ['stop node-1', 'sleep 70']
/** Neither makes a revision. */
const IDLE_WRITES = ['! kubectl delete pod nobody', 'kubectl label namespace dev kubernetes.io/metadata.name=dev']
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
const NAMES = ['audit', 'replicaset-controller', 'kubelet node-2', 'kubectl get pods -l track=canary --watch']
/** What a viewer may type into the talk's controls, in any order. */
const CONTINUED_WRITES = [
  'kubectl label pod B tier=front',
  'kubectl label pod/B app-',
  'kubectl delete pod B',
  'kubectl scale deployment web --replicas=3',
  'kubectl set image deployment/web nginx=nginx:1.28',
  'kubectl run a --image=nginx',
  'kubectl create configmap alertmanager-routing-rules --from-literal=receiver=team-platform-on-call',
  'kubectl cordon node-2',
  'kubectl rnu a',
]
const COMPONENT_CLIENTS = ['kube-controller-manager', 'kube-scheduler', 'kubelet/node-1', 'kubelet/node-2']

const writeLists = fc
  .tuple(
    fc.shuffledSubarray(WRITES, { minLength: 1, maxLength: 3 }),
    fc.subarray([...IDLE_WRITES, ...ACTIONS], { maxLength: 1 }),
  )
  .map(([[first, ...others], idle]) => [first!, ...idle, ...others])

const examples: fc.Arbitrary<Example> = writeLists.chain(writes => {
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

/** The types of the events that the API server sent to a client for these changes. */
function listSentTypes(trace: readonly TracedMessage[], client: string, changes: readonly Change[]): string[] {
  const revisions = changes
    .filter(({ resource }) => client === 'kubectl' || resource === 'pods')
    .map(({ revision }) => String(revision))
  return trace
    .filter(({ kind, to, summary }) => kind === 'WatchEvent' && to === client && summary.name !== undefined)
    .filter(({ summary }) => revisions.includes(String(summary.resourceVersion)))
    .map(({ summary }) => String(summary.type))
}

const continuations = fc
  .array(fc.constantFrom(...CONTINUED_WRITES), { maxLength: 8 })
  .map(writes => ({ continues: true, writes }))

function toInput({ writes, watchers }: Example): unknown {
  return {
    setup: SETUP,
    writes,
    watchers: watchers.map(({ selection, offline }, index) => ({ name: NAMES[index], ...selection[0], offline })),
  }
}

async function play(rawInput: unknown) {
  const input = readWatchInput(rawInput)!
  const cluster = createExampleCluster({ serviceType: 'none' })
  const recording = await recordWrites(input, cluster)
  const frames = playScene({ ...scene, read: () => ({ ...input, recording }) })

  const { trace } = cluster
  const recorded = recording.flatMap(({ earlierRevisions = [], revisions }) => [...earlierRevisions, ...revisions])
  const changes = Object.values(getApiServer(cluster).server.caches)
    .flatMap(({ resource, events }) => events.map(event => ({ ...event, resource })))
    .filter(({ revision }) => revision >= recorded[0]!.number)
    .filter(({ revision }) => revision <= recorded.at(-1)!.number)
    .filter(
      change =>
        input.watchers.some(({ resource }) => resource === change.resource) || findWriter(trace, change) === 'kubectl',
    )
    .sort((a, b) => a.revision - b.revision)
  return { frames, trace, changes, recording }
}

/** The charts that show each revision once: a `stored` step is followed by its delivery. */
function listCharts(frames: readonly SceneFrame[]): CommandWatchChart[] {
  return frames.filter(({ caption }) => !caption.key.endsWith('stored')).map(({ chart }) => chart as CommandWatchChart)
}

function predictEvents(selection: Selection, changes: readonly Change[]): TimelineEvent[] {
  return changes.flatMap(change =>
    predictEvent(selection, change).map(type => ({
      type,
      revision: change.revision,
      watch: 0,
      isConverted: type !== change.type,
    })),
  )
}

function predictMiss([{ resource = 'pods', namespace = 'default' }]: Selection, changes: readonly Change[]) {
  const namespaces = changes
    .filter(change => change.resource === resource)
    .map(({ object }) => object.metadata.namespace)
  if (namespaces.length === 0) return undefined
  return [...namespaces, '*'].includes(namespace) ? 'no-match' : 'other-namespace'
}

/** The columns that the steps add, each with the number of its write. */
function listAddedColumns(charts: readonly WatchTimelineChart[]): { column: TimelineColumn; write: number }[] {
  const commands = [...new Set(charts.map(({ command }) => command))]

  return charts
    .filter(({ phase }) => phase !== 'stored')
    .flatMap(({ columns, current, command }) =>
      columns.slice(current.first, current.last + 1).map(column => ({ column, write: commands.indexOf(command) + 1 })),
    )
}

/** Checks a step's revisions, its writer, its key and its watches on etcd. */
function expectStored(chart: CommandWatchChart, shown: readonly Change[], trace: readonly TracedMessage[]): void {
  const group = chart.history.find(({ isNew }) => isNew)!
  expect(group.firstRevision).toBe(shown[0]!.revision)
  expect(toRecord(group.counts)).toEqual(countBy(shown.map(({ type }) => type)))

  const main = shown.find(({ revision }) => revision === (group.main ?? group).lastRevision)!
  const put = trace.find(
    ({ kind, summary }) => kind === 'WatchResponse' && summary.revision === main.revision && summary.key,
  )
  expect(chart.etcdKey).toBe(put!.summary.key)
  expect(chart.request.senders.map(({ program }) => program)).toEqual([findWriter(trace, main)])

  const active = chart.etcdWatches!.filter(({ isActive }) => isActive).map(({ resource }) => resource)
  expect(new Set(active)).toEqual(new Set(shown.map(({ resource }) => shortenResource(resource))))
}

/** Counts the events on a token, which has `TYPE` or `TYPE ×3` for each type, and beside it, as in `+2`. */
function countDrawnEvents(
  { parts, lines }: StepDrawing,
  chart: CommandWatchChart,
  row: number,
): Record<string, number> {
  const { name, events } = chart.watchers[row]!
  const token = lines.find(({ id }) => id === `event-${events?.lastRevision}-${row}`)
  const stream = parts.find(({ id }) => id === `stream/${name}`)!

  const types = [...(token ? listTexts(token) : []), ...listTexts(stream)].flatMap(({ text }) => {
    const [, type, count = '1'] = /^(ADDED|MODIFIED|DELETED|\+)(?: ×)?(\d+)?$/.exec(text) ?? []
    return type ? Array.from<string>({ length: Number(count) }).fill(type === '+' ? 'MODIFIED' : type) : []
  })
  return countBy(types)
}

/** The cards, the key and the tokens say what the frames say, and only numbers that are revisions. */
function expectDrawn(frames: readonly SceneFrame[], changes: readonly Change[]): void {
  for (const [index, drawing] of drawInEnglish(frames).entries()) {
    const chart = frames[index]!.chart as CommandWatchChart
    const readPart = (id: string) => listTexts(drawing.parts.find(part => part.id === id) ?? { marks: '' })
    expect(
      readPart('etcd/key')
        .map(({ text }) => text)
        .join(''),
    ).toBe(chart.etcdKey ?? '')

    for (const { id } of drawing.parts.filter(part => /^etcd\/\d/.test(part.id))) {
      const [number, ...others] = readPart(id).map(({ text }) => text)
      const stored = number!.split('–').map(text => changes.find(({ revision }) => revision === Number(text)))
      expect(stored).not.toContain(undefined)
      if (stored.length === 1 && others.length > 0)
        expect(others.includes('DELETE')).toBe(stored[0]!.type === 'DELETED')
    }

    for (const [row, { events }] of chart.watchers.entries())
      expect(countDrawnEvents(drawing, chart, row)).toEqual(toRecord(events?.counts))
  }
}

it('has the trace’s writer in every column and its events in every cell, and loses no ADDED or DELETED', async () => {
  const property = fc.asyncProperty(examples, async example => {
    const { frames, trace, changes, recording } = await play(toInput(example))
    const charts = frames.map(({ chart }) => chart as WatchTimelineChart)
    const { lanes, columns } = charts.at(-1)!
    const added = listAddedColumns(charts)
    const numbers = columns.flatMap(({ revisions }) => revisions)
    const findChanges = (revisions: readonly number[]) => changes.filter(({ revision }) => revisions.includes(revision))

    expect(added.map(({ column }) => column)).toEqual(columns.filter(({ isOpening }) => !isOpening))
    expect(numbers).toEqual(findChanges(numbers).map(({ revision }) => revision))

    for (const { revisions, requests, followsGap } of columns.filter(({ kind }) => kind === 'revision')) {
      const { from } = requests[0]!
      const { program } = typeof from === 'number' ? lanes[from]! : from
      for (const change of findChanges(revisions)) expect(program).toBe(findWriter(trace, change))
      expect(followsGap).toBe(revisions[0] !== numbers[0] && !numbers.includes(revisions[0]! - 1))
    }

    for (const [lane, { selection, offline }] of example.watchers.entries()) {
      let lastOnline = 0
      for (const { column, write } of added) {
        const { events, missReason } = column.cells[lane]!
        const shown = findChanges(column.revisions)

        if (!offline.includes(write)) {
          lastOnline = write
          expect(events).toEqual(predictEvents(selection, shown))
          expect(missReason).toBe(events.length > 0 ? undefined : predictMiss(selection, shown))
        } else if (column.kind === 'resume' && !offline.includes(write + 1)) {
          const missed = recording.slice(lastOnline, write).flatMap(({ revisions }) => revisions)
          expect(events).toMatchObject(predictEvents(selection, findChanges(missed.map(({ number }) => number))))
        } else {
          expect([events, missReason]).toEqual([[], 'offline'])
        }
      }

      const isKept = ({ type }: TimelineEvent) => type !== 'MODIFIED'
      const drawn = columns.flatMap(({ cells }) => cells[lane]!.events)
      expect(drawn.filter(isKept)).toMatchObject(predictEvents(selection, changes).filter(isKept))
    }

    const predicted = example.watchers.flatMap(({ selection }) => predictEvents(selection, changes))
    expect(countBy(predicted.map(({ type }) => type))).toEqual(countBy(listSentTypes(trace, 'kubectl', changes)))

    const stepCounts = countBy(charts.map(({ command }) => command))
    expect(Math.max(...Object.values(stepCounts))).toBeLessThanOrEqual(6)
  })

  await fc.assert(property, { numRuns: scaleRuns(2, 10) })
}, 180_000)

it('continues the talk’s cluster with the events that its own components get', async () => {
  const property = fc.asyncProperty(continuations, async input => {
    const { frames, trace, changes } = await play(input)
    const remaining = changes.slice(2)

    for (const chart of listCharts(frames).filter(({ noRevision }) => !noRevision)) {
      const count = remaining.filter(({ revision }) => revision <= chart.history.at(-1)!.lastRevision).length
      const shown = remaining.splice(0, count)
      expectStored(chart, shown, trace)

      const sent = COMPONENT_CLIENTS.map(client => countBy(listSentTypes(trace, client, shown)))
      expect(chart.watchers.map(({ events }) => toRecord(events?.counts))).toEqual(sent)
    }

    expect(remaining).toEqual([])
    expect([...new Set(listCharts(frames).map(({ writeIndex }) => writeIndex))]).toEqual([
      undefined,
      ...input.writes.keys(),
    ])
    expectDrawn(frames, changes)
  })

  await fc.assert(property, { numRuns: scaleRuns(1, 10) })
}, 180_000)

it('keeps every text readable and every caption on two lines, on a slide and on a phone', async () => {
  const translators = ['en', 'fr'].map(language => createTranslator(language, readMessages(language)))
  const property = fc.asyncProperty(fc.oneof(examples.map(toInput), continuations), async input => {
    const { frames } = await play(input)

    for (const translate of translators) {
      const wide = { drawings: drawScene(frames, translate), size: [VIEW_SIZE.width, VIEW_SIZE.height] }
      for (const { drawings, size } of [wide, drawPortraitScene(frames, translate)]) {
        for (const drawing of drawings) {
          const { parts, lines, caption } = drawing
          expect([...parts, ...lines].filter(({ x, y, w, h }) => x + w > size[0]! || y + h > size[1]!)).toEqual([])
          expect(new Set(parts.map(({ id }) => id)).size).toBe(parts.length)
          expect(findTextProblems(drawing, size)).toEqual([])
          expect(measureText(caption, 24, 500), caption).toBeLessThan(1.9 * VIEW_SIZE.width)
          expect(caption).toMatch(/^[^×]*\.$/)

          const isEarly = (line: (typeof lines)[number]) =>
            lines.some(other => other.turn < line.turn && getArrivalTime(other) > line.motion!.tweens![0]![3])
          expect(lines.filter(isEarly)).toEqual([])
        }
      }
    }
  })

  await fc.assert(property, { numRuns: scaleRuns(2, 10) })
}, 180_000)
