import type { LaidNode, Layout } from '../../src/diagrams/laid.ts'
import type { Row, Sequence } from '../../src/diagrams/sequence/read.ts'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { drawTold } from '../../src/diagrams/sequence/told.ts'
import { drawUprightRows } from '../../src/diagrams/upright/rows.ts'
import { drawUprightSequence } from '../../src/diagrams/upright/sequence.ts'
import { leastType, width } from '../../src/diagrams/upright/size.ts'
import { drawToldFlowchart } from '../../src/diagrams/upright/told.ts'

const wordsOf = (svg: string) => [...svg.matchAll(/<text[^>]*>([^<]*)</g)].map(([, words]) => words)
function message(from: number, to: number, text: string): Row {
  return {
    kind: 'message',
    from,
    to,
    text,
    dashed: false,
    heads: ['none', 'arrow'],
  }
}
function sequence(count: number, rows: Row[]): Sequence {
  return {
    title: 'Paying',
    description: '',
    participants: Array.from({ length: count }, (_, i) => ({ id: `p${i}`, text: `Part ${i}` })),
    rows,
  }
}

describe('a sequence on a phone held upright', () => {
  it('has columns while few take part', () => {
    const { svg, type } = drawUprightSequence(sequence(3, [message(0, 1, 'asks'), message(1, 2, 'asks on')]), 'hash')
    expect(svg.match(/class="life"/g)).toHaveLength(3)
    expect(type).toBeGreaterThanOrEqual(leastType)
  })

  it('is told line by line where eight do, and messages on one way share an arrow', () => {
    const rows = [message(0, 7, 'first'), message(0, 7, 'second'), message(3, 3, 'thinks'), message(7, 0, 'last')]
    const { svg, type } = drawUprightSequence(sequence(8, rows), 'hash')
    expect(wordsOf(svg)).toEqual([
      'Part 0',
      'Part 7',
      'first',
      'second',
      'Part 3',
      'thinks',
      'Part 7',
      'Part 0',
      'last',
    ])
    expect(type).toBeGreaterThanOrEqual(leastType)
  })

  it('keeps the words of frames, notes and boxes', () => {
    const rows: Row[] = [
      { kind: 'opens', name: 'alt', text: 'there is money' },
      message(0, 1, 'yes'),
      { kind: 'goes-on', text: 'there is none' },
      message(0, 1, 'no'),
      { kind: 'ends' },
      { kind: 'note', from: 0, to: 1, side: 'over', text: 'every night' },
    ]
    const boxed = sequence(2, rows)
    const { svg } = drawTold(
      { ...boxed, participants: boxed.participants.map(one => ({ ...one, box: 'Ours' })) },
      'hash',
      width,
    )
    expect(wordsOf(svg)).toEqual(
      expect.arrayContaining([
        'Ours: Part 0, Part 1',
        'alt: there is money',
        'there is none',
        'Part 0 – Part 1',
        'every night',
      ]),
    )
    expect(svg.match(/class="frame"/g)).toHaveLength(1)
  })

  it('has everything within its sides, however long the words are', () => {
    fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(5), fc.nat(5), fc.lorem({ maxCount: 20 })), { minLength: 1, maxLength: 12 }),
        (messages) => {
          const { svg } = drawTold(
            sequence(
              6,
              messages.map(([from, to, text]) => message(from, to, text)),
            ),
            'hash',
            width,
          )
          const boxes = [...svg.matchAll(/class="box" x="([\d.-]+)" y="[\d.-]+" width="([\d.]+)"/g)].map(
            ([, x, wide]) => [Number(x), Number(x) + Number(wide)] as const,
          )
          expect(boxes.every(([left, right]) => left >= 0 && right <= width)).toBe(true)
        },
      ),
      { numRuns: 50 },
    )
  })
})

function node(id: string, y: number): LaidNode {
  return {
    id,
    x: 100,
    y,
    width: 100,
    height: 40,
    classes: [],
    shape: 'box',
    label: { lines: [id], width: 120 },
  }
}
function line(from: string, to: string, text = '') {
  return {
    from,
    to,
    points: [],
    heads: ['none', 'arrow'] as ['none', 'arrow'],
    dashed: false,
    ...(text && { label: { lines: [text], width: 40, x: 0, y: 0 } }),
  }
}
const layout: Layout = {
  title: 'A row',
  description: 'One asks three.',
  nodes: [node('front', 20), node('one', 80), node('two', 140), node('three', 200)],
  groups: [],
  edges: [line('front', 'one'), line('front', 'two', 'asks'), line('front', 'three')],
}

it('leads lines that have no gap between the parts down at the left, and behind none of them', () => {
  const groups = ['one', 'two', 'three'].map((id, at) => ({
    id: `around-${id}`,
    classes: [],
    x: 40,
    y: 55 + at * 60,
    width: 120,
    height: 50,
    label: { lines: [], width: 0 },
  }))
  const { svg } = drawUprightRows({ ...layout, groups }, 'flowchart TB\n%% upright front | one | two | three', 'hash')
  const boxes = [...svg.matchAll(/class="box" x="([\d.]+)" y="([\d.]+)" width="([\d.]+)" height="([\d.]+)"/g)].map(
    ([, ...numbers]) => numbers.map(Number) as [number, number, number, number],
  )
  const ways = [...svg.matchAll(/class="line" d="M([\d.]+) ([\d.]+)/g)].map(([, x]) => Number(x))
  expect(ways).toHaveLength(3)
  expect(ways.filter(x => boxes.slice(1).every(([left]) => x < left))).toHaveLength(2)
})

it('tells a flowchart that can be no narrower, part by part', () => {
  const { svg } = drawToldFlowchart({ ...layout, nodes: [...layout.nodes, node('alone', 260)] }, 'hash')
  expect(wordsOf(svg)).toEqual(['front', 'one', 'front', 'two', 'asks', 'front', 'three', 'alone'])
})
