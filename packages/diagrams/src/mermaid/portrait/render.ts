import type { Page } from 'playwright-core'
import type { DiagramIcons } from '../pack-icons.ts'
import type { RenderedDiagram } from '../svg-utils.ts'
import { splitDiagramContext } from '#compiler/utils'
import { chooseRenderer } from '../choose-renderer.ts'
import { drawPortraitC4 } from '../draw-c4.ts'
import { normalizeChartSource } from '../flowchart/normalize-source.ts'
import { readGraph } from '../flowchart/read-graph.ts'
import { drawWithMermaid } from '../mermaid-fallback.ts'
import { parseRows } from '../rows/parse.ts'
import { isSequence, parseSequence } from '../sequence/parse.ts'
import { simplifySource } from '../simplify-source.ts'
import { applyStyles, canApplyStyles } from '../styles/apply-styles.ts'
import { addClasses } from '../svg-utils.ts'
import { addTitle, layOutTitle, splitTitle } from '../title.ts'
import { centreInViewport } from './centre-in-viewport.ts'
import { drawPortraitGraph } from './draw-flowchart.ts'
import { drawPortraitSequence } from './draw-sequence.ts'
import { MIN_PORTRAIT_FONT_SIZE, PORTRAIT_WIDTH } from './size.ts'

const TITLE_FONT_SIZE = 16

/**
 * Renders a diagram for a portrait phone: in its `%% portrait` rows if it has any, or else top-down.
 * @param page prepared by `preparePage`
 * @param text Mermaid source
 * @param hash identifies the result
 * @param isBuiltIn whether it belongs to the talk, so that its classes match our CSS
 * @param icons from the installed packs
 * @returns undefined if the font would be too small
 * @throws Error with Mermaid's message if the source is invalid
 */
export async function renderPortraitDiagram(
  page: Page,
  text: string,
  hash: string,
  isBuiltIn = false,
  icons?: DiagramIcons,
): Promise<RenderedDiagram | undefined> {
  const c4 = await drawPortraitC4(page, text, hash)
  if (c4) return c4

  const simplified = await simplifySource(page, text, icons)
  const drawing = await drawPortrait(page, simplified, hash, isBuiltIn)
  if (!drawing) return undefined

  const { title, body } = splitTitle(splitDiagramContext(simplified).source)
  return addTitle(await applyStyles(page, body, drawing), layOutTitle(title, TITLE_FONT_SIZE, PORTRAIT_WIDTH))
}

async function drawPortrait(
  page: Page,
  text: string,
  hash: string,
  isBuiltIn: boolean,
): Promise<RenderedDiagram | undefined> {
  const { source: original } = splitDiagramContext(text)
  const { body } = splitTitle(original)
  const source = normalizeChartSource(body)
  const isRecognised = isBuiltIn || (chooseRenderer(text).renderer === 'podium' && (await canApplyStyles(page, body)))
  if (isRecognised && isSequence(source)) {
    const sequence = drawPortraitSequence(await parseSequence(page, source), hash)
    return isBuiltIn ? sequence : addClasses(sequence, 'inked')
  }

  const graph = isRecognised ? await readGraph(page, source, { isBuiltIn }) : undefined
  if (graph) return drawPortraitGraph(graph, parseRows(source, 'portrait'), hash)

  const drawing = await drawWithMermaid(page, original, hash, PORTRAIT_WIDTH)
  return drawing.minFontSize >= MIN_PORTRAIT_FONT_SIZE ? { ...drawing, svg: centreInViewport(drawing.svg) } : undefined
}
