import type { DiagramLayout } from './layout-types.ts'
import type { RenderedDiagram } from './svg-utils.ts'
import { drawLayout } from './draw-layout.ts'
import { parseCaptions, parseSteps } from './parse-highlight-steps.ts'
import { drawRows } from './rows/draw.ts'
import { parseRows } from './rows/parse.ts'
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
  const rows = parseRows(source)
  return rows.length
    ? drawRows(
        layout,
        rows,
        metadata,
        metadata.captions && !hasTextAbove ? DIAGRAM_BOX.captionedHeight : DIAGRAM_BOX.rowsHeight,
      )
    : drawLayout(layout, metadata)
}
