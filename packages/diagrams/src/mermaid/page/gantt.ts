/** Mermaid places a Gantt chart's section names and dates without measuring them. */
import type { MermaidSettings } from '#unfold/mermaid'

/** In px. */
const TEXT_GAP = 10
const DATE_LINE_HEIGHT = 17
const MAX_NAME_WIDTH = 220

/** Up to this many tasks fit a slide with higher bars. */
const MAX_ROOMY_TASKS = 4
const ROOMY_ROWS = { barHeight: 44, barGap: 10, fontSize: 18 }
/** In a chart that fills its slide, these make up for a second line of dates. */
const TIGHT_ROWS = { barHeight: 27, barGap: 5 }

function getRight(element: SVGGraphicsElement): number {
  const { x, width } = element.getBBox()
  return x + width
}

/** Breaks each long section name near its middle. A section has room for at least two lines. */
function wrapSectionNames(svg: SVGSVGElement): void {
  for (const line of svg.querySelectorAll<SVGTSpanElement>('.sectionTitle > tspan:only-child')) {
    const name = line.textContent
    const getDistance = (index: number): number => Math.abs(index - name.length / 2)
    const spaces = name.split('').flatMap((character, index) => (character === ' ' ? index : []))
    const [middle] = spaces.sort((a, b) => getDistance(a) - getDistance(b))
    if (!middle || line.getBBox().width <= MAX_NAME_WIDTH) continue

    const second = line.cloneNode() as SVGTSpanElement
    line.textContent = name.slice(0, middle + 1)
    second.textContent = name.slice(middle + 1)
    line.parentElement!.setAttribute('dy', '-0.75em')
    second.setAttribute('dy', '1.1em')
    line.after(second)
  }
}

function measureSectionNames(svg: SVGSVGElement): number {
  return Math.max(0, ...Array.from(svg.querySelectorAll<SVGTextElement>('.sectionTitle'), getRight))
}

/** Measures a first drawing. With these settings, the bars and a milestone on the first day clear the section names. */
export function fitGanttSettings(svg: SVGSVGElement): MermaidSettings {
  wrapSectionNames(svg)
  const firstDate = svg.querySelector<SVGTextElement>('.tick text')?.getBBox().width ?? 0
  const needed = Math.max(measureSectionNames(svg), firstDate / 2) + 3 * TEXT_GAP
  const leftPadding = Math.ceil(Math.min(needed, svg.viewBox.baseVal.width / 2))

  // A vertical marker grows with the bars, into its own name.
  const isRoomy = svg.querySelectorAll('rect.task').length <= MAX_ROOMY_TASKS && !svg.querySelector('.vert')
  return { ...(isRoomy ? ROOMY_ROWS : TIGHT_ROWS), leftPadding }
}

/** A label that Mermaid put among the section names moves to the right of its bar, or else onto it. */
function moveTaskLabels(svg: SVGSVGElement): void {
  const left = measureSectionNames(svg) + TEXT_GAP

  for (const label of svg.querySelectorAll<SVGTextElement>('.taskTextOutsideLeft:not(.vertText)')) {
    const { x, width } = label.getBBox()
    const bar = svg.getElementById(label.id.slice(0, -'-text'.length)) as SVGRectElement | null
    if (!bar || x >= left) continue

    const starts = [getRight(bar), bar.getBBox().x].map(side => side + TEXT_GAP / 2)
    const start = starts.find(candidate => candidate + width <= svg.viewBox.baseVal.width) ?? left
    label.setAttribute('x', String(start + width))
  }
}

/** Crowded dates alternate between two lines. If that isn't enough, only every nth tick stays. */
function spreadDates(axis: Element, lineCount: number): void {
  const dates = [...axis.querySelectorAll<SVGTextElement>('.tick text')]
  const centres = dates.map(date => date.closest('g')!.transform.baseVal.getItem(0).matrix.e)
  const width = Math.max(...dates.map(date => date.getBBox().width)) + TEXT_GAP
  const fitsEvery = (count: number): boolean => centres.slice(count).every((x, i) => x - centres[i]! >= width)

  let step = 1
  while (!fitsEvery(step)) step++

  for (const [index, date] of dates.entries()) {
    if (index % step === 0) continue
    if (step > lineCount) {
      date.parentElement!.remove()
    } else {
      date.setAttribute('transform', `translate(0 ${DATE_LINE_HEIGHT})`)
      date.previousElementSibling!.setAttribute('y1', String(DATE_LINE_HEIGHT))
    }
  }
}

export function separateGanttLabels(svg: SVGSVGElement): void {
  wrapSectionNames(svg)
  moveTaskLabels(svg)

  // The name of a vertical marker, or the title, takes the place of a second line.
  const [bottomAxis, topAxis] = svg.querySelectorAll('.grid')
  if (bottomAxis) spreadDates(bottomAxis, svg.querySelector('.vertText') ? 1 : 2)
  if (topAxis) spreadDates(topAxis, 1)
}
