import type { DiagramLayout } from './layout-types.ts'
import type { RenderedDiagram } from './svg-utils.ts'
import { drawLayout } from './draw-layout.ts'
import { parseCaptions, parseSteps } from './parse-highlight-steps.ts'
import { completeRows } from './rows/complete-rows.ts'
import { drawRows } from './rows/draw.ts'
import { DIAGRAM_BOX } from './svg-utils.ts'

/**
 * Draws a flowchart in the rows that its source specifies, or else as Mermaid laid it out.
 * @param layout Mermaid's layout
 * @param source Mermaid source with our comment directives
 * @param hash identifies the result
 * @param hasTextAbove whether the slide may also show article text
 */
export function drawFlowchart(
  layout: DiagramLayout,
  source: string,
  hash: string,
  hasTextAbove = false,
): RenderedDiagram {
  const metadata = { hash, steps: parseSteps(source), captions: parseCaptions(source, layout.nodes) }
  const { rows, notice } = completeRows(source, layout)
  if (rows.length === 0) return drawLayout(layout, metadata)

  const height = metadata.captions && !hasTextAbove ? DIAGRAM_BOX.captionedHeight : DIAGRAM_BOX.rowsHeight
  return { ...drawRows(layout, rows, metadata, height), notice }
}
