import type { Page } from 'playwright-core'
import type { DiagramIcons } from './pack-icons.ts'
import type { RenderedDiagram } from './svg-utils.ts'
import { splitDiagramContext } from '#compiler/utils'
import { addUnfoldAnimation } from './add-animation.ts'
import { checkSize } from './check-size.ts'
import { chooseRenderer, hasFocusBlock } from './choose-renderer.ts'
import { drawC4 } from './draw-c4.ts'
import { escapeLabels } from './escape-labels.ts'
import { findIgnoredDirection } from './find-ignored-direction.ts'
import { normalizeChartSource } from './flowchart/normalize-source.ts'
import { drawFlowchart } from './flowchart/render.ts'
import { drawWithMermaid } from './mermaid-fallback.ts'
import { parseSteps } from './parse-highlight-steps.ts'
import { drawStagedSequence } from './sequence/draw.ts'
import { isSequence, parseSequence } from './sequence/parse.ts'
import { simplifySource } from './simplify-source.ts'
import { applyStyles, canApplyStyles } from './styles/apply-styles.ts'
import { addClasses, isMermaidDrawing } from './svg-utils.ts'
import { addTitle, layOutTitle, splitTitle } from './title.ts'

/** An outline's labels get typographic apostrophes, like the rest of its slides. */
function curlApostrophes(source: string, isOutline?: boolean): string {
  return isOutline ? source.replace(/(?<=\p{L})'(?=\p{L})/gu, '’') : source
}

/**
 * Renders any Mermaid diagram. Recognised syntax uses our renderer, and anything else Mermaid's own drawing. A
 * long sequence is split into several SVGs.
 * @param page prepared by `preparePage`
 * @param text Mermaid source, with the compiler's context
 * @param hash identifies the result
 * @param icons from the installed packs
 * @throws Error with Mermaid's message if the source is invalid, or with the size limit that it exceeds
 */
export async function renderDiagram(
  page: Page,
  text: string,
  hash: string,
  icons?: DiagramIcons,
): Promise<RenderedDiagram[]> {
  const { source, series = [source] } = splitDiagramContext(text)
  await checkSize(page, source)

  const c4 = await drawC4(page, text, hash)
  if (c4) return [c4]

  // Mermaid may be able to parse, and so measure, only the simplified source.
  const simplified = await simplifySource(page, text, icons)
  if (simplified !== text) await checkSize(page, splitDiagramContext(simplified).source)

  const simplifiedSeries = await Promise.all(series.map(member => simplifySource(page, member)))
  return checkDirections(page, simplified, await drawDiagram(page, simplified, simplifiedSeries, hash))
}

/** Adds a notice if a group doesn't have its `direction`. */
async function checkDirections(page: Page, text: string, drawings: RenderedDiagram[]): Promise<RenderedDiagram[]> {
  const { source } = splitDiagramContext(text)
  const drawing = drawings[0]!
  const drawn = isMermaidDrawing(drawing) ? escapeLabels(source) : normalizeChartSource(splitTitle(source).body)
  const notice = await findIgnoredDirection(page, drawn, drawing)
  return notice && !drawing.notice ? [{ ...drawing, notice }] : drawings
}

async function drawDiagram(page: Page, text: string, series: string[], hash: string): Promise<RenderedDiagram[]> {
  const context = splitDiagramContext(text)
  const { source: original, isOutline } = context

  const { renderer } = chooseRenderer(text)
  const { title, body } = splitTitle(original)
  if (renderer === 'mermaid' || !(await canApplyStyles(page, body))) return [await drawWithMermaid(page, text, hash)]

  const source = curlApostrophes(body, isOutline)
  const heading = layOutTitle(curlApostrophes(title, isOutline))
  const maxHeight = context.maxHeight && context.maxHeight - heading.height
  if (isSequence(source)) {
    const sequence = await parseSequence(page, source, isOutline && hasFocusBlock(source))
    const pages = drawStagedSequence(sequence, hash, parseSteps(source), maxHeight)
    return addUnfoldAnimation(
      page,
      source,
      pages.map(drawing => addTitle(addClasses(drawing, 'inked staged'), heading)),
    )
  }

  const sources = series.map(other => curlApostrophes(splitTitle(other).body, isOutline))
  const drawing = await drawFlowchart(page, source, { hash, series: sources, isOutline, maxHeight })
  if (!drawing) return [await drawWithMermaid(page, original, hash)]

  const styled = addTitle(await applyStyles(page, source, drawing), heading)
  return addUnfoldAnimation(page, normalizeChartSource(source), [styled])
}
