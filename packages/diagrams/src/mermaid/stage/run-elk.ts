import type { ELK, ElkExtendedEdge, ElkNode, ElkPort, ElkShape } from 'elkjs/lib/elk-api.js'
import type { Position } from '#base/geometry'
import type { Box, Size } from '../flowchart/types.ts'

/** The nodes, and the arrows' lines and labels, by their IDs in ELK's input. */
export interface ElkLayout extends Size {
  boxes: Map<string, Box>
  routes: Map<string, { points: Position[]; label?: Box }>
}

/** Loaded with the first flowchart: it has 1.6 MB. */
let engine: Promise<ELK> | undefined

/** Lists a node and all that is in it. */
export function listNodes(node: ElkNode): ElkNode[] {
  return [node, ...(node.children ?? []).flatMap(listNodes)]
}

export function getDirection({ layoutOptions }: ElkNode): string {
  return layoutOptions!['elk.direction']!
}

export function listPortIds({ sources, targets }: ElkExtendedEdge): string[] {
  return [...sources, ...targets]
}

export function createPort(id: string, side: string, position?: Position): ElkPort {
  return { id, ...position, layoutOptions: { 'port.side': side } }
}

function toBox({ x = 0, y = 0, width = 0, height = 0 }: ElkShape): Box {
  return { x: x + width / 2, y: y + height / 2, width, height }
}

/** Returns undefined if ELK can't route an arrow. */
export async function runElk(graph: ElkNode): Promise<ElkLayout | undefined> {
  const elk = await (engine ??= import('elkjs/lib/elk.bundled.js').then(({ default: Elk }) => new Elk()))
  // ELK writes into its input.
  const result = await elk.layout(structuredClone(graph)).catch(() => undefined)
  if (!result?.edges!.every(({ sections }) => sections?.length)) return undefined

  const boxes = new Map(result.children!.flatMap(listNodes).map(node => [node.id, toBox(node)]))
  const routes: ElkLayout['routes'] = new Map()
  for (const { id, sections, labels } of result.edges!) {
    const points = sections!.flatMap(section => [section.startPoint, ...(section.bendPoints ?? []), section.endPoint])
    routes.set(id, { points, label: labels?.[0] && toBox(labels[0]) })
  }
  return { width: result.width!, height: result.height!, boxes, routes }
}
