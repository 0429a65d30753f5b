import { measureText } from '../src/draw/text-metrics.ts'

/** The horizontal extent and baseline of each text, in px. */
export function listTextBounds(marks: string) {
  return [...marks.matchAll(/<text ([^>]*)>([^<]*)</g)].map(([, attributes = '', escaped = '']) => {
    const getAttribute = (name: string) => new RegExp(`(?:^| )${name}="([^"]*)"`).exec(attributes)?.[1]
    const text = escaped.replaceAll('&lt;', '<').replaceAll('&quot;', '"').replaceAll('&amp;', '&')
    const width = measureText(text, Number(getAttribute('font-size') ?? 18), Number(getAttribute('font-weight') ?? 500))
    const left = Number(getAttribute('x')) - width * ({ middle: 0.5, end: 1 }[getAttribute('text-anchor') ?? ''] ?? 0)
    return { text, left, right: left + width, base: Number(getAttribute('y')) }
  })
}

/** The straight segments of the lines in px, excluding crosses. */
export function listSegments(marks: string) {
  return [...marks.matchAll(/<path [^>]*d="(M[^a-z"]*)"[^>]*stroke=/g)].flatMap(([, pathData = '']) => {
    const points = [...pathData.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) => [Number(x), Number(y)] as const)
    return points.slice(1).map(([x, y], at) => {
      const [px, py] = points[at]!
      return { left: Math.min(x, px), right: Math.max(x, px), top: Math.min(y, py), bottom: Math.max(y, py) }
    })
  })
}
