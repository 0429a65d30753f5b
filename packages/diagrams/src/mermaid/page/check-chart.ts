import type { MermaidSettings } from '#unfold/mermaid'

/** Mermaid places the labels of these types without looking at their neighbours. */
const CHART_TYPES = ['xychart', 'pie', 'quadrantChart', 'radar']
/** In em, on each side. Labels that only touch can still be read. */
const TOLERANCE = 0.2
/** Mermaid then repeats the colours. */
const MAX_SLICES = 12

function getInkBox(text: SVGTextElement): DOMRect {
  const { x, y, width, height } = text.getBBox()
  const inset = TOLERANCE * Number.parseFloat(getComputedStyle(text).fontSize)
  return new DOMRect(x + inset, y + inset, width - 2 * inset, height - 2 * inset)
}

/** Compares in the coordinates of the first text, so that parallel slanted labels don't count. */
export function overlapsText(text: SVGTextElement, other: SVGTextElement): boolean {
  const matrix = text.getCTM()!.inverse().multiply(other.getCTM()!)
  const { p1, p2, p3, p4 } = DOMQuad.fromRect(getInkBox(other))
  const a = getInkBox(text)
  const b = new DOMQuad(...[p1, p2, p3, p4].map(corner => corner.matrixTransform(matrix))).getBounds()

  return text !== other && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

/** Finds a text that matches the selector, and another one that it overlaps. */
function findOverlap(svg: SVGSVGElement, selector = 'text'): string | undefined {
  const texts = [...svg.querySelectorAll('text')].filter(text => text.textContent.trim() !== '')

  for (const text of texts.filter(text => text.matches(selector))) {
    const other = texts.find(other => overlapsText(text, other) && overlapsText(other, text))
    if (other) return [text, other].map(label => JSON.stringify(label.textContent.trim())).join(' and ')
  }
  return undefined
}

/** Mermaid leaves out all labels of an axis if one is too long. */
function lacksAxisLabels(svg: SVGSVGElement, { xyChart }: MermaidSettings): boolean {
  const hiddenCount = [xyChart?.xAxis, xyChart?.yAxis].filter(axis => axis?.showLabel === false).length
  return svg.querySelectorAll('[class$=-axis] > .label').length + hiddenCount < 2
}

function checkC4Labels(svg: SVGSVGElement): string | undefined {
  const names = findOverlap(svg, 'g:has(> [marker-end], > [marker-start]) > text')
  return names && `an arrow's label covers other text: ${names}. Move it with UpdateRelStyle, or split the diagram`
}

/** Returns a warning if a chart can't be read. `config` is the author's. */
export function checkChart(svg: SVGSVGElement, type: string, config: MermaidSettings = {}): string | undefined {
  if (type === 'c4') return checkC4Labels(svg)
  if (!CHART_TYPES.includes(type)) return undefined
  if (type === 'pie' && svg.querySelectorAll('.legend').length > MAX_SLICES)
    return `this pie has over ${MAX_SLICES} slices, so its colours repeat. Merge the smallest slices`
  if (type === 'xychart' && lacksAxisLabels(svg, config))
    return 'the labels of an axis are too long, and are left out. Shorten them'
  if (svg.querySelector('[class^=bar-plot-]:not(.bar-plot-0) text'))
    return 'Mermaid labels every bar with the values of the first series. Remove showDataLabel, or use one series'

  const names = findOverlap(svg)
  return names && `the labels ${names} overlap. Use fewer or shorter labels`
}
