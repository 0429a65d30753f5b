// @module-tag slow
/** For any commands, a cache holds what its watcher has received, and the last caption agrees with it. */
import type { TimelineColumn, WatchTimelineChart } from '#scenes/frames'
import fc from 'fast-check'
import { expect, it } from 'vitest'
import { prepareAndPlay } from '#scenes/play'
import { scaleRuns } from '../../../compiler/test/sweep.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { drawInEnglish } from '../chart-timing.ts'
import { listCharts } from './play-watch-steps.ts'

const RE_LETTER = /\b[A-Z]\b/g

const listNames = ({ cells }: TimelineColumn, lane = 0) => cells[lane]!.cache!.items.map(({ name }) => name).sort()

/** Each write toggles whether a ConfigMap exists, or whether it has the label. */
function createWrites(changes: readonly { name: string; isLabel: boolean }[]) {
  const labelsByName = new Map([
    ['a', true],
    ['b', false],
  ])

  return changes.map(({ name, isLabel }) => {
    const hasLabel = labelsByName.get(name)
    const verb = hasLabel === undefined ? 'create' : isLabel ? 'label' : 'delete'
    if (verb === 'delete') labelsByName.delete(name)
    else labelsByName.set(name, hasLabel === false)

    const label = verb === 'label' ? ` app${hasLabel ? '-' : '=web'}` : ''
    const matching = [...labelsByName].filter(([, isLabelled]) => isLabelled).map(([key]) => key)
    return { command: `kubectl ${verb} configmap ${name}${label}`, matching: matching.sort() }
  })
}

it('has in a cache the list plus the received events, and nothing else', async () => {
  const change = fc.record({ name: fc.constantFrom('a', 'b', 'c'), isLabel: fc.boolean() })
  const examples = fc.record({
    changes: fc.array(change, { minLength: 4, maxLength: 4 }),
    offline: fc.subarray([1, 2, 3, 4]),
    hasRestart: fc.boolean(),
  })

  const property = fc.asyncProperty(examples, async ({ changes, offline, hasRestart }) => {
    const writes = createWrites(changes)
    const charts = await listCharts({
      resource: 'configmaps',
      watchers: [{ name: 'web', labelSelector: 'app=web', offline: hasRestart ? [...offline, 5] : offline }],
      setup: ['kubectl create configmap a', 'kubectl create configmap b', 'kubectl label configmap a app=web'],
      writes: [...writes.map(({ command }) => command), ...(hasRestart ? ['stop api-server', 'start api-server'] : [])],
    })
    const { columns } = charts.at(-1)!
    const findName = (revision: number) =>
      columns.find(({ revisions }) => revisions.includes(revision))!.changes[0]!.subject.split(' ')[1]!

    let stored = ['a']
    let known = new Set<string>()
    for (const column of columns) {
      const { events, listSize, cache } = column.cells[0]!
      if (column.kind === 'revision') stored = writes.shift()!.matching
      if (listSize !== undefined) known = new Set(stored)
      for (const { type, revision } of events) known[type === 'DELETED' ? 'delete' : 'add'](findName(revision))

      expect(listNames(column)).toEqual([...known].sort())
      if (!cache!.isStale) expect(listNames(column)).toEqual(stored)
    }

    expect(listNames(columns.at(-1)!)).toEqual(stored)
  })

  // The watcher misses a ConfigMap that is gone again when it lists.
  const changes = ['b', 'b', 'a', 'a'].map((name, index) => ({ name: name as 'a' | 'b', isLabel: index === 0 }))
  const missed = { changes, offline: [1, 2, 3, 4], hasRestart: true }
  await fc.assert(property, { numRuns: scaleRuns(3, 10), examples: [[missed]] })
}, 180_000)

it('gives a reason in the last caption that agrees with the counts and pods on the last page', async () => {
  const examples = fc.record({
    replicas: fc.integer({ min: 2, max: 4 }),
    change: fc.oneof(
      fc.constantFrom('delete pod A', 'delete pod A B', 'delete pod B --force', 'label pod B app-'),
      fc.constantFrom(-2, -1, 1, 2),
    ),
  })

  const property = fc.asyncProperty(examples, async ({ replicas, change }) => {
    const isScaling = typeof change === 'number'
    const frames = await prepareAndPlay(scene, {
      watchers: [{ name: 'ReplicaSet controller' }],
      setup: [`kubectl create deployment shop --image=nginx --replicas=${replicas}`],
      writes: [`kubectl ${isScaling ? `scale deployment shop --replicas=${replicas + change}` : change}`],
    })
    const { caption, altText } = drawInEnglish(frames).at(-1)!
    const { columns } = frames.at(-1)!.chart as WatchTimelineChart

    const before = listNames(columns[0]!)
    const active = columns
      .at(-1)!
      .cells[0]!.cache!.items.filter(({ isUncounted }) => !isUncounted)
      .map(({ name }) => name)
    const created = active.filter(name => !before.includes(name))
    const removed = before.filter(name => !active.includes(name))
    expect(caption.match(RE_LETTER)).toEqual([...created, ...removed])

    const { current, desired } =
      (
        /counted (?<current>\d+) of (?<desired>\d+)/.exec(caption) ??
        /wants (?<desired>\d+) pods? and had (?<current>\d+)/.exec(caption)
      )?.groups ?? {}
    if (change !== 'delete pod A B') expect(current, caption).toBeDefined()
    if (current === undefined) return

    expect(Number(desired) - Number(current)).toBe(isScaling ? change : created.length)
    expect(altText).toContain(`(${current} of ${isScaling ? replicas : desired})`)
    expect(altText).toContain(`(${desired} of ${desired})`)
  })

  await fc.assert(property, { numRuns: scaleRuns(3, 10) })
}, 180_000)
