import type { Page } from 'playwright-core'
import type { Label, LaidNode, Layout } from './laid.ts'
import type { Drawing } from './svg.ts'
import { symbols } from '../components/symbols/symbols.ts'
import { drawFlowchart } from './flowchart.ts'
import { drawForeign } from './foreign.ts'
import { layOut, layoutType } from './layout.ts'
import { drawSequence } from './sequence/draw.ts'
import { isSequence, readSequence } from './sequence/read.ts'
import { asFlowchart, withBars, withDots } from './state.ts'
import { readSteps } from './steps.ts'
import { smallestType } from './svg.ts'
import { drawTables } from './tables.ts'
import { unfolding } from './unfolding.ts'
import { inLines, weights, widthOf } from './words.ts'

export const RE_FLOWCHART = /^(\s*(?:flowchart|graph)(?:-elk)?[ \t]+)(TB|TD|BT|LR|RL)\b/m
/** The other way round, where a chart is too long one way. */
const turned: Record<string, string> = { TB: 'LR', TD: 'LR', BT: 'RL', LR: 'TD', RL: 'BT' }
/** Widths of lines in em to try. */
const widths = [14, 9]

/** What HTML makes bold, say: in a drawing it would be read out. */
const RE_TAGS = /<\/?(?:[biu]|big|code|em|small|strong)>/g

/** Flowcharts and states as a flowchart that Mermaid can lay out without HTML: it would lose a `>` in its words. */
export function asChart(source: string): string {
  return asFlowchart(source) ?? (RE_FLOWCHART.test(source)
    ? source.replace(/"[^"\n]*"|\|[^|\n]*\|/g, words =>
        words.replace(RE_TAGS, '').replace(/(<br ?\/?>)|>/g, (_, br?: string) => br ?? '#gt;'))
    : source)
}

/**
 * Draws whatever Mermaid knows: what has arrows as the talk's own, everything else as Mermaid does.
 * A long sequence becomes several drawings; a flowchart that would be too small is laid out the other way.
 * All of these unfold click by click.
 * @throws Error with Mermaid's own message if the source is wrong
 */
export async function drawAny(page: Page, source: string, hash: string): Promise<Drawing[]> {
  if (isSequence(source))
    return unfolding(page, source, drawSequence(await readSequence(page, source), hash, readSteps(source)))
  const chart = asChart(source)
  const flowchart = RE_FLOWCHART.test(chart)
    ? await layOutAndDraw(page, chart, hash)
    : await drawTables(page, chart, hash)
  if (!flowchart)
    return [await drawForeign(page, source, hash)]
  const unfolded = await unfolding(page, chart, [flowchart])
  return RE_FLOWCHART.test(source) ? unfolded : unfolded.map(drawing => ({ ...drawing, svg: withDots(drawing.svg) }))
}

/** The first way of laying a flowchart out in which its type is large enough, else the one in which it is largest. */
async function layOutAndDraw(page: Page, source: string, hash: string): Promise<Drawing | undefined> {
  let best: Drawing | undefined
  for (const text of [source, source.replace(RE_FLOWCHART, (_, head: string, way: string) => head + turned[way])]) {
    for (const width of widths) {
      const layout = await layOut(page, text, width)
      if (!layout)
        return undefined
      const drawing = drawFlowchart(asOurs(layout), source, hash, true)
      if (drawing.type >= smallestType)
        return drawing
      if (!best || drawing.type > best.type)
        best = drawing
    }
  }
  return best
}

/** A class is a symbol or nothing: an article's others would meet the style sheets of the page. */
export function asOurs(layout: Layout): Layout {
  const own = (classes: string[]) => classes.filter(name => name in symbols)
  const labelOf = ({ shape, label }: LaidNode): Label => {
    if (shape !== 'diamond')
      return { ...label, isWrapped: true }
    // A diamond has little room for one long line.
    const text = label.lines.join(' ')
    const lines = inLines(
      text,
      layoutType,
      weights.box,
      Math.sqrt(3 * layoutType * widthOf(text, layoutType, weights.box)),
    )
    return { lines, width: Math.max(0, ...lines.map(line => widthOf(line, layoutType, weights.box))), isWrapped: true }
  }
  return withBars({
    ...layout,
    nodes: layout.nodes.map(node => ({ ...node, classes: own(node.classes), label: labelOf(node) })),
    groups: layout.groups.map(group => ({ ...group, classes: own(group.classes) })),
  })
}
