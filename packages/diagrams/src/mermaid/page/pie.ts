/** Mermaid prints a percentage on every slice, however thin. */
import { overlapsText } from './check-chart.ts'

function formatShare(share: number): string {
  return share > 0 && share < 0.01 ? '<1%' : `${(share * 100).toFixed(0)}%`
}

/** A slice is convex where it is thin, so the corners of its label decide. */
function fitsSlice(label: SVGTextElement, slice: SVGPathElement): boolean {
  const { x, y, width, height } = label.getBBox()
  const matrix = slice.getCTM()!.inverse().multiply(label.getCTM()!)
  const corners = [x, x + width].flatMap(side => [0.25, 0.75].map(share => new DOMPoint(side, y + share * height)))

  return corners.every(corner => slice.isPointInFill(corner.matrixTransform(matrix)))
}

function addSharesToLegend(svg: SVGSVGElement, values: number[]): void {
  const entries = [...svg.querySelectorAll<SVGGElement>('.legend')]
  const total = values.reduce((sum, value) => sum + value, 0)
  const getWidth = (): number => Math.max(...entries.map(entry => entry.getBBox().width))
  const isLeftOfPie =
    entries[0]!.getBoundingClientRect().right < svg.querySelector('.pieOuterCircle')!.getBoundingClientRect().left

  const width = getWidth()
  entries.forEach((entry, i) => entry.querySelector('text')!.append(` · ${formatShare(values[i]! / (total || 1))}`))
  if (!isLeftOfPie) return

  const shift = `translate(${width - getWidth()} 0)`
  for (const entry of entries) entry.setAttribute('transform', `${entry.getAttribute('transform')} ${shift}`)
}

/** Removes the percentages that don't fit their slices. The legend then lists all of them. */
export function separatePieLabels(svg: SVGSVGElement, values: number[]): void {
  const slices = svg.querySelectorAll<SVGPathElement>('.pieCircle')
  const labels = [...svg.querySelectorAll<SVGTextElement>('.slice')]
  // An author's `textPosition` can put the labels around the pie.
  const isOutside = labels.every((label, i) => !fitsSlice(label, slices[i]!))
  const crowded = labels.filter((label, i) =>
    isOutside ? labels.some(other => overlapsText(label, other)) : !fitsSlice(label, slices[i]!),
  )

  // Mermaid leaves out the slices under 1%.
  if (labels.length - crowded.length < values.length) addSharesToLegend(svg, values)
  for (const label of crowded) label.remove()
}
