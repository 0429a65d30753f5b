import type { DiagramLayout, LayoutNode } from '../../src/mermaid/layout-types.ts'
import { describe, expect, it } from 'vitest'
import { applyLayoutOverrides, parseLayoutOverrides } from '../../src/mermaid/layout-overrides.ts'

function createNode(id: string, x: number, y: number): LayoutNode {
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

const layout: DiagramLayout = {
  title: 'A loop',
  description: 'Three steps under one server.',
  nodes: [createNode('server', 200, 30), createNode('watch', 60, 200), createNode('act', 340, 200)],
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

const none = { rows: [], outside: [], reversed: [] }

describe('flowchart layout overrides', () => {
  it('are parsed from comments', () => {
    expect(
      parseLayoutOverrides(
        'flowchart TB\n  a --> b\n  %% row a b c\n  %% reverse a b\n  %% left d a\n  %% below e b\n',
      ),
    ).toEqual({
      rows: [['a', 'b', 'c']],
      outside: [
        { side: 'left', id: 'd', of: 'a' },
        { side: 'below', id: 'e', of: 'b' },
      ],
      reversed: [['a', 'b']],
    })
  })

  it('add arrows between neighbours of a row', () => {
    const { edges } = applyLayoutOverrides(layout, { ...none, rows: [['watch', 'act']] })
    expect(edges.at(-1)).toEqual({
      from: 'watch',
      to: 'act',
      points: [
        { x: 110, y: 200 },
        { x: 290, y: 200 },
      ],
      heads: ['none', 'arrow'],
      dashed: false,
    })
  })

  it('reverse an edge', () => {
    const { edges } = applyLayoutOverrides(layout, { ...none, reversed: [['server', 'act']] })
    expect(edges[1]).toMatchObject({ from: 'act', to: 'server', heads: ['none', 'arrow'] })
    expect(edges[1]!.points.at(-1)).toEqual({ x: 200, y: 60 })
  })

  it("move a node outside its target's groups and add an arrow", () => {
    const grouped: DiagramLayout = {
      ...layout,
      nodes: [...layout.nodes, createNode('visitor', 900, 900)],
      groups: [
        { id: 'loop', classes: [], x: 0, y: 140, width: 400, height: 120, label: { lines: ['Loop'], width: 60 } },
      ],
    }
    const placeVisitor = (side: 'left' | 'below') => {
      const { nodes, edges } = applyLayoutOverrides(grouped, {
        ...none,
        outside: [{ side, id: 'visitor', of: 'watch' }],
      })
      return { visitor: nodes.find(({ id }) => id === 'visitor')!, arrow: edges.at(-1)! }
    }
    const left = placeVisitor('left')
    expect(left.visitor.x + left.visitor.width / 2).toBeLessThan(0)
    expect(left.visitor.y).toBe(200)
    expect(left.arrow).toMatchObject({
      from: 'visitor',
      to: 'watch',
      points: [
        { x: left.visitor.x + 50, y: 200 },
        { x: 10, y: 200 },
      ],
    })
    const below = placeVisitor('below')
    expect(below.visitor.x).toBe(60)
    expect(below.visitor.y - below.visitor.height / 2).toBeGreaterThan(260)
    expect(below.arrow.points).toEqual([
      { x: 60, y: below.visitor.y - 30 },
      { x: 60, y: 230 },
    ])
  })

  it('throw if they can’t be applied', () => {
    expect(() => applyLayoutOverrides(layout, { ...none, rows: [['act', 'watch']] })).toThrow('side by side')
    expect(() => applyLayoutOverrides(layout, { ...none, rows: [['server', 'act']] })).toThrow('side by side')
    expect(() => applyLayoutOverrides(layout, { ...none, rows: [['watch', 'nobody']] })).toThrow('no node nobody')
    expect(() => applyLayoutOverrides(layout, { ...none, reversed: [['act', 'server']] })).toThrow('no edge')
    expect(() =>
      applyLayoutOverrides(layout, { ...none, outside: [{ side: 'left', id: 'watch', of: 'act' }] }),
    ).toThrow('has edges')
  })
})
