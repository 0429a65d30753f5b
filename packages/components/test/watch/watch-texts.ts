import type { StepDrawing } from '#scenes/shapes'
import { measureLabel } from '#scenes/charts'

export interface DrawnText {
  text: string
  size: number
  left: number
  right: number
  top: number
  bottom: number
}

const RE_TEXT = /<text ([^>]*)>([^<]*)</g
const ANCHOR_OFFSETS: Record<string, number> = { middle: 0.5, end: 1 }
/** In em, from the baseline. */
const ASCENT = 0.73
const DESCENT = 0.2

/** The texts of a part or line, with their bounds in px. */
export function listTexts({ marks }: { marks: string }): DrawnText[] {
  return Array.from(marks.matchAll(RE_TEXT), ([, attributes = '', escaped = '']) => {
    const getAttribute = (name: string) => new RegExp(`(?:^| )${name}="([^"]*)"`).exec(attributes)?.[1]
    const text = escaped.replaceAll('&lt;', '<').replaceAll('&quot;', '"').replaceAll('&amp;', '&')
    const size = Number(getAttribute('font-size') ?? 18)
    const weight = Number(getAttribute('font-weight') ?? 500)

    const width = measureLabel(text, { size, weight, mono: getAttribute('font-family') !== undefined })
    const left = Number(getAttribute('x')) - width * (ANCHOR_OFFSETS[getAttribute('text-anchor') ?? ''] ?? 0)
    const baseline = Number(getAttribute('y'))
    return { text, size, left, right: left + width, top: baseline - ASCENT * size, bottom: baseline + DESCENT * size }
  })
}

function isOverlapping(a: DrawnText, b: DrawnText): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom
}

/** Lists the texts that are too small, outside the canvas or on top of each other. */
export function findTextProblems({ parts, lines }: StepDrawing, [width, height]: readonly number[]): string[] {
  // The chart repeats a stream's name in the message that fills the stream.
  const unique = new Map([...parts, ...lines].flatMap(listTexts).map(text => [JSON.stringify(text), text]))
  const texts = [...unique.values()]

  return texts.flatMap((text, index) => {
    const isOutside = text.left < 0 || text.top < -1 || text.right > width! || text.bottom > height!
    const covered = texts.slice(index + 1).filter(other => isOverlapping(text, other))

    return [
      ...(text.size < 18 ? [`${text.text} is too small`] : []),
      ...(isOutside ? [`${text.text} is outside`] : []),
      ...covered.map(other => `${text.text} overlaps ${other.text}`),
    ]
  })
}
