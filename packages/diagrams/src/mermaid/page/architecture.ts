const SVG_NAMESPACE = 'http://www.w3.org/2000/svg'
/** In px. */
const LABEL_MARGIN = 2

function createRectPath({ left, top, right, bottom }: DOMRect, margin: number): string {
  return `M${left - margin} ${top - margin}H${right + margin}V${bottom + margin}H${left - margin}Z`
}

/** A line from the bottom of a service would strike out its name, so lines get gaps there. */
export function clipLinesAtLabels(svg: SVGSVGElement): void {
  const toDrawing = svg.getScreenCTM()!.inverse()
  const labels = Array.from(svg.querySelectorAll('.architecture-service text'), text => {
    const { p1, p3 } = DOMQuad.fromRect(text.getBoundingClientRect())
    const [start, end] = [p1, p3].map(corner => corner.matrixTransform(toDrawing)) as [DOMPoint, DOMPoint]
    return createRectPath(new DOMRect(start.x, start.y, end.x - start.x, end.y - start.y), LABEL_MARGIN)
  })

  const clip = document.createElementNS(SVG_NAMESPACE, 'clipPath')
  const area = createRectPath(DOMRect.fromRect(svg.getBBox()), LABEL_MARGIN)
  clip.id = `${svg.id}-lines`
  clip.innerHTML = `<path clip-rule="evenodd" d="${area}${labels.join('')}"/>`
  svg.append(clip)
  for (const line of svg.querySelectorAll('path.edge')) line.setAttribute('clip-path', `url(#${clip.id})`)
}
