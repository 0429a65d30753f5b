import type { BrowserPage } from '#base/browser-page'
import type { DirectionCause } from './find-ignored-direction.ts'
import type { DiagramLayout, Label, LayoutNode } from './layout-types.ts'
import type { DiagramIcons } from './pack-icons.ts'
import type { RenderedDiagram } from './svg-utils.ts'
import { splitDiagramContext } from '#compiler/utils'
import { getDiagramType, hasFixedDirection } from '#unfold/mermaid'
import { addUnfoldAnimation } from './add-animation.ts'
import { checkSize } from './check-size.ts'
import { chooseRenderer, hasDirectives, hasFocusBlock } from './choose-renderer.ts'
import { convertStateDiagram, resizeForkBars } from './convert-state-diagram.ts'
import { drawC4 } from './draw-c4.ts'
import { drawFlowchart } from './draw-flowchart.ts'
import { escapeLabels } from './escape-labels.ts'
import { explainIgnoredDirection, findIgnoredDirection } from './find-ignored-direction.ts'
import { LAYOUT_FONT_SIZE, layOutFlowchart } from './layout.ts'
import { drawWithMermaid } from './mermaid-fallback.ts'
import { parseSteps, usesSlideCaptions } from './parse-highlight-steps.ts'
import { drawStagedSequence } from './sequence/draw.ts'
import { isSequence, parseSequence } from './sequence/parse.ts'
import { isKnownClass } from './shapes.ts'
import { simplifySource } from './simplify-source.ts'
import { fitGraphs, fitOversized } from './stage/fit-graphs.ts'
import { findTurnedGroups } from './stage/list-links.ts'
import { drawOnStage, readSeries } from './stage/render.ts'
import { applyStyles, canApplyStyles } from './styles/apply-styles.ts'
import { renameDefinedClasses } from './styles/syntax.ts'
import { addClasses, DIAGRAM_BOX, isMermaidDrawing, MIN_FONT_SIZE } from './svg-utils.ts'
import { FONT_WEIGHTS, measureLabel, wrapText } from './text-metrics.ts'
import { addTitle, layOutTitle, splitTitle } from './title.ts'

export const RE_FLOWCHART = /^(\s*(?:flowchart|graph)(?:-elk)?[ \t]+)(TB|TD|BT|LR|RL)\b/m
const RE_ROWS = /^\s*%% rows /m
const RE_KEEP_DIRECTION = /^[ \t]*%% keep direction[ \t]*$/m
/** Scripts without case, such as Chinese, may have no other place to break. */
const RE_CASED_LETTER = /\p{Cased}/u
/** Direction to try when a chart is too long on one axis. */
const ROTATED_DIRECTIONS: Record<string, string> = { TB: 'LR', TD: 'LR', BT: 'RL', LR: 'TD', RL: 'BT' }
/** Label wrap widths to try, in em. */
const WRAP_WIDTHS = [14, 9]

/** Inline HTML tags, which would appear literally in SVG text. */
const RE_TAGS = /<\/?(?:[biu]|big|code|em|small|strong)>/g

/**
 * Converts a flowchart or state diagram to a flowchart that Mermaid can lay out without HTML labels. Escapes `<` and
 * `>`, which Mermaid would drop.
 */
export function normalizeChartSource(original: string): string {
  // A diagram with our comments is written for Podium, and its classes keep their symbols.
  const source = hasDirectives(original) ? original : renameDefinedClasses(original)
  return escapeLabels(
    convertStateDiagram(source) ??
      (RE_FLOWCHART.test(source) || getDiagramType(source) === 'block'
        ? source.replace(/"[^"\n]*"|\|[^|\n]*\|/g, label =>
            label
              .replace(RE_TAGS, '')
              .replace(
                /(<br ?\/?>)|<(?!\/?[a-z][^<>]*>)|>/gi,
                (sign, br?: string) => br ?? (sign === '<' ? '#lt;' : '#gt;'),
              ),
          )
        : source),
  )
}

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
  page: BrowserPage,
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

function findDirectionCause(text: string, drawing: RenderedDiagram): DirectionCause {
  const { source } = splitDiagramContext(text)
  if (isMermaidDrawing(drawing)) return 'mermaid'
  if (RE_ROWS.test(source)) return 'rows'
  return chooseRenderer(text).warnings.length > 0 ? 'mermaid' : 'size'
}

/** Adds a notice if a group doesn't have its `direction`. */
async function checkDirections(
  page: BrowserPage,
  text: string,
  drawings: RenderedDiagram[],
): Promise<RenderedDiagram[]> {
  const { source } = splitDiagramContext(text)
  const drawing = drawings[0]!
  const drawn = isMermaidDrawing(drawing) ? escapeLabels(source) : normalizeChartSource(splitTitle(source).body)
  const ignored = await findIgnoredDirection(page, drawn, drawing)
  if (!ignored || drawing.notice) return drawings

  return [{ ...drawing, notice: explainIgnoredDirection(ignored, findDirectionCause(text, drawing)) }]
}

async function drawDiagram(
  page: BrowserPage,
  text: string,
  series: string[],
  hash: string,
): Promise<RenderedDiagram[]> {
  const context = splitDiagramContext(text)
  const { source: original, isOutline } = context

  const { renderer, warnings } = chooseRenderer(text)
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
  const chart = normalizeChartSource(source)
  const drawCompact = async (): Promise<RenderedDiagram> => {
    const drawing = RE_FLOWCHART.test(chart) ? await layOutAndDraw(page, chart, hash) : undefined
    return drawing ? addClasses(drawing, 'inked') : drawWithMermaid(page, original, hash)
  }

  const charts = series.map(other => normalizeChartSource(curlApostrophes(splitTitle(other).body, isOutline)))
  const canStage = warnings.length === 0 && !RE_ROWS.test(source)
  const canTurn = !hasFixedDirection(source)
  const parsed = canStage ? await readSeries(page, chart, charts, isOutline) : undefined
  const hasGroupDirection = parsed?.graph.nodes.some(node => node.direction)
  const staged = parsed && (await drawOnStage(parsed, hash, graphs => fitGraphs(graphs, canTurn, maxHeight)))

  const drawOversized = async (): Promise<RenderedDiagram> => {
    const compact = await drawCompact()
    // A state diagram needs a `direction` statement to be horizontal, and rows keep that direction.
    const isHorizontal = parsed?.graph.direction === 'LR' || parsed?.graph.direction === 'RL'
    const canWrap = canTurn || (isHorizontal && !RE_KEEP_DIRECTION.test(source))
    if (!parsed?.graph.direction) return compact

    const drawLarger = (minFontSize: number, wraps: boolean): Promise<RenderedDiagram | undefined> =>
      drawOnStage(parsed, hash, graphs => fitOversized(graphs, minFontSize, wraps, maxHeight))

    // Any readable size is worth having the groups' directions.
    const isIgnored = hasGroupDirection && (await findIgnoredDirection(page, chart, compact))
    const sizeToBeat = isIgnored ? Math.min(compact.minFontSize, MIN_FONT_SIZE - 1) : compact.minFontSize
    const turned = findTurnedGroups([parsed.graph]).size > 0 ? await drawLarger(sizeToBeat, false) : undefined
    const best = turned ?? compact
    if (!canWrap || best.minFontSize >= MIN_FONT_SIZE) return best

    return (await drawLarger(best.minFontSize, true)) ?? best
  }

  /** Mermaid's layout is tighter, and often has the directions too. */
  const keepLarger = async (drawing: RenderedDiagram): Promise<RenderedDiagram> => {
    if (!hasGroupDirection || drawing.minFontSize >= DIAGRAM_BOX.type) return drawing

    const compact = await drawCompact()
    const isBetter = compact.minFontSize > drawing.minFontSize && !(await findIgnoredDirection(page, chart, compact))
    return isBetter ? compact : drawing
  }

  const drawing = await (staged ? keepLarger(staged) : drawOversized())
  if (isMermaidDrawing(drawing)) return [drawing]

  return addUnfoldAnimation(page, chart, [addTitle(await applyStyles(page, source, drawing), heading)])
}

/**
 * Scales Mermaid's layout, which needs less room than the stage's. Returns the first layout whose font is large enough,
 * or else the one with the largest font.
 */
async function layOutAndDraw(page: BrowserPage, source: string, hash: string): Promise<RenderedDiagram | undefined> {
  const hasTextAbove = !usesSlideCaptions(source)
  let best: RenderedDiagram | undefined
  const rotated = source.replace(
    RE_FLOWCHART,
    (_, head: string, direction: string) => head + ROTATED_DIRECTIONS[direction],
  )
  for (const text of hasFixedDirection(source) ? [source] : [source, rotated]) {
    for (const width of WRAP_WIDTHS) {
      const layout = await layOutFlowchart(page, text, width)
      if (!layout) return undefined
      const joined = joinBrokenWords(layout, source)
      const drawing = drawFlowchart(normalizeLayout(joined), source, hash, hasTextAbove)
      if (drawing.minFontSize >= MIN_FONT_SIZE) return drawing
      if (!best || drawing.minFontSize > best.minFontSize) best = drawing
    }
  }
  return best
}

/** Mermaid breaks a long word anywhere. A diamond's lines are wrapped again, which would put a space there. */
function joinBrokenWords(layout: DiagramLayout, source: string): DiagramLayout {
  const isBroken = (before: string, after: string): boolean =>
    RE_CASED_LETTER.test(before.slice(-2)) && source.includes(before + after)
  const joinLines = ({ lines }: Label): string =>
    lines.map((line, i) => (i === 0 || isBroken(lines[i - 1]!, line) ? line : ` ${line}`)).join('')
  const nodes = layout.nodes.map(node =>
    node.shape === 'diamond' ? { ...node, label: { ...node.label, lines: [joinLines(node.label)] } } : node,
  )

  return { ...layout, nodes }
}

/** Wraps labels and drops unknown classes. */
export function normalizeLayout(layout: DiagramLayout): DiagramLayout {
  const wrapLabel = ({ shape, label }: LayoutNode): Label => {
    if (shape !== 'diamond') return { ...label, isWrapped: true }
    // A diamond has little room for one long line.
    const text = label.lines.join(' ')
    const maxWidth = Math.sqrt(3 * LAYOUT_FONT_SIZE * measureLabel(text, LAYOUT_FONT_SIZE, FONT_WEIGHTS.box))
    const lines = wrapText(text, LAYOUT_FONT_SIZE, FONT_WEIGHTS.box, maxWidth)
    return {
      lines,
      width: Math.max(0, ...lines.map(line => measureLabel(line, LAYOUT_FONT_SIZE, FONT_WEIGHTS.box))),
      isWrapped: true,
    }
  }
  return resizeForkBars({
    ...layout,
    nodes: layout.nodes.map(node => ({
      ...node,
      shape: node.isRounded ? 'rounded' : node.shape,
      classes: node.classes.filter(isKnownClass),
      label: wrapLabel(node),
    })),
    groups: layout.groups.map(group => ({ ...group, classes: group.classes.filter(isKnownClass) })),
  })
}
