import type { PathPart, PicturePart, TextPart } from '../../src/pptx/types.ts'
import { expect, it } from 'vitest'
import { EMU_PER_PIXEL } from '../../src/pptx/xml/text-xml.ts'
import { createRun, createSlide, roundTrip } from './create-slides.ts'
import { findAll, readAttributes, readParagraphs } from './read-pptx.ts'

const INK = { color: '1A1C20' }
const SQUARE = 'M0 0H200V100H0Z'

const createPath = (data: string, options?: Partial<PathPart>): PathPart => ({
  type: 'path',
  data,
  matrix: [1, 0, 0, 1, 100, 100],
  fill: INK,
  ...options,
})
const createLine = (data: string) => createPath(data, { fill: undefined, stroke: { ...INK, width: 2.5 } })
const createLabel = (text: string, x: number, y: number, click?: number): TextPart => ({
  type: 'line',
  box: { x: x - 30, y: y - 13, width: 60, height: 26 },
  runs: [createRun(text)],
  fallbackWidth: 60,
  align: 'center',
  rotation: 0,
  click,
})
const convert = (...parts: PicturePart[]) =>
  roundTrip(createSlide({ type: 'picture', alt: 'A pond', parts })).slides[0]!

it.each([
  [SQUARE, ['rect']],
  ['M10 0H90a10 10 0 0 1 10 10V40a10 10 0 0 1-10 10H10a10 10 0 0 1-10-10V10a10 10 0 0 1 10-10Z', ['roundRect']],
  ['M0 20a40 20 0 1 0 80 0a40 20 0 1 0-80 0Z', ['ellipse']],
  ['M50 0L100 50L50 100L0 50Z', []],
])('recognizes the preset of %s', (data, presets) => {
  expect(readAttributes(convert(createPath(data)).root, 'a:prstGeom', 'prst')).toEqual(presets)
})

it('joins a line and its triangle to one arrow that reaches the tip', () => {
  const { root } = convert(createLine('M0 0H88'), createPath('M86 -6L98 0L86 6Z'))
  expect(findAll(root, 'p:sp')).toEqual([])
  expect(readAttributes(root, 'a:tailEnd', 'type')).toEqual(['triangle'])
  expect(readAttributes(root, 'a:ext', 'cx')).toEqual(['1219200'])
})

it.each([
  ['a diamond', 'M86 0L92 -6L98 0L92 6Z'],
  ['a triangle elsewhere', 'M86 34L98 40L86 46Z'],
])('keeps %s as a shape of its own', (_, data) => {
  const { root } = convert(createLine('M0 0H88'), createPath(data))
  expect(findAll(root, 'a:tailEnd')).toEqual([])
  expect(findAll(root, 'p:sp')).toHaveLength(1)
})

it('puts labels into their box, and keeps the alternative text', () => {
  const labels = [createLabel('Frog', 200, 136), createLabel('pond', 200, 164), createLabel('Free', 500, 150)]
  const { root } = convert(createPath(SQUARE), ...labels)
  expect(findAll(root, 'p:sp').map(readParagraphs)).toEqual([['Frog', 'pond'], ['Free']])
  expect(readAttributes(root, 'p:cNvPr', 'descr').filter(Boolean)).toEqual(['A pond'])
})

it.each([
  ['left', 0, [470, 137]],
  ['center', 0, [448, 137]],
  ['right', 0, [425, 137]],
  ['left', -90, [448, 115]],
] as const)('widens a label for another font, and keeps its %s anchor at %i°', (align, rotation, corner) => {
  const { root } = convert({ ...createLabel('Running', 500, 150), fallbackWidth: 100, align, rotation })
  const read = (tag: string, name: string) => Number(readAttributes(root, tag, name)[0]) / EMU_PER_PIXEL

  expect(read('a:ext', 'cx')).toBeCloseTo(105)
  expect(Math.hypot(read('a:off', 'x') - corner[0], read('a:off', 'y') - corner[1])).toBeLessThan(1)
})

it('gives a label a text box of its own if its shape is too narrow in another font', () => {
  const { root } = convert(createPath(SQUARE), { ...createLabel('Running', 200, 150), fallbackWidth: 200 })
  expect(findAll(root, 'p:sp').map(readParagraphs)).toEqual([[''], ['Running']])
})

it('animates a later label without its box, and keeps the painting order', () => {
  const { root, clicks } = convert(
    createPath(SQUARE),
    createLabel('Later', 200, 150, 2),
    createLabel('Always', 500, 150),
    createLabel('First', 700, 150, 1),
  )
  expect(readParagraphs(root).filter(Boolean)).toEqual(['Later', 'Always', 'First'])
  expect(clicks).toEqual([['First'], ['Later']])
})

it.each([
  ['the same direction are filled', 'M50 20H150V80H50Z', 2],
  ['opposite directions leave a hole', 'M50 20V80H150V20Z', 1],
])('subpaths in %s', (_, inner, outlines) => {
  expect(findAll(convert(createPath(SQUARE + inner)).root, 'a:path')).toHaveLength(outlines)
})
