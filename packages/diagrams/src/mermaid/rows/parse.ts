import type { DiagramLayout, LayoutGroup, LayoutNode } from '../layout-types.ts'

/** Node IDs by row, from top to bottom and left to right. */
export type Rows = string[][]

/** `rows` is for slides, `portrait` for portrait phones. */
export type RowsDirective = 'rows' | 'portrait'

/** A group with its nodes and subgroups. */
export interface GroupTree {
  group: LayoutGroup
  nodes: Set<string>
  boxes: GroupTree[]
}

/** Parses `%% rows a b | c | d e` comments. Several comments are concatenated. */
export function parseRows(source: string, name: RowsDirective = 'rows'): Rows {
  return [...source.matchAll(new RegExp(`^\\s*%% ${name}[ \\t]+(\\S.*)$`, 'gm'))]
    .flatMap(([, rows]) => rows!.split('|'))
    .map(row => row.trim().split(/\s+/).filter(Boolean))
    .filter(row => row.length > 0)
}

/** @throws Error if the rows name an unknown node, or a node twice */
export function validateRows(rows: Rows, { nodes }: DiagramLayout): void {
  const named = rows.flat()
  const ids = nodes.map(({ id }) => id)
  const unknown = named.find(id => !ids.includes(id))
  if (unknown !== undefined) throw new Error(`%% rows: the diagram has no part ${unknown}: it has ${ids.join(', ')}`)
  const duplicate = named.find((id, at) => named.indexOf(id) !== at)
  if (duplicate !== undefined) throw new Error(`%% rows: ${duplicate} is named twice: name each part once`)
}

/** Derives group membership from Mermaid's positions. */
export function buildGroupTrees({ nodes, groups }: DiagramLayout): GroupTree[] {
  const boxes = [...groups]
    .sort((a, b) => a.width * a.height - b.width * b.height)
    .map((group): GroupTree => ({ group, nodes: new Set(), boxes: [] }))
  const contains = ({ group }: GroupTree, x: number, y: number) =>
    x > group.x && x < group.x + group.width && y > group.y && y < group.y + group.height
  for (const node of nodes as LayoutNode[])
    boxes.filter(box => contains(box, node.x, node.y)).forEach(box => box.nodes.add(node.id))
  return boxes.filter((box, at) => {
    const { x, y, width, height } = box.group
    const parent = boxes.slice(at + 1).find(other => contains(other, x + width / 2, y + height / 2))
    parent?.boxes.push(box)
    return parent === undefined
  })
}
