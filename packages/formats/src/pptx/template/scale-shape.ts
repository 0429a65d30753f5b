import type { Box, Shape, TextParagraph } from '../types.ts'
import type { LayoutPlaceholder } from './types.ts'
import { uniteBoxes } from '../boxes.ts'

/** Scales from the slide's corner, and then moves. */
interface Transform {
  scale: number
  dx: number
  dy: number
  /** Text gets smaller by this factor, so that a wide font stays in its boxes. */
  letterWidth: number
}

function scaleBox({ x, y, width, height }: Box, { scale, dx, dy }: Transform): Box {
  return { x: x * scale + dx, y: y * scale + dy, width: width * scale, height: height * scale }
}

/** Returns a copy whose named lengths are scaled. */
function scaleLengths<T extends object | undefined>(value: T, scale: number, names = Object.keys(value ?? {})): T {
  const lengths = Object.entries(value ?? {}).filter(
    ([name, length]) => names.includes(name) && typeof length === 'number',
  )
  return value && { ...value, ...Object.fromEntries(lengths.map(([name, length]) => [name, Number(length) * scale])) }
}

function scaleParagraphs(paragraphs: TextParagraph[], { scale, letterWidth }: Transform): TextParagraph[] {
  return paragraphs.map(paragraph => {
    const factor = paragraph.runs.every(({ isCode }) => isCode) ? 1 : letterWidth
    return {
      ...scaleLengths(scaleLengths(paragraph, scale, ['spaceBefore', 'indent']), factor, ['lineHeight']),
      runs: paragraph.runs.map(run => scaleLengths(run, scale / factor, ['size', 'letterSpacing'])),
    }
  })
}

function scaleShape(shape: Shape, transform: Transform): Shape {
  const { scale } = transform
  const box = scaleBox(shape.box, transform)
  const scaleText = <T extends { paragraphs: TextParagraph[]; padding?: object }>(text: T): T => ({
    ...text,
    paragraphs: scaleParagraphs(text.paragraphs, transform),
    padding: scaleLengths(text.padding, scale),
  })

  switch (shape.type) {
    case 'text':
      return { ...scaleLengths(scaleText(shape), scale, ['radius']), box }
    case 'group':
      return { ...shape, box, children: shape.children.map(child => scaleShape(child, transform)) }
    case 'table': {
      const rows = shape.rows.map(({ height, cells }) => ({ height: height * scale, cells: cells.map(scaleText) }))
      return { ...shape, box, rows, columnWidths: shape.columnWidths.map(width => width * scale) }
    }
    case 'vector': {
      const { geometry, stroke, label } = shape
      return {
        ...shape,
        box,
        geometry: scaleLengths(geometry, scale, ['radius']),
        stroke: stroke && { ...stroke, width: stroke.width * scale, dashes: stroke.dashes?.map(dash => dash * scale) },
        label: label && scaleText(label),
      }
    }
    default:
      return { ...shape, box }
  }
}

interface FitOptions {
  maxScale: number
  /** Otherwise the shapes start at the area's top left corner. */
  isCentered: boolean
  /** What has to fit. Defaults to all of the shapes. */
  bounds?: Box
}

/** Scales shapes uniformly into a placeholder's area. */
export function fitIntoArea(shapes: Shape[], placeholder: LayoutPlaceholder, options: FitOptions): Shape[] {
  const { box: area, letterWidth = 1 } = placeholder
  const { maxScale, isCentered, bounds = uniteBoxes(shapes.map(({ box }) => box)) } = options
  const scale = Math.min(area.width / bounds.width, area.height / bounds.height, maxScale)
  const place = (start: number, room: number) => (isCentered ? room / 2 : 0) - start * scale

  const dx = area.x + place(bounds.x, area.width - bounds.width * scale)
  const dy = area.y + place(bounds.y, area.height - bounds.height * scale)
  return shapes.map(shape => scaleShape(shape, { scale, dx, dy, letterWidth }))
}
