/** Reads what an audience sees in a mounted SVG. Uses hit testing, so it shares no logic with the contrast fix. */
import { getContrastRatio, mixColours } from '#unfold/colors'

interface VisibleText {
  element: Element
  text: string
  box: DOMRect
}

function listVisibleTexts(svg: Element): VisibleText[] {
  const walker = document.createTreeWalker(svg, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  const texts: VisibleText[] = []
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    range.selectNodeContents(node)
    const [element, text, box] = [node.parentElement!, node.textContent!.trim(), range.getBoundingClientRect()]
    if (text && box.width > 0 && element.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      texts.push({ element, text, box })
  }
  return texts
}

export function readLabels(svg: Element): string[] {
  return listVisibleTexts(svg).map(({ text }) => text)
}

const context = document.createElement('canvas').getContext('2d', { willReadFrequently: true })!

function readChannels(colour: string): number[] {
  context.clearRect(0, 0, 1, 1)
  context.fillStyle = 'transparent'
  context.fillStyle = colour
  context.fillRect(0, 0, 1, 1)
  return [...context.getImageData(0, 0, 1, 1).data]
}

const toHex = (channels: number[]): string =>
  `#${channels
    .slice(0, 3)
    .map(value => value.toString(16).padStart(2, '0'))
    .join('')}`

function paintOver(below: string, colour: string, opacity = 1): string {
  const channels = readChannels(colour)
  return mixColours(below, toHex(channels), (channels[3]! / 255) * opacity)
}

/** Lists the labels below 3:1, the WCAG minimum for large text. The SVG must be in the viewport. */
export function findFaintLabels(svg: Element, paper: string): string[] {
  const root = svg.getRootNode() as Document | ShadowRoot
  return listVisibleTexts(svg).flatMap(({ element, text, box }) => {
    const stack = root.elementsFromPoint(box.x + box.width / 2, box.y + box.height / 2).filter(one => svg.contains(one))
    const background = stack.slice(Math.max(0, stack.indexOf(element))).reduceRight((below, layer) => {
      const { fill, fillOpacity, opacity, backgroundColor } = getComputedStyle(layer)
      if (layer instanceof SVGGeometryElement) return paintOver(below, fill, Number(fillOpacity) * Number(opacity))
      return layer instanceof SVGElement ? below : paintOver(below, backgroundColor)
    }, paper)
    const { fill, color, stroke, paintOrder } = getComputedStyle(element)
    const backdrop = paintOrder.startsWith('stroke') ? paintOver(background, stroke) : background
    const colour = paintOver(backdrop, element instanceof SVGElement ? fill : color)
    return getContrastRatio(colour, backdrop) < 3 ? [text] : []
  })
}

/** The fills and strokes of the visible shapes, as #rrggbb. */
export function readShapeColours(svg: Element): string[] {
  const shapes = [...svg.querySelectorAll('rect, path, polygon, circle, ellipse, line')]
  const colours = shapes
    .filter(shape => shape.getBoundingClientRect().width > 0)
    .flatMap(shape => [getComputedStyle(shape).fill, getComputedStyle(shape).stroke])
  return [...new Set(colours)].map(colour => toHex(readChannels(colour)))
}

const PAINTS = ['fill', 'stroke'] as const

function describePaint(shape: Element, property: (typeof PAINTS)[number]): string {
  const label = shape.closest('.node')?.textContent.replace(/\s/g, '') ?? 'group'
  return `${label} ${property} ${toHex(readChannels(getComputedStyle(shape)[property]))}`
}

/** What the source sets on each node and group of stock Mermaid's drawing. */
export function readAuthorPaints(svg: Element): string[] {
  const shapes = svg.querySelectorAll<SVGElement>(':is(.node, .cluster) > :is(rect, path, polygon, circle)')
  return [...shapes].flatMap(shape => {
    // Without a fill, an outline may be adjusted for contrast.
    const properties = readChannels(shape.style.fill)[3] ? PAINTS.filter(name => shape.style[name]) : []
    return properties.map(name => describePaint(shape, name))
  })
}

/** The fill and stroke of each node and group, with its label. */
export function readPaints(svg: Element): string[] {
  const shapes = svg.querySelectorAll(':is(.node, .cluster, .group) :is(rect, path, polygon, circle, ellipse)')
  return [...shapes].flatMap(shape => PAINTS.map(name => describePaint(shape, name)))
}

/** The fills that the source sets, as #rrggbb. */
export function readAuthorFills(code: string): string[] {
  return [...code.matchAll(/(?:\bfill:|^\s*rect )(rgb\(.*?\)|#?\w+)/gm)].map(match => toHex(readChannels(match[1]!)))
}
