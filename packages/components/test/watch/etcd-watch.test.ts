import type { WatchChart } from '#scenes/frames'
import { expect, it } from 'vitest'
import { playScene } from '#scenes/play'
import scene from '../../src/watch/etcd-watch.ts'
import { drawInEnglish, getArrivalTime, getStartTime } from '../chart-timing.ts'

const frames = playScene(scene)
const charts = frames.map(({ chart }) => chart as WatchChart)
const listEvents = ({ watchers }: WatchChart) =>
  watchers.flatMap(({ id, event }) => (event ? [`${id} ${event.type} ${event.revision}`] : []))
const [created, bound] = charts.at(-1)!.cache.map(({ revision }) => revision)

it('gives changes consecutive revisions', () => {
  const numbers = charts.at(-1)!.revisions.map(({ number }) => number)
  expect(numbers).toEqual(numbers.map((_, at) => numbers[0]! + at))
  expect(numbers.slice(-2)).toEqual([created, bound])
})

it('notifies only the matching watchers, including the controller that wrote', () => {
  expect(charts.map(listEvents)).toEqual([
    [],
    [],
    [`replicaset-controller ADDED ${created}`, `kube-scheduler ADDED ${created}`],
    [],
    [`replicaset-controller MODIFIED ${bound}`, `kube-scheduler MODIFIED ${bound}`, `node-2 ADDED ${bound}`],
    [`node-2 ADDED ${bound}`],
  ])
})

it('serves a thousand kubelets from one watch on etcd', () => {
  expect(charts.at(-1)!.fanOut).toEqual({ kubelets: 1000, etcdWatches: 1 })
})

it('shows a revision after its write, and the pod on its kubelet after the event', () => {
  const [, , , binding, delivery] = drawInEnglish(frames)
  const [, store, put] = binding!.lines
  expect(getStartTime(binding!, `etcd/${bound}`)).toBeGreaterThanOrEqual(getArrivalTime(store!))
  expect(getStartTime(binding!, `cache/${bound}`)).toBeGreaterThanOrEqual(getArrivalTime(put!))
  expect(getStartTime(delivery!, 'node-2')).toBeGreaterThanOrEqual(getArrivalTime(delivery!.lines.at(-1)!))
  expect(delivery!.parts.filter(({ marks }) => marks.includes('>B<')).map(({ id }) => id)).toEqual(['node-2'])
})
