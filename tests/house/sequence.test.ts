import type { Row, Sequence } from '../../src/diagrams/sequence/read.ts'
import { expect, it } from 'vitest'
import { drawSequence } from '../../src/diagrams/sequence/draw.ts'
import { frame } from '../../src/diagrams/svg.ts'

const participants = ['Browser', 'Shop', 'Bank'].map(text => ({ id: text, text }))
function message(text: string, from = 0, to = 1): Row {
  return {
    kind: 'message',
    from,
    to,
    text,
    dashed: false,
    heads: ['none', 'arrow'],
  }
}
const sequence = (rows: Row[]): Sequence => ({ title: 'Paying', description: '', participants, rows })
const wordsOf = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, words]) => words)

it('deals a long sequence out to several drawings, each with everyone who takes part, and says every message once', () => {
  const texts = Array.from({ length: 30 }, (_, i) => `step ${i + 1}`)
  const drawings = drawSequence(sequence(texts.map(text => message(text))), 'hash')
  expect(drawings.length).toBeGreaterThan(1)
  for (const { svg, type } of drawings) {
    expect(wordsOf(svg)).toEqual(expect.arrayContaining(['Browser', 'Shop', 'Bank']))
    expect(Number(/height="([\d.]+)"/.exec(svg)![1])).toBeLessThanOrEqual(frame.height)
    expect(type).toBeGreaterThanOrEqual(14)
  }
  expect(drawings.flatMap(({ svg }) => wordsOf(svg)).filter(words => words!.startsWith('step'))).toEqual(texts)
})

it('opens a frame again where a drawing had to end within it', () => {
  const rows: Row[] = [
    { kind: 'opens', name: 'loop', text: 'until it is paid' },
    ...Array.from({ length: 20 }, (_, i) => message(`try ${i}`)),
    { kind: 'ends' },
  ]
  const drawings = drawSequence(sequence(rows), 'hash')
  expect(drawings.length).toBeGreaterThan(1)
  for (const { svg } of drawings) {
    expect(wordsOf(svg)).toContain('until it is paid')
    expect(svg.match(/class="frame"/g)).toHaveLength(1)
  }
})

it('keeps a note on the drawing of the message that it is about', () => {
  const rows = Array.from({ length: 14 }, (_, i): Row[] => [
    message(`ask ${i}`),
    { kind: 'note', from: 1, to: 1, side: 'right', text: `about ${i}` },
  ]).flat()
  for (const { svg } of drawSequence(sequence(rows), 'hash')) {
    const words = wordsOf(svg)
    const numbers = (kind: string) => words.filter(text => text!.startsWith(kind)).map(text => text!.split(' ')[1])
    expect(numbers('about')).toEqual(numbers('ask'))
  }
})
