/** Mermaid puts each label of the bottom axis on one line, however little room it has. */
import type { MermaidSettings } from '#unfold/mermaid'
import { wrapPieces } from '#base/lines'

/** In SVG units. */
const LABEL_GAP = 6
const MAX_LABEL_HEIGHT = 140
/** Mermaid's default. It is added above and below the labels. */
const LABEL_PADDING = 5
/** In em. */
const LINE_HEIGHT = 1.2
const MAX_LINES = 4
/** In degrees, most readable first. */
const SLANTS = [30, 45, 60, 90]

/** Mermaid drops the labels that need more room than the plot leaves. */
const SETTINGS = { plotReservedSpacePercent: 25 }

const RE_BREAK = /(?<=[ /\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}]|\p{L}-)/u

function listLabels(svg: SVGSVGElement): SVGTextElement[] {
  return [...svg.querySelectorAll<SVGTextElement>('.bottom-axis .label text')]
}

function getMatrix(label: SVGTextElement): DOMMatrix {
  return label.transform.baseVal.consolidate()!.matrix
}

/** The distance between two labels, if the widest needs more and the author hasn't rotated them. */
function findCrowdedSpacing(labels: SVGTextElement[]): number | undefined {
  const [first, second] = labels.map(getMatrix)
  if (!first || !second || first.b !== 0) return undefined

  const spacing = Math.abs(second.e - first.e)
  const widths = labels.map(label => label.getBBox().width)
  return widths.slice(1).some((width, i) => (width + widths[i]!) / 2 + LABEL_GAP > spacing) ? spacing : undefined
}

/** Returns undefined if a word is too wide, or there are too many lines. */
function breakLines(label: SVGTextElement, maxWidth: number): string[] | undefined {
  const text = label.textContent
  const probe = label.parentNode!.appendChild(label.cloneNode() as SVGTextElement)
  function fits(line: string): boolean {
    probe.textContent = line
    return probe.getBBox().width <= maxWidth
  }

  const lines = wrapPieces(text.split(RE_BREAK), fits)
  const isFitting = lines.length <= MAX_LINES && lines.every(fits)

  probe.remove()
  return isFitting ? lines : undefined
}

function setLines(label: SVGTextElement, lines: string[]): void {
  const spans = lines.map((line, index) => {
    const span = document.createElementNS('http://www.w3.org/2000/svg', 'tspan')
    span.setAttribute('x', '0')
    span.setAttribute('y', `${index * LINE_HEIGHT}em`)
    span.textContent = line
    return span
  })
  label.replaceChildren(...spans)
}

function slantLabels(labels: SVGTextElement[], spacing: number): void {
  const lineHeight = labels[0]!.getBBox().height
  const slant = SLANTS.find(degrees => spacing * Math.sin((degrees * Math.PI) / 180) >= lineHeight) ?? 90

  for (const label of labels) {
    const { e, f } = getMatrix(label)
    label.setAttribute('transform', `translate(${e} ${f + LABEL_GAP}) rotate(${-slant})`)
    label.setAttribute('text-anchor', 'end')
    label.setAttribute('dominant-baseline', 'central')
  }
}

/** Wraps crowded labels, or else slants them. */
function separateLabels(labels: SVGTextElement[]): void {
  const spacing = findCrowdedSpacing(labels)
  if (spacing === undefined) return

  const wrapped = labels.map(label => breakLines(label, spacing - LABEL_GAP))
  if (wrapped.every(lines => lines !== undefined)) labels.forEach((label, i) => setLines(label, wrapped[i]!))
  else slantLabels(labels, spacing)
}

/** Draws a chart again if its labels need more height, which only their padding can reserve. */
export async function mountXyChart(
  mount: (xyChart: MermaidSettings) => Promise<SVGSVGElement>,
): Promise<SVGSVGElement> {
  const draft = await mount(SETTINGS)
  const row = draft.querySelector<SVGGElement>('.bottom-axis .label')
  if (!row || findCrowdedSpacing(listLabels(draft)) === undefined) return draft

  const lineHeight = row.getBBox().height
  separateLabels(listLabels(draft))
  const { height } = row.getBBox()
  if (height > MAX_LABEL_HEIGHT) return mount(SETTINGS)

  const padding = (height - lineHeight) / 2
  const svg = await mount({ ...SETTINGS, xAxis: { labelPadding: LABEL_PADDING + padding } })
  svg.querySelector('.bottom-axis .label')?.setAttribute('transform', `translate(0 ${-padding})`)
  separateLabels(listLabels(svg))
  return svg
}
