import type { Graph, GraphEdge, GraphNode } from '../../src/mermaid/stage/types.ts'
import { expect, it } from 'vitest'
import { isNarrow, shrinkToColumn, wasNarrowOnStage } from '../../src/mermaid/keep-released-width.ts'

/** Each link is two letters, from a to d. */
function createGraph(...links: string[]): Graph {
  const nodes = Array.from('abcd', (id): GraphNode => ({ id, lines: [id], shape: 'box', classes: [] }))
  const look = { lines: [], dashed: false, thick: false, isInvisible: false }
  const edges = links.map((link): GraphEdge => ({ ...look, from: link[0]!, to: link[1]!, heads: ['none', 'arrow'] }))
  return { title: '', description: '', hasSubtitles: false, direction: 'TB', nodes, edges }
}

it('measures a graph in the layout that it used to share', async () => {
  const star = createGraph('ab', 'ac', 'ad')
  const chain = createGraph('ab', 'bc', 'cd')

  expect(await wasNarrowOnStage(star, [star], false)).toBe(false)
  expect(await wasNarrowOnStage(star, [star, chain], false)).toBe(true)
})

it('shrinks a wide drawing to fit beside text, and leaves a narrow one', () => {
  const shrunk = shrinkToColumn({ svg: '<svg viewBox="0 0 868 300" width="868" height="300"></svg>', minFontSize: 30 })

  expect(isNarrow(shrunk)).toBe(true)
  expect(shrunk.minFontSize).toBeLessThan(30)
  expect(shrinkToColumn(shrunk)).toEqual(shrunk)
})
