import type { Page } from 'playwright-core'
import type { Layout } from '../laid.ts'
import type { Drawing } from '../svg.ts'
import { asChart, asOurs, RE_FLOWCHART } from '../any.ts'
import { draw } from '../draw.ts'
import { margin } from '../fit.ts'
import { drawForeign } from '../foreign.ts'
import { edgeType, layOut, layoutType } from '../layout.ts'
import { readRows } from '../rows/read.ts'
import { isSequence, readSequence } from '../sequence/read.ts'
import { number } from '../svg.ts'
import { drawUprightRows } from './rows.ts'
import { drawUprightSequence } from './sequence.ts'
import { leastType, width } from './size.ts'
import { stack, widthOf } from './stack.ts'
import { drawToldFlowchart } from './told.ts'

/** Widths of lines in em to try. */
const widths = [14, 10, 7]
const room = { width, height: Infinity, type: 16, spread: { x: 1.3, y: 1.2 } }

/**
 * Draws a diagram for a phone held upright:
 * in rows that its source names for that, else from above, as narrow as the phone is.
 * @param page as `preparePage` leaves it
 * @param given in Mermaid's language
 * @param hash identifies the drawing
 * @param isOwn whether it is the talk's own: its classes are those of our style sheet
 * @returns nothing where its letters would be too small
 * @throws Error with Mermaid's own message if the source is wrong
 */
export async function drawUpright(
  page: Page,
  given: string,
  hash: string,
  isOwn = false,
): Promise<Drawing | undefined> {
  const source = asChart(given)
  if (isSequence(source))
    return drawUprightSequence(await readSequence(page, source), hash)
  const isFlowchart = RE_FLOWCHART.test(source)
  if (isFlowchart && readRows(source, 'upright').length > 0) {
    const layout = await layOut(page, source)
    return layout && drawUprightRows(layout, source, hash)
  }
  const drawing = (isFlowchart ? await drawStacked(page, source, hash, isOwn ? layout => layout : asOurs) : undefined)
    ?? (await drawForeign(page, source, hash, width))
  return drawing.type >= leastType ? { ...drawing, svg: centred(drawing.svg) } : undefined
}

/** All are as wide as one another: so each has letters of its own size, however wide the phone is. */
function centred(svg: string): string {
  return svg.replace(/viewBox="0 0 ([\d.]+) ([\d.]+)" width="[\d.]+"/, (_, own: string, height: string) =>
    `viewBox="${number((Number(own) - width) / 2)} 0 ${width} ${height}" width="${width}"`)
}

/** The first way in which the type is large enough; where there is none, it is told. */
async function drawStacked(
  page: Page,
  source: string,
  hash: string,
  shown: (layout: Layout) => Layout,
): Promise<Drawing | undefined> {
  let best: Layout | undefined
  const most = (width - 2 * margin) * layoutType * edgeType / leastType
  for (const widest of widths) {
    const layout = await stack(page, source, most, widest, widest === widths[0])
    if (layout && (!best || widthOf(layout) < widthOf(best)))
      best = layout
    if (best && widthOf(best) <= most)
      break
  }
  if (!best)
    return undefined
  const drawing = draw(shown(best), { hash, steps: [] }, room)
  return drawing.type >= leastType ? drawing : drawToldFlowchart(shown(best), hash)
}
