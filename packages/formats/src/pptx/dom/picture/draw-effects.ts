/** Turns a drawing's shaded, glowing, blurred and clipped shapes into images, each on a transparent background. */
import type { Box } from '../../types.ts'
import type { Effect, PaintContext, PaintedPart, Photo } from './types.ts'
import { getArea, inflateBox, intersectBoxes, SLIDE_BOX } from '../../boxes.ts'
import { createCanvas, findPaintedBox } from './canvas.ts'
import { getSlideMatrix, transformBox } from './read-svg-shape.ts'
import { UnsupportedPaintError } from './types.ts'

/** In the drawing's units: how far a halo or a blur may reach beyond its shape. */
const MAX_REACH = 100
/** The area of all of a drawing's images, in slides. Each slide takes 9 MB. */
const MAX_AREA = 40
/** An SVG image doesn't get the page's style sheets. */
const COPIED_STYLES = [
  'visibility',
  'opacity',
  'fill',
  'fill-opacity',
  'fill-rule',
  'stroke',
  'stroke-opacity',
  'stroke-width',
  'stroke-dasharray',
  'stroke-linecap',
  'stroke-linejoin',
  'stop-color',
  'stop-opacity',
]
const RE_DEFINITION_ID = /(?<=#)dr-id-[^"')&]+/g

export function readEffect(element: SVGGElement, context: PaintContext): Effect[] {
  const matrix = getSlideMatrix(element, context)
  const box = intersectBoxes(transformBox(inflateBox(element.getBBox(), MAX_REACH), matrix), context.clip)
  return box ? [{ type: 'effect', element, matrix, box, opacity: context.opacity, click: context.click }] : []
}

/** An SVG image can't load a file. */
function toDataUrl(image: SVGImageElement): string {
  const { width, height } = image.getBBox()
  const zoom = Math.min(
    Math.hypot(image.getCTM()!.a, image.getCTM()!.b),
    (2 * SLIDE_BOX.width) / Math.max(width, height),
  )
  const { box, pen } = createCanvas({ x: 0, y: 0, width: width * zoom, height: height * zoom })

  pen.imageSmoothingQuality = 'high'
  pen.drawImage(image, 0, 0, box.width, box.height)
  return pen.canvas.toDataURL()
}

function copyWithStyles(element: Element): Element {
  const copy = element.cloneNode() as SVGElement
  const style = getComputedStyle(element)
  for (const name of COPIED_STYLES) copy.style.setProperty(name, style.getPropertyValue(name))
  if (element instanceof SVGImageElement) copy.setAttribute('href', toDataUrl(element))

  copy.append(...Array.from(element.children, copyWithStyles))
  return copy
}

function renderSvg({ element, matrix }: Effect, { x, y, width, height }: Box, canvas: HTMLCanvasElement): string {
  const ids = new Set(element.innerHTML.match(RE_DEFINITION_ID))
  const definitions = Array.from(ids, id => element.ownerSVGElement!.getElementById(id)!)
  const serialize = (elements: Iterable<Element>): string =>
    Array.from(elements, child => new XMLSerializer().serializeToString(copyWithStyles(child))).join('')

  return (
    `<svg xmlns="http://www.w3.org/2000/svg" width="${canvas.width}" height="${canvas.height}" ` +
    `viewBox="${x} ${y} ${width} ${height}"><defs>${serialize(definitions)}</defs>` +
    `<g transform="${matrix}">${serialize(element.children)}</g></svg>`
  )
}

/** Returns undefined if nothing of it is visible. */
async function drawEffect(effect: Effect): Promise<Photo | undefined> {
  const { box, pen } = createCanvas(effect.box)
  const image = new Image()
  image.src = `data:image/svg+xml,${encodeURIComponent(renderSvg(effect, box, pen.canvas))}`
  await image.decode()
  pen.globalAlpha = effect.opacity
  pen.drawImage(image, box.x, box.y, box.width, box.height)

  const painted = findPaintedBox(pen, box)
  if (!painted) return undefined

  const { canvas } = createCanvas(painted).pen
  canvas.getContext('2d')!.drawImage(pen.canvas, box.x, box.y, box.width, box.height)
  const isShape = effect.element.querySelector('image') === null
  return { type: 'photo', box: painted, canvas, isShape, click: effect.click }
}

/** @throws {UnsupportedPaintError} if they are too large together, or the browser refuses to draw one */
export async function drawEffects(parts: (PaintedPart | Effect)[]): Promise<PaintedPart[]> {
  const drawn: PaintedPart[] = []
  let area = 0

  for (const part of parts) {
    if (part.type !== 'effect') {
      drawn.push(part)
      continue
    }

    const photo = await drawEffect(part).catch((cause: unknown) => {
      throw new UnsupportedPaintError("an effect whose pixels can't be read", { cause })
    })
    if (!photo) continue

    drawn.push(photo)
    area += getArea(photo.box) / getArea(SLIDE_BOX)
    if (area > MAX_AREA) throw new UnsupportedPaintError(`effects that would fill more than ${MAX_AREA} slides`)
  }
  return drawn
}
