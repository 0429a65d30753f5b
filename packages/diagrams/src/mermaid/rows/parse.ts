import type { Graph } from '../flowchart/types.ts'

/** Node IDs by row, from top to bottom and left to right. */
export type Rows = string[][]

/** `rows` is for slides, `portrait` for portrait phones. */
export type RowsDirective = 'rows' | 'portrait'

/** Parses `%% rows a b | c | d e` comments. Several comments are concatenated. */
export function parseRows(source: string, name: RowsDirective = 'rows'): Rows {
  return [...source.matchAll(new RegExp(`^\\s*%% ${name}[ \\t]+(\\S.*)$`, 'gm'))]
    .flatMap(([, rows]) => rows!.split('|'))
    .map(row => row.trim().split(/\s+/).filter(Boolean))
    .filter(row => row.length > 0)
}

/** @throws Error if the rows name an unknown node, or a node twice */
export function validateRows(rows: Rows, { nodes }: Graph): void {
  const named = rows.flat()
  const ids = nodes.filter(node => !node.isGroup).map(({ id }) => id)
  const unknown = named.find(id => !ids.includes(id))
  if (unknown !== undefined) throw new Error(`%% rows: the diagram has no part ${unknown}: it has ${ids.join(', ')}`)
  const duplicate = named.find((id, at) => named.indexOf(id) !== at)
  if (duplicate !== undefined) throw new Error(`%% rows: ${duplicate} is named twice: name each part once`)
}
