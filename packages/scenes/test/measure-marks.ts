import type { Point } from '#base/geometry'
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

/** Applies a path's `transform="rotate(degrees x y)"`, with which slanted arrows are drawn. */
function applyRotation([x, y]: Point, tag: string): Point {
  const rotation = / transform="rotate\(([^)]*)\)"/.exec(tag)?.[1]
  if (!rotation) return [x, y]

  const [degrees = 0, centreX = 0, centreY = 0] = rotation.split(' ').map(Number)
  const cos = Math.cos((degrees * Math.PI) / 180)
  const sin = Math.sin((degrees * Math.PI) / 180)

  return [centreX + (x - centreX) * cos - (y - centreY) * sin, centreY + (x - centreX) * sin + (y - centreY) * cos]
}

/** The straight segments of the lines in px, excluding crosses. */
export function listSegments(marks: string) {
  return [...marks.matchAll(/<path [^>]*d="(M[^a-z"]*)"[^>]*stroke=[^>]*/g)].flatMap(([tag, pathData = '']) => {
    const points = [...pathData.matchAll(/(-?[\d.]+) (-?[\d.]+)/g)].map(([, x, y]) =>
      applyRotation([Number(x), Number(y)], tag),
    )
    return points.slice(1).map(([x, y], at) => {
      const [px, py] = points[at]!
      return { left: Math.min(x, px), right: Math.max(x, px), top: Math.min(y, py), bottom: Math.max(y, py) }
    })
  })
}
