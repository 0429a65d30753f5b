import type { LaidNode, Layout } from '../../src/diagrams/laid.ts'
import { expect, it } from 'vitest'
import { draw } from '../../src/diagrams/draw.ts'

function node(id: string, x: number, y: number): LaidNode {
  return {
    id,
    x,
    y,
    width: 100,
    height: 60,
    classes: [],
    shape: 'box',
    label: { lines: [id], width: 40 },
  }
}

const layout: Layout = {
  title: 'A loop',
  description: 'Three steps under one server.',
  nodes: [node('server', 200, 30), node('watch', 60, 200), node('act', 340, 200)],
  groups: [],
  edges: [
    {
      from: 'server',
      to: 'watch',
      points: [
        { x: 200, y: 60 },
        { x: 200, y: 100 },
        { x: 60, y: 100 },
        { x: 60, y: 170 },
      ],
      heads: ['none', 'arrow'],
      dashed: false,
    },
    {
      from: 'server',
      to: 'act',
      points: [
        { x: 200, y: 60 },
        { x: 200, y: 100 },
        { x: 340, y: 100 },
        { x: 340, y: 170 },
      ],
      heads: ['none', 'arrow'],
      dashed: false,
    },
  ],
}

it('stretches the space of a drawing with room to spare more than its boxes, and its edges still end at them', () => {
  const { svg } = draw(layout, { hash: 'hash', steps: [] })
  const boxes = [...svg.matchAll(/class="box" x="([\d.]+)" y="([\d.]+)" width="([\d.]+)" height="([\d.]+)"/g)].map(
    ([, ...numbers]) => numbers.map(Number),
  )
  const [server, watch] = boxes as [number[], number[]]
  const [x, y, width, height] = server as [number, number, number, number]
  const gap = watch[1]! - (y + height)
  expect(gap / height).toBeGreaterThan(110 / 60)
  const way = /data-from="server" data-to="watch"><path class="line" d="M([\d.]+) ([\d.]+)L.*?L([\d.]+) ([\d.]+)"/
    .exec(svg)!
    .slice(1)
    .map(Number)
  expect(way[0]).toBeCloseTo(x + width / 2, 0)
  expect(way[1]).toBeCloseTo(y + height, 0)
  expect(way[3]).toBeCloseTo(watch[1]!, 0)
})
