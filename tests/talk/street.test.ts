import type { IllustrationPart } from '#scenes/illustration'
import { expect, it } from 'vitest'
import { switchNode } from '#cluster/kubelet'
import { operate, pass } from '#cluster/simulation'
import { findTalkCaptions } from '../../packages/cli/src/slidev/borrow-captions.ts'
import { measureText } from '../../packages/scenes/src/draw/text-metrics.ts'
import { running } from '../../packages/scenes/src/frames/example-cluster.ts'
import { getExercisesLabel } from '../../talk/components/illustrations/morning-after.ts'
import { NIGHT_LOOPS } from '../../talk/components/illustrations/night-house.ts'
import { drawStreet } from '../../talk/components/illustrations/street.ts'

/** Each window's name and action, and the message in the simulator's trace that it stands for. */
const WINDOWS = [
  ['notices node lifecycle controller', 'node-controller patch nodes'],
  ['crosses off EndpointSlice controller', 'endpoint-slice-controller update endpointslices'],
  ['rewrites kube-proxy', 'kube-proxy iptables-restore'],
  ['evicts taint-eviction controller', 'delete pods'],
  ['replaces ReplicaSet controller', 'replicaset-controller create pods'],
  ['places kube-scheduler', 'kube-scheduler create pods/binding'],
  ['starts kubelet', 'kubelet patch pods/status'],
] as const

const draw = (view: string, language = 'en') => drawStreet(language, false, { view })
const listTexts = ({ shapes }: IllustrationPart) => shapes.flat().filter(shape => shape.is === 'text')
const readText = (...parts: IllustrationPart[]) =>
  parts
    .flatMap(listTexts)
    .map(({ text }) => text)
    .join(' ')

function listNamedWindows(step: number, language = 'en'): IllustrationPart[] {
  return draw('answer', language)[step]!.parts.filter(({ id }) => id.startsWith('loop-'))
}

it('lights the windows in the order in which the simulated components act', () => {
  expect(listNamedWindows(2).map(part => readText(part))).toEqual(WINDOWS.map(([label]) => label))

  const cluster = running({ serviceType: 'NodePort' })
  const start = cluster.trace.at(-1)!.id
  switchNode(cluster, 'node-2', 'stop').forEach(operation => operate(cluster, operation))
  pass(cluster, 400_000)
  const messages = cluster.trace
    .filter(({ id }) => id > start)
    .map(({ from, kind, summary: { by, verb, resource } }) =>
      [by ?? from.split('/')[0], ...(kind === 'Request' ? [verb, resource] : [kind])].join(' '),
    )
  const positions = WINDOWS.map(([, action]) => messages.findIndex(message => message.endsWith(action)))
  expect(positions).not.toContain(-1)
  expect(positions).toEqual(positions.toSorted((a, b) => a - b))
})

it.each(['en', 'fr'] as const)('has one caption per step, and labels that fit the windows (%s)', language => {
  for (const view of ['question', 'answer', 'morning'])
    expect(findTalkCaptions('Street', { view }, language), view).toHaveLength(draw(view).length)

  const labels = listNamedWindows(2, language).flatMap(listTexts)
  expect(labels.filter(({ text, size, weight }) => measureText(text, size, weight) > 160)).toEqual([])
})

it('points to the exercises with a URL that fits, or else a link without it', () => {
  expect(getExercisesLabel('en', 'example.org/play')).toBe('Exercises: example.org/play')
  expect(getExercisesLabel('en', `training.example.org/${'courses/'.repeat(6)}play`)).toBe('Try the exercises')
})

it('also points to the handout in print', () => {
  expect(getExercisesLabel('en', 'a.org/play', true)).toBe('Handout, exercises: a.org/play')
})

it.each(['en', 'fr'] as const)('suggests a local cluster, and no site, if there is no URL (%s)', language => {
  for (const isPrint of [false, true]) {
    const label = getExercisesLabel(language, undefined, isPrint)
    expect(label).toMatch(/^[^:]+: minikube start --nodes 3$/)
    expect(measureText(label, 20)).toBeLessThanOrEqual(340)
  }
})

it('names one floor with each click, from left to right', () => {
  expect([0, 1, 2].map(step => listNamedWindows(step).length)).toEqual([0, 3, 7])

  for (const floor of [listNamedWindows(1), listNamedWindows(2).slice(3)]) {
    const places = floor.toSorted((a, b) => a.turn! - b.turn!).map(part => listTexts(part)[0]!.x)

    expect(new Set(floor.map(({ turn }) => turn)).size).toBe(floor.length)
    expect(places).toEqual(places.toSorted((a, b) => a - b))
  }
})

it('shows beside each floor when its first loop acted', () => {
  const times = draw('answer').map(({ parts }) => readText(...parts).match(/\d:\d\d:\d\d/g) ?? [])

  expect(times).toEqual([[], [NIGHT_LOOPS[0]!.at], [NIGHT_LOOPS[0]!.at, NIGHT_LOOPS[3]!.at]])
})

it('names kube-controller-manager only in the answer’s last step, and marks its four controllers', () => {
  const steps = draw('answer')
  const shapes = steps[2]!.parts.find(({ id }) => id === 'manager')!.shapes.flat()

  expect(steps.findIndex(({ parts }) => readText(...parts).includes('kube-controller-manager'))).toBe(2)

  const walls = shapes.filter(shape => shape.is === 'box')
  const isMarked = ({ x, y }: { x: number; y: number }) =>
    walls.some(wall => x > wall.x && x < wall.x + wall.w && y > wall.y && y < wall.y + wall.h)
  const marked = steps[2]!.parts.filter(part => part.id.startsWith('loop-') && listTexts(part).every(isMarked))

  expect(marked.map(part => readText(part))).toEqual(
    WINDOWS.flatMap(([text]) => (text.endsWith('controller') ? text : [])),
  )
})

it.each(['question', 'answer'])('has your bed in the top right window of the %s', view => {
  const { parts } = draw(view).at(view === 'question' ? -1 : 0)!
  const texts = parts.flatMap(listTexts)
  const you = texts.find(({ text }) => text === 'you')!
  const robots = texts.filter(({ text }) => text === '?')
  const lowerFloor = Math.max(...robots.map(({ y }) => y))

  expect(you.y).toBeLessThan(lowerFloor)
  expect(robots.filter(({ x, y }) => y < lowerFloor && x < you.x)).toHaveLength(3)
})

it('still shows the lost B in the question’s last step, which the PDF prints', () => {
  const { parts, isPrinted } = draw('question').at(-1)!

  expect(isPrinted).toBe(true)
  expect(readText(...parts)).toContain('died at 3:07 B')
})
