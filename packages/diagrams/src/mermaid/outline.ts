import type { Position } from '#base/geometry'
import type { Shape } from './layout-types.ts'
import { corners, getCornerRadii } from './shapes.ts'

const SEGMENTS_PER_CORNER = 12

/** A node's outline as a polygon, with curves flattened. */
function getOutline(node: Shape): Position[] {
  const { shape, x, y, width, height } = node
  if (shape in corners) {
    return corners[shape as keyof typeof corners].map(([across = 0, down = 0]) => ({
      x: x + (across - 0.5) * width,
      y: y + (down - 0.5) * height,
    }))
  }
  const [radiusX, radiusY] = getCornerRadii(node)
  const [rx, ry] = [Math.min(radiusX, width / 2), Math.min(radiusY, height / 2)]
  return [0, 1, 2, 3].flatMap(quadrant => {
    const centreX = x + (quadrant % 3 === 0 ? 1 : -1) * (width / 2 - rx)
    const centreY = y + (quadrant < 2 ? 1 : -1) * (height / 2 - ry)
    return Array.from({ length: SEGMENTS_PER_CORNER + 1 }, (_, step) => {
      const angle = ((quadrant + step / SEGMENTS_PER_CORNER) * Math.PI) / 2
      return { x: centreX + rx * Math.cos(angle), y: centreY + ry * Math.sin(angle) }
    })
  })
}

/** Finds where a line that runs from `from` through `through` enters a node. Undefined if it misses. */
export function findOutlinePoint(node: Shape, from: Position, through: Position): Position | undefined {
  const [dx, dy] = [through.x - from.x, through.y - from.y]
  const outline = getOutline(node)
  const distances = outline.flatMap((start, index) => {
    const end = outline[(index + 1) % outline.length]!
    const [sideX, sideY] = [end.x - start.x, end.y - start.y]
    const [offsetX, offsetY] = [start.x - from.x, start.y - from.y]
    const determinant = dx * sideY - dy * sideX
    const alongSide = (offsetX * dy - offsetY * dx) / determinant
    // The tolerance keeps a line through a vertex from slipping between its two sides.
    return Math.abs(alongSide - 0.5) <= 0.5 + 1e-6 ? [(offsetX * sideY - offsetY * sideX) / determinant] : []
  })
  if (distances.length === 0) return undefined
  const distance = Math.min(...distances)
  return { x: from.x + dx * distance, y: from.y + dy * distance }
}
