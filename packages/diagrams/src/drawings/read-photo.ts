import type { Element } from '@xmldom/xmldom'
import type { DrawingProblem, FoundImage } from '#compiler'
import type { Region } from '#compiler/photos'
import type { PartStyle, ShapePart } from './types.ts'
import svgpath from 'svgpath'
import { RE_CROP } from '#compiler/photos'
import { flattenPath, getBounds } from './geometry.ts'
import { DrawingError, getLine, isInRange, quote, readHref, readLength } from './parse-svg.ts'
import { traceRoundedRect } from './read-shape.ts'

const MAX_ENLARGEMENT = 2

/** As in SVG, a missing side follows from the image's proportions. */
function readBox(element: Element, region: FoundImage): Region {
  const ratio = region.width / region.height
  const width = readLength(element, 'width', readLength(element, 'height', region.height) * ratio)
  const height = readLength(element, 'height', width / ratio)
  if (![width, height].every(side => side > 0 && isInRange(side)))
    throw new DrawingError(getLine(element), 'Give it a width and a height above 0')

  return { x: readLength(element, 'x'), y: readLength(element, 'y'), width, height }
}

function checkCrop(element: Element, crop: FoundImage, zoom: number): DrawingProblem[] {
  const line = getLine(element)
  const path = readHref(element).replace(RE_CROP, '')
  const factor = Number(zoom.toFixed(2))
  if (factor <= MAX_ENLARGEMENT || !crop.wholeUrl || crop.wholeUrl.endsWith('.svg')) return []

  const size = `${Math.round(crop.width)} × ${Math.round(crop.height)}`
  const message = `the crop of ${quote(path)} has ${size} pixels, and is blurred at ${factor} times that size. Crop a larger part, or make its box smaller`
  return [{ line, message, code: 'image-enlarged', isNotice: true }]
}

/** Reads an `<image>` as a rectangle, which it fills like `object-fit: cover`. */
export function readPhoto(
  element: Element,
  style: PartStyle,
  image: FoundImage,
  isDark?: boolean,
): { part: ShapePart; problems: DrawingProblem[] } {
  const box = readBox(element, image)

  const scale = Math.max(box.width / image.width, box.height / image.height)
  const whole = {
    x: box.x + (box.width - image.width * scale) / 2,
    y: box.y + (box.height - image.height * scale) / 2,
    width: image.width * scale,
    height: image.height * scale,
  }

  const [a, b, c, d] = style.matrix
  const pixelsPerUnit = Math.max(Math.hypot(a, b), Math.hypot(c, d))
  const side = Math.min(box.width, box.height)
  const radius = Math.min(Math.abs(readLength(element, 'rx')), side / 2)

  const path = svgpath(traceRoundedRect(box, radius)).matrix(style.matrix).abs().round(2).toString()
  const outlines = flattenPath(svgpath(path))
  const part: ShapePart = {
    type: 'shape',
    name: 'image',
    kind: 'photo',
    line: getLine(element),
    style,
    bounds: getBounds(outlines.flat()),
    isFilled: true,
    path,
    outlines,
    arrowheads: [],
    photo: {
      url: image.url,
      wholeUrl: image.wholeUrl,
      hasLightInk: image.hasLightInk,
      isDark: isDark || image.hasLightInk,
      box,
      whole,
      radius,
    },
  }
  return { part, problems: checkCrop(element, image, scale * pixelsPerUnit) }
}
