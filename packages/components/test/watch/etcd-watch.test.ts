import type { WatchChart } from '#scenes/frames'
import type { RenderedPart, StepDrawing } from '#scenes/shapes'
import { expect, it } from 'vitest'
import { readMessages } from '#client/catalogs'
import { createTranslator } from '#client/translate'
import { playScene } from '#scenes/play'
import { VIEW_SIZE } from '#scenes/size'
import { limitToOwnPart, markOwnCaptions } from '#scenes/slide'
import { resolveControlsOptions } from '../../src/controls/resolve-controls-options.ts'
import { drawPortraitScene, drawScene } from '../../src/draw-scene.ts'
import { getTagInput } from '../../src/scene-tags.ts'
import { simulateInBrowser } from '../../src/simulate-in-browser.ts'
import scene from '../../src/watch/etcd-watch.ts'
import { drawInEnglish, getArrivalTime, getStartTime } from '../chart-timing.ts'
import { findTextProblems } from './watch-texts.ts'

const frames = playScene(scene)
const charts = frames.map(({ chart }) => chart as WatchChart)
const listEvents = ({ watchers }: WatchChart) =>
  watchers.flatMap(({ id, event }) => (event ? [`${id} ${event.type} ${event.revision}`] : []))
const findPart = ({ parts }: StepDrawing, id: string) => parts.find(part => part.id === id)!
const [created, bound] = charts.at(-1)!.revisions.map(({ number }) => number)

it('gives changes consecutive revisions', () => {
  expect(bound).toBe(created! + 1)
  expect(charts.map(({ revisions }) => revisions.length)).toEqual([0, 0, 1, 2, 2, 2])
})

it('notifies only the matching watchers', () => {
  expect(charts.map(listEvents)).toEqual([
    [],
    [],
    [`kube-scheduler ADDED ${created}`],
    [],
    [`kube-scheduler MODIFIED ${bound}`, `node-2 ADDED ${bound}`],
    [`node-2 ADDED ${bound}`],
  ])
})

it('serves a thousand kubelets from one watch on etcd', () => {
  expect(charts.at(-1)!.fanOut).toEqual({ kubelets: 1000, etcdWatches: 1 })
})

it('shows each effect after its cause', () => {
  const [polling, opening, creation, binding, delivery] = drawInEnglish(frames)
  const expectAfter = (step: StepDrawing, effect: string, cause: RenderedPart) =>
    expect(getStartTime(step, effect), effect).toBeGreaterThanOrEqual(getArrivalTime(cause))

  expectAfter(polling!, 'answer/0', findPart(polling!, 'question/0'))
  expectAfter(opening!, 'kube-scheduler', opening!.lines[0]!)
  expectAfter(creation!, 'flow/etcd', findPart(creation!, `etcd/${created}`))
  expectAfter(creation!, 'card', creation!.lines[0]!)
  expectAfter(creation!, 'flow/kube-scheduler', findPart(creation!, 'card'))
  expectAfter(creation!, 'kube-scheduler', creation!.lines[1]!)
  expectAfter(binding!, 'card', binding!.lines[0]!)
  expectAfter(binding!, `etcd/${bound}`, binding!.lines[1]!)
  expectAfter(delivery!, 'flow/node-2', findPart(delivery!, 'flow/etcd'))
  expectAfter(delivery!, 'node-2', delivery!.lines.at(-1)!)
})

it('lets a watcher sleep until it gets an event', () => {
  const sleepers = drawInEnglish(frames).map(({ parts }) =>
    parts.filter(({ marks }) => marks.includes('>Z<')).map(({ id }) => id),
  )

  const kubelets = ['node-1', 'node-2']
  expect(sleepers).toEqual([[], ['kube-scheduler', ...kubelets], kubelets, kubelets, ['node-1'], []])
})

it('tells a screen reader who gets which event', () => {
  expect(drawInEnglish(frames)[4]!.altText).toContain('The scheduler gets MODIFIED, and node-2’s kubelet gets ADDED')
})

it.each(['en', 'fr'])('keeps its labels apart, on a slide and on a phone (%s)', language => {
  const translate = createTranslator(language, readMessages(language))
  const { drawings, size } = drawPortraitScene(frames, translate)
  const slideSize = [VIEW_SIZE.width, VIEW_SIZE.height]

  // The two letters of a "zZ" are kerned.
  const problems = [
    ...drawScene(frames, translate).flatMap(step => findTextProblems(step, slideSize)),
    ...drawings.flatMap(step => findTextProblems(step, size)),
  ].filter(problem => problem !== 'z overlaps Z')
  expect(problems).toEqual([])
})

const captioned = { scene: scene.name, input: markOwnCaptions(scene.name, undefined, ['Mine']) }

it.each([
  ['the tag', getTagInput('EtcdWatch', { captions: ['Mine'] }), 6],
  ['the whole sequence', captioned.input, 14],
  ['its own part of the sequence', limitToOwnPart(captioned, [{ scene: 'watch-breaks' }]).input, 6],
])('opens with the write, and keeps the controls, for the captions of %s', async (_, input, count) => {
  const data = await simulateInBrowser({ name: scene.name, input, language: 'en' }, readMessages('en'))

  expect(data).toHaveProperty('steps.length', count)
  expect(data).toHaveProperty('steps.0.altText', expect.stringContaining('creates pod B'))
  expect(resolveControlsOptions(scene.name, input)).toEqual({ scene: scene.name })
})
