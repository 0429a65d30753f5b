import { getContrastRatio, mixColours } from './colours.ts'
import { cloneMarkers, queryAll } from './svg-elements.ts'

/** WCAG 2 minimum ratios. */
const MIN_TEXT_CONTRAST = 4.5
const MIN_LINE_CONTRAST = 3

interface Paint {
  hex: string
  alpha: number
}
interface Surface extends Paint {
  shape: SVGGeometryElement
  box: DOMRect
}

let context: CanvasRenderingContext2D | undefined

/** Resolves any CSS colour through a canvas. `none` and gradients are transparent. */
export function parsePaint(colour: string): Paint {
  context ??= document.createElement('canvas').getContext('2d', { willReadFrequently: true })!
  context.clearRect(0, 0, 1, 1)
  context.fillStyle = 'transparent'
  context.fillStyle = colour
  context.fillRect(0, 0, 1, 1)
  const [red, green, blue, alpha] = context.getImageData(0, 0, 1, 1).data
  return {
    hex: `#${[red, green, blue].map(part => part!.toString(16).padStart(2, '0')).join('')}`,
    alpha: alpha! / 255,
  }
}

function listSurfaces(svg: SVGSVGElement): Surface[] {
  return queryAll<SVGGeometryElement>(svg, ':is(rect, path, polygon, circle, ellipse):not(defs *, marker *)')
    .map(shape => {
      const { fill, fillOpacity, opacity } = getComputedStyle(shape)
      const { hex, alpha } = parsePaint(fill)
      return { shape, box: shape.getBoundingClientRect(), hex, alpha: alpha * Number(fillOpacity) * Number(opacity) }
    })
    .filter(({ alpha, box }) => alpha > 0 && box.width > 0)
}

/** Composites everything that is painted below an element at a point of the screen. */
function getBackground(element: Element, point: DOMPoint, surfaces: Surface[], paper: string): string {
  const layers: Paint[] = surfaces.filter(
    ({ shape, box }) =>
      point.x >= box.left &&
      point.x <= box.right &&
      point.y >= box.top &&
      point.y <= box.bottom &&
      shape.compareDocumentPosition(element) & Node.DOCUMENT_POSITION_FOLLOWING &&
      shape.isPointInFill(point.matrixTransform(shape.getScreenCTM()!.inverse())),
  )
  const shapeCount = layers.length
  for (let box: Element | null = element; box && !(box instanceof SVGElement); box = box.parentElement)
    layers.splice(shapeCount, 0, parsePaint(getComputedStyle(box).backgroundColor))
  return layers.reduce((below, { hex, alpha }) => mixColours(below, hex, alpha), paper)
}

/** Moves a colour towards black or white until it has the contrast. A grey goes all the way. */
function adjustColour(colour: string, background: string, minimum: number): string {
  const goal = getContrastRatio('#000000', background) > getContrastRatio('#ffffff', background) ? '#000000' : '#ffffff'
  const channels = [1, 3, 5].map(i => Number.parseInt(colour.slice(i, i + 2), 16))
  if (Math.max(...channels) - Math.min(...channels) < 24) return goal
  const candidates = Array.from({ length: 20 }, (_, i) => mixColours(colour, goal, i / 20))
  return candidates.find(candidate => getContrastRatio(candidate, background) >= minimum) ?? goal
}

/** Pure black or white is the author's choice, and large text needs only 3:1. */
function isReadable(colour: string, background: string): boolean {
  const minimum = ['#000000', '#ffffff'].includes(colour) ? MIN_LINE_CONTRAST : MIN_TEXT_CONTRAST
  return getContrastRatio(colour, background) >= minimum
}

export function chooseTextColour(colour: string, background: string): string {
  return isReadable(colour, background) ? colour : adjustColour(colour, background, MIN_TEXT_CONTRAST)
}

function fixLabels(svg: SVGSVGElement, surfaces: Surface[], paper: string): void {
  const walker = document.createTreeWalker(svg, NodeFilter.SHOW_TEXT)
  const range = document.createRange()
  // Applied at the end, since every change would force a new layout.
  const fixes: [SVGElement | HTMLElement, Record<string, string>][] = []
  for (let node = walker.nextNode(); node; node = walker.nextNode()) {
    range.selectNodeContents(node)
    const { x, y, width, height } = range.getBoundingClientRect()
    if (width === 0 || node.textContent!.trim() === '') continue
    const element = node.parentElement!
    const property = element instanceof SVGElement ? 'fill' : 'color'
    const [background, ...ends] = [0.5, 0.05, 0.95].map(share =>
      getBackground(element, new DOMPoint(x + width * share, y + height / 2), surfaces, paper),
    ) as [string, ...string[]]
    const { hex, alpha } = parsePaint(getComputedStyle(element)[property])
    // Transparent text is hidden on purpose.
    if (alpha === 0) continue
    const colour = chooseTextColour(hex, background)
    if (colour !== hex) fixes.push([element, { [property]: colour }])
    // A label that crosses from one background to another gets an outline.
    if (property === 'fill' && ends.some(end => getContrastRatio(colour, end) < MIN_LINE_CONTRAST))
      fixes.push([
        element,
        { 'stroke': background, 'stroke-width': '0.25em', 'stroke-linejoin': 'round', 'paint-order': 'stroke' },
      ])
  }
  for (const [element, styles] of fixes)
    Object.entries(styles).forEach(([name, value]) => element.style.setProperty(name, value, 'important'))
}

/** The nearest lighter or darker colour that shows on all backgrounds, or else the best compromise. */
export function chooseLineColour(colour: string, backgrounds: string[]): string {
  const getScore = (candidate: string): number =>
    Math.min(MIN_LINE_CONTRAST, ...backgrounds.map(background => getContrastRatio(candidate, background)))
  const candidates = Array.from({ length: 21 }, (_, i) =>
    ['#000000', '#ffffff'].map(goal => mixColours(colour, goal, i / 20)),
  )
  return candidates.flat().reduce((best, candidate) => (getScore(candidate) > getScore(best) ? candidate : best))
}

function fixEdges(svg: SVGSVGElement, surfaces: Surface[], paper: string): void {
  const selector =
    ':is(path, line):is([data-edge], [data-et=message], [marker-end], [marker-start]), rect[stroke-dasharray]'
  for (const [i, line] of queryAll<SVGGeometryElement>(svg, selector).entries()) {
    const { hex, alpha } = parsePaint(getComputedStyle(line).stroke)
    const length = line.checkVisibility() ? line.getTotalLength() : 0
    if (alpha === 0 || !(length > 0)) continue
    const backgrounds = [0.2, 0.5, 0.8].map(share => {
      const point = DOMPoint.fromPoint(line.getPointAtLength(length * share))
      return getBackground(line, point.matrixTransform(line.getScreenCTM()!), surfaces, paper)
    })
    const colour = chooseLineColour(hex, backgrounds)
    if (colour === hex) continue
    line.style.setProperty('stroke', colour, 'important')
    for (const shape of cloneMarkers(line, `contrast-${i}`).flatMap(marker => queryAll(marker, '*'))) {
      const fill = parsePaint(getComputedStyle(shape).fill)
      shape.style.setProperty('stroke', colour, 'important')
      // Hollow markers stay hollow.
      if (fill.alpha > 0 && (getContrastRatio(fill.hex, hex) < 2 || /arrow|point|barb/i.test(shape.parentElement!.id)))
        shape.style.setProperty('fill', colour, 'important')
    }
  }
}

/**
 * Recolours the labels and edges that can't be told from their background. Fills stay as the author set them.
 * @param svg must have layout
 * @param paper the slide's background, as #rrggbb
 */
export function fixContrast(svg: SVGSVGElement, paper: string): void {
  const surfaces = listSurfaces(svg)
  fixLabels(svg, surfaces, paper)
  fixEdges(svg, surfaces, paper)
}
