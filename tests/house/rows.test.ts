import type { LaidNode, Layout } from '../../src/diagrams/laid.ts'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { contentWith } from '../../src/components/diagram/numbers.ts'
import { drawFlowchart } from '../../src/diagrams/flowchart.ts'
import { place } from '../../src/diagrams/rows/place.ts'
import { readRows } from '../../src/diagrams/rows/read.ts'
import { waysOf } from '../../src/diagrams/rows/ways.ts'
import { drawUprightRows } from '../../src/diagrams/upright/rows.ts'

function node(id: string, x: number, y: number): LaidNode {
  return {
    id,
    x,
    y,
    width: 100,
    height: 40,
    classes: [],
    shape: 'box',
    label: { lines: [id], width: 120 },
  }
}
function line(from: string, to: string) {
  return {
    from,
    to,
    points: [],
    heads: ['none', 'arrow'] as ['none', 'arrow'],
    dashed: false,
  }
}

/** A client, and a group with a hub above a store and a worker. */
const layout: Layout = {
  title: 'A hub',
  description: 'Everyone talks to it.',
  nodes: [
    node('client', 60, 100),
    node('loop', 300, 60),
    node('hub', 300, 120),
    node('store', 300, 180),
    node('worker', 300, 300),
  ],
  groups: [
    { id: 'plane', classes: [], x: 200, y: 20, width: 200, height: 200, label: { lines: ['Plane'], width: 90 } },
  ],
  edges: [line('client', 'hub'), line('loop', 'hub'), line('hub', 'store'), line('hub', 'worker')],
}
const rows = readRows('flowchart TB\n  %% rows loop | client hub\n  a --> b\n  %% rows store | worker')
const size = { width: 868, height: 336 }

describe('%% rows', () => {
  it('go on in the next comment', () => {
    expect(rows).toEqual([['loop'], ['client', 'hub'], ['store'], ['worker']])
  })

  it('make a part that is alone in its row as wide as its box, unless a line has to pass', () => {
    const { nodes, groups: [plane] } = place(layout, rows, size)
    const widthOf = (id: string) => nodes.find(node => node.id === id)!.width
    expect(widthOf('hub')).toBeGreaterThan(plane!.width - 30)
    expect(widthOf('loop')).toBe(widthOf('hub'))
    expect(widthOf('store')).toBeLessThan(widthOf('hub') / 3)
  })

  it('leave lines straight, and none runs over a part', () => {
    const placed = place(layout, rows, size)
    const ways = waysOf(layout.edges, placed)
    expect(ways.map(way => way.length)).toEqual([2, 2, 2, 2])
    const store = placed.nodes.find(({ id }) => id === 'store')!
    expect(Math.abs(ways[3]![0]!.x - store.x)).toBeGreaterThan(store.width / 2)
  })

  it('give each program a number that can stand for its name', () => {
    const named = {
      ...layout,
      nodes: layout.nodes.map(one => (one.id === 'hub' ? { ...one, classes: ['kube-apiserver'] } : one)),
    }
    const { svg } = drawFlowchart(named, 'flowchart TB\n%% rows loop | client hub | store | worker', 'hash')
    expect(contentWith('names', svg)).toContain('>hub<')
    expect(contentWith('names', svg)).not.toContain('>1<')
    expect(contentWith('numbers', svg)).toContain('>1<')
    expect(contentWith('numbers', svg)).not.toContain('>hub<')
    for (const what of ['names', 'numbers'] as const)
      expect(contentWith(what, svg).match(/<g[ >]/g)?.length).toBe(contentWith(what, svg).match(/<\/g>/g)?.length)
  })

  it('are others on a phone, where parts may be left out', () => {
    const { svg } = drawUprightRows(
      layout,
      'flowchart TB\n%% rows loop | client hub | store | worker\n%% upright client | hub | store',
      'hash',
    )
    expect([...svg.matchAll(/<text[^>]*>(\w+)</g)].map(match => match[1])).toEqual(['Plane', 'client', 'hub', 'store'])
    expect(Number(/width="([\d.]+)"/.exec(svg)![1])).toBeLessThan(360)
  })

  it.each([
    ['flowchart TB\n%% rows loop | client hub | store worker ghost', /no part ghost/],
    ['flowchart TB\n%% rows loop | client hub | store', /worker is in no row/],
    ['flowchart TB\n%% rows loop loop | client hub | store worker', /loop is named twice/],
  ])('%j names its mistake in one line', (source, message) => {
    expect(() => drawFlowchart(layout, source, 'hash')).toThrow(message)
  })

  it('keep any parts apart and inside the drawing, whatever stands in them', () => {
    fc.assert(
      fc.property(
        fc.array(fc.array(fc.integer({ min: 10, max: 300 }), { minLength: 1, maxLength: 4 }), {
          minLength: 1,
          maxLength: 5,
        }),
        (widths) => {
          const given = widths.map((row, r) =>
            row.map((width, at) => ({ ...node(`n${r}-${at}`, at * 200, r * 100), label: { lines: ['x'], width } })))
          const { nodes, height } = place(
            { ...layout, nodes: given.flat(), groups: [], edges: [] },
            given.map(row => row.map(({ id }) => id)),
            size,
          )
          for (const [at, one] of nodes.entries()) {
            expect(one.x - one.width / 2).toBeGreaterThanOrEqual(0)
            expect(one.x + one.width / 2).toBeLessThanOrEqual(size.width)
            expect(one.y + one.height / 2).toBeLessThanOrEqual(height)
            for (const other of nodes.slice(at + 1)) {
              expect(
                Math.abs(one.x - other.x) >= (one.width + other.width) / 2
                || Math.abs(one.y - other.y) >= (one.height + other.height) / 2,
              ).toBe(true)
            }
          }
        },
      ),
      { numRuns: 100 },
    )
  })
})
