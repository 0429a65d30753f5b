import type { LaidGroup, LaidNode, Layout } from '../laid.ts'

/** What a diagram's rows hold, from above: ids of nodes, from left to right. */
export type Rows = string[][]

/** Rows for a slide, and for a phone held upright. */
export type RowsFor = 'rows' | 'upright'

/** A group with what stands in it. */
export interface Box { group: LaidGroup, nodes: Set<string>, boxes: Box[] }

/**
 * The rows that a source asks for, by its comments: `%% rows a b | c | d e`; several comments go on below one another.
 */
export function readRows(source: string, name: RowsFor = 'rows'): Rows {
  return [...source.matchAll(new RegExp(`^\\s*%% ${name}[ \\t]+(\\S.*)$`, 'gm'))]
    .flatMap(([, rows]) => rows!.split('|'))
    .map(row => row.trim().split(/\s+/).filter(Boolean))
    .filter(row => row.length > 0)
}

/** @throws Error of one line unless the rows name each node of the diagram, and each once */
export function checkRows(rows: Rows, { nodes }: Layout): void {
  const named = rows.flat()
  const ids = nodes.map(({ id }) => id)
  const unknown = named.find(id => !ids.includes(id))
  if (unknown !== undefined)
    throw new Error(`%% rows: the diagram has no part ${unknown}: it has ${ids.join(', ')}`)
  const twice = named.find((id, at) => named.indexOf(id) !== at)
  if (twice !== undefined)
    throw new Error(`%% rows: ${twice} is named twice: name each part once`)
  const forgotten = ids.filter(id => !named.includes(id))
  if (forgotten.length) {
    throw new Error(
      `%% rows: ${forgotten.join(', ')} ${forgotten.length > 1 ? 'are' : 'is'} in no row: name every part`,
    )
  }
}

/** Which group holds what: where Mermaid has put it tells. */
export function boxesOf({ nodes, groups }: Layout): Box[] {
  const boxes = [...groups]
    .sort((a, b) => a.width * a.height - b.width * b.height)
    .map((group): Box => ({ group, nodes: new Set(), boxes: [] }))
  const holds = ({ group }: Box, x: number, y: number) =>
    x > group.x && x < group.x + group.width && y > group.y && y < group.y + group.height
  for (const node of nodes as LaidNode[])
    boxes.filter(box => holds(box, node.x, node.y)).forEach(box => box.nodes.add(node.id))
  return boxes.filter((box, at) => {
    const { x, y, width, height } = box.group
    const around = boxes.slice(at + 1).find(other => holds(other, x + width / 2, y + height / 2))
    around?.boxes.push(box)
    return around === undefined
  })
}
