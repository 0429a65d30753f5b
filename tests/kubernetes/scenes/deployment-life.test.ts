import type { RenderedPart, StepDrawing } from '../../../packages/scenes/src/draw/drawing-pieces.ts'
import { expect, it } from 'vitest'
import { languages } from '../../../packages/client/src/locales/messages.ts'
import { readMessages } from '../../../packages/client/src/locales/read.ts'
import { createTranslator } from '../../../packages/client/src/locales/translate.ts'
import { drawInEnglish, getArrivalTime } from '../../../packages/components/test/chart-timing.ts'
import { drawPortraitFrames } from '../../../packages/scenes/src/draw/portrait/scene.ts'
import { playScene } from '../../../packages/scenes/src/frames/play.ts'
import deploymentLife from '../../../talk/scenes/deployment-life.ts'

const frames = playScene(deploymentLife)
const drawings = drawInEnglish(frames)

const RE_TEXT = /(?<=<text[^>]*>)[^<]+/g

function readTexts({ parts }: StepDrawing, id: RegExp): string {
  return parts.flatMap(part => (id.test(part.id) ? (part.marks.match(RE_TEXT) ?? []) : [])).join(' ')
}

function findPart(step: number, id: string): RenderedPart {
  return drawings[step]!.parts.find(part => part.id === id)!
}

const getStartTime = ({ motion }: RenderedPart) => motion!.tweens![0]![3]

it('adds one write to the board in each step', () => {
  const deployment = 'Deployment web replicas: 3'
  const owners = `${deployment} ReplicaSet web-… replicas: 3`
  const ready = `${owners} Pod A node-1 Ready Pod B node-2 Ready Pod C node-4 Ready`

  expect(drawings.map(drawing => readTexts(drawing, /^card\//))).toEqual([
    deployment,
    owners,
    `${owners} Pod A no node Pending Pod B no node Pending Pod C no node Pending`,
    `${owners} Pod A node-1 Pending Pod B node-2 Pending Pod C node-4 Pending`,
    ready,
    ready,
  ])
})

it('keeps the nodes empty until the kubelets act', () => {
  expect(drawings.map(drawing => readTexts(drawing, /^jar\//))).toEqual(['', '', '', '', 'A B C', 'A B C'])
})

it.each([
  [1, 'deployment-controller', 'card/ReplicaSet'],
  [2, 'replicaset-controller', 'card/B'],
  [3, 'kube-scheduler', 'card/B/node'],
  [4, 'kubelet', 'card/B/status'],
  [4, 'jar/node-2/pod', 'card/B/symbol'],
])('plays click %i in order: the watch event, %s, the write, %s', (step, actor, written) => {
  const [event, write] = drawings[step]!.lines

  expect(getStartTime(findPart(step, actor))).toBeGreaterThanOrEqual(getArrivalTime(event!))
  expect(getStartTime(write!)).toBeGreaterThan(getStartTime(findPart(step, actor)))
  expect(getStartTime(findPart(step, written))).toBeGreaterThanOrEqual(getArrivalTime(write!))
})

it('has a cluster for interactive mode in every step, and ends with a finished rollout', () => {
  expect(frames.every(({ runs }) => runs)).toBe(true)
  expect(frames.at(-1)!.cards![0]!.field).toMatchObject({ params: { ready: 3, wanted: 3 } })
})

it('tells a screen reader where the pods go', () => {
  expect(drawings[3]!.altText).toContain('A, B, C: node-1, node-2, node-4')
  expect(new Set(drawings.map(({ altText }) => altText)).size).toBe(drawings.length)
})

it.each(languages)('fits a phone without shortening a label in %s', language => {
  const { drawings, size } = drawPortraitFrames(frames, createTranslator(language, readMessages(language)))

  for (const drawing of drawings) {
    expect(drawing.parts.filter(({ x, w }) => x < 0 || x + w > size[0])).toEqual([])
    expect(readTexts(drawing, /./).replace('web-…', '')).not.toContain('…')
  }
})
