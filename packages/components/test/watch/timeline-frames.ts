/** Builds the frames of a timeline without the simulator. */
import type {
  SceneFrame,
  TimelineCache,
  TimelineCell,
  TimelineColumn,
  TimelineLane,
  WatchTimelineChart,
} from '#scenes/frames'
import fc from 'fast-check'

export interface TimelineStory extends Pick<WatchTimelineChart, 'server' | 'lanes'> {
  /** A split step takes two frames. */
  steps: { command: string; columns: TimelineColumn[]; isSplit?: boolean }[]
}

export const COMPACTED = 'etcdserver: mvcc: required revision has been compacted'

export function createTimelineFrames({ server, lanes, steps }: TimelineStory): SceneFrame[] {
  const columns = steps.flatMap(step => step.columns)
  let first = 0

  const charts = steps.flatMap(({ command, columns: { length }, isSplit }): WatchTimelineChart[] => {
    const chart = {
      type: 'watch-timeline',
      server,
      command,
      lanes,
      columns,
      current: { first, last: first + length - 1 },
    } as const
    first += length
    return isSplit
      ? [
          { ...chart, phase: 'stored' },
          { ...chart, phase: 'delivered' },
        ]
      : [chart]
  })

  return charts.map((chart, index) => ({ index, time: 0, caption: { key: 'scene.chart.revisions' }, chart }))
}

const name = fc.constantFrom(
  'A',
  'audit',
  'ReplicaSet controller',
  'prometheus-config-reloader-sidecar',
  '<b>é & 監視</b>',
)
const command = fc.constantFrom(
  '',
  'kubectl delete pod A',
  `kubectl label pod a ${'environment=production '.repeat(5)}`,
)
const watch = fc.record({
  subject: fc.constantFrom('pods', 'endpointslices'),
  selector: fc.constantFrom(
    undefined,
    'app=web',
    'app.kubernetes.io/part-of=monitoring,environment notin (production, staging)',
  ),
})
const change = fc.record({
  subject: fc.constantFrom('pod A', 'pod B', '/jobs/1', 'configmap alertmanager-routing-rules'),
  change: fc.constantFrom(
    'created',
    'Ready',
    '= 10',
    'replicas: 2 → 1',
    'label app.kubernetes.io/part-of=monitoring ajouté',
    'x'.repeat(90),
  ),
})
const event = fc.record({
  type: fc.constantFrom('ADDED', 'MODIFIED', 'DELETED'),
  revision: fc.integer({ min: 2, max: 2000 }),
  watch: fc.constant(0),
  isConverted: fc.boolean(),
})
const cell: fc.Arbitrary<TimelineCell> = fc.oneof(
  { weight: 12, arbitrary: fc.record({ events: fc.array(event, { maxLength: 1 }) }) },
  {
    weight: 4,
    arbitrary: fc
      .constantFrom('no-match', 'other-namespace', 'offline')
      .map(missReason => ({ events: [], missReason })),
  },
  fc.record({ events: fc.array(event, { maxLength: 12 }) }),
  fc.constant({ events: [], error: COMPACTED }),
)

const cacheItem = fc.record({
  name: fc.constantFrom('', 'A', 'web', 'kube-root-ca.crt', `/jobs/1 = ${'x'.repeat(90)}`),
  appearance: fc.constantFrom(undefined, 'ready', 'terminating'),
  isUncounted: fc.boolean(),
})
const cache: fc.Arbitrary<TimelineCache> = fc
  .record({
    known: fc.array(cacheItem, { maxLength: 8 }),
    hidden: fc.nat(120),
    isStale: fc.boolean(),
    hasCount: fc.boolean(),
  })
  .map(({ known, hidden, isStale, hasCount }) => {
    const items = known.map((item, rank) => ({ ...item, rank, isUncounted: hasCount && item.isUncounted }))
    const uncounted = items.filter(({ isUncounted }) => isUncounted).length
    const size = items.length + hidden
    return {
      items,
      size,
      isStale,
      replicas: hasCount ? { current: size - uncounted, desired: 100, uncounted } : undefined,
    }
  })
const cellWithCache = fc.tuple(cell, cache).map(([fields, cache]) => ({ ...fields, cache }))

function generateColumn(laneCount: number): fc.Arbitrary<TimelineColumn> {
  const request = fc.record({
    from: fc.oneof(fc.nat(laneCount - 1), fc.record({ name })),
    verb: fc.constantFrom('patch', 'resume after 1095'),
  })

  return fc
    .record({
      kind: fc.constantFrom('revision', 'revision', 'revision', 'resume', 'command', 'failure'),
      revisions: fc.constantFrom([7], [95, 96], [1001, 1004, 1020]),
      followsGap: fc.boolean(),
      changes: fc.oneof({ weight: 4, arbitrary: fc.tuple(change) }, fc.array(change, { minLength: 2, maxLength: 10 })),
      requests: fc.array(request, { maxLength: 2 }),
      cells: fc.array(laneCount > 2 ? cell : cellWithCache, { minLength: laneCount, maxLength: laneCount }),
    })
    .map(column => ({
      ...column,
      revisions: column.kind === 'revision' ? column.revisions : [],
      requests: column.kind === 'resume' ? [{ from: 0, verb: 'resume' }, ...column.requests] : column.requests,
      changes: column.kind === 'resume' ? [] : column.changes,
    }))
}

/** Up to four watchers, of which those with the same name share a lane. */
export function generateStory(maxColumnsPerStep: number): fc.Arbitrary<TimelineStory> {
  return fc.array(fc.record({ name, watch }), { minLength: 1, maxLength: 4 }).chain(watchers => {
    const groups = Map.groupBy(watchers, watcher => watcher.name)
    const lanes = Array.from(groups, ([name, group]): TimelineLane => ({
      name,
      watches: group.map(({ watch }) => watch),
    }))
    const columns = fc.array(generateColumn(lanes.length), { minLength: 1, maxLength: maxColumnsPerStep })

    return fc.record({
      server: fc.constantFrom('api', 'etcd'),
      lanes: fc.constant(lanes),
      steps: fc.array(fc.record({ command, columns, isSplit: fc.boolean() }), { minLength: 1, maxLength: 6 }),
    })
  })
}
