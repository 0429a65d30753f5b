import type { WatchChart } from '#scenes/frames'
import { expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { playScene } from '#scenes/play'
import { limitToOwnPart, markOwnCaptions } from '#scenes/slide'
import { resolveControlsOptions } from '../../src/controls/resolve-controls-options.ts'
import { drawScene } from '../../src/draw-scene.ts'
import { getTagInput } from '../../src/scene-tags.ts'
import { simulateInBrowser } from '../../src/simulate-in-browser.ts'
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
    [`kube-scheduler ADDED ${created}`],
    [`replicaset-controller ADDED ${created}`, `kube-scheduler ADDED ${created}`],
    [],
    [`replicaset-controller MODIFIED ${bound}`, `kube-scheduler MODIFIED ${bound}`, `node-2 ADDED ${bound}`],
    [`node-2 ADDED ${bound}`],
  ])
})

it('serves a thousand kubelets from one watch on etcd', () => {
  expect(charts.at(-1)!.fanOut).toEqual({ kubelets: 1000, etcdWatches: 1 })
})

it('shows each effect after its cause', () => {
  const [opening, first, , binding, delivery] = drawInEnglish(frames)

  expect(getStartTime(opening!, 'stream/kube-scheduler')).toBeGreaterThanOrEqual(getArrivalTime(opening!.lines[0]!))
  expect(getStartTime(first!, 'http/response')).toBeGreaterThanOrEqual(getArrivalTime(first!.lines.at(-1)!))
  expect(getStartTime(binding!, `etcd/${bound}`)).toBeGreaterThanOrEqual(getArrivalTime(binding!.lines.at(-1)!))
  expect(getStartTime(first!, `branch/kube-scheduler/${created}`)).toBeGreaterThanOrEqual(
    getArrivalTime(first!.lines[0]!),
  )
  expect(getStartTime(delivery!, 'node-2')).toBeGreaterThanOrEqual(getArrivalTime(delivery!.lines.at(-1)!))
})

it.each(['en', 'fr'])('opens with the close-up, and names the kubelets from then on (%s)', language => {
  const drawings = drawScene(frames, createTranslator(language, readMessages(language)))
  const listStepsWith = (text: string) =>
    drawings.filter(({ parts }) => parts.some(({ marks }) => marks.includes(`>${text}<`))).map(({ index }) => index)

  expect(listStepsWith('200 OK')).toEqual([0, 1])
  expect(listStepsWith('kubelet')).toEqual([2, 3, 4, 5])
})

const captioned = { scene: scene.name, input: markOwnCaptions(scene.name, undefined, ['Mine']) }

it.each([
  ['the tag', getTagInput('EtcdWatch', { captions: ['Mine'] }), 6],
  ['the whole sequence', captioned.input, 14],
  ['its own part of the sequence', limitToOwnPart(captioned, [{ scene: 'watch-breaks' }]).input, 6],
])('opens with the write, and keeps the controls, for the captions of %s', async (_, input, count) => {
  const data = await simulateInBrowser({ name: scene.name, input, language: 'en' }, readMessages('en'))

  expect(data).toHaveProperty('steps.length', count)
  expect(data).toHaveProperty('steps.0.altText', expect.stringContaining('create pod/B'))
  expect(resolveControlsOptions(scene.name, input)).toEqual({ scene: scene.name })
})
