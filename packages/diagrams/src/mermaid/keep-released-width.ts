/**
 * A narrow diagram shares its slide with text, and a wide one doesn't. Near `slide: this, hide`, a diagram must therefore
 * stay as narrow or as wide as release 9d3ebe8a drew it.
 */
import type { Graph } from './stage/types.ts'
import type { RenderedDiagram } from './svg-utils.ts'
import { columns } from '#compiler/measure'
import { getSvgSize } from '#compiler/utils'
import { fitGraphs } from './stage/fit-graphs.ts'
import { describeNodes } from './stage/group-by-layout.ts'
import { formatNumber, scaleDrawing } from './svg-utils.ts'

export function isNarrow({ svg }: RenderedDiagram): boolean {
  return getSvgSize(svg)!.width <= columns.picture
}

/** That release gave one layout to all graphs with the same nodes, and a trunk to any kind of link. */
export async function wasNarrowOnStage(graph: Graph, series: Graph[], canTurn: boolean): Promise<boolean> {
  const sameNodes = series.filter(other => describeNodes(other) === describeNodes(graph))

  for (const graphs of [sameNodes, [graph]]) {
    const released = graphs.map(member => ({
      ...member,
      edges: member.edges.map(edge => ({ ...edge, style: undefined })),
      joinsTwoWayLinks: true,
    }))
    const [placement] = (await fitGraphs(released, canTurn)) ?? []
    if (placement) return Number(formatNumber(placement.width)) <= columns.picture
  }
  return false
}

export function shrinkToColumn(drawing: RenderedDiagram): RenderedDiagram {
  return scaleDrawing(drawing, Math.min(1, columns.picture / getSvgSize(drawing.svg)!.width))
}
