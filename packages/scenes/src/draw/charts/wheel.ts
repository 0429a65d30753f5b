import type { Point } from '#base/geometry'
import type { Shape } from '../shapes.ts'
import { createPath, getColour, ink, paper, red, round } from '../shapes.ts'
import { createLabel, fillBox, getSquare } from './chart-builder.ts'

export interface WheelOptions {
  /** The slices start at the top and go clockwise. By default, the first faces left and they go anticlockwise. */
  isClockwise?: boolean
  /** The index of the only slice that is highlighted. */
  picked?: number
  /** The index of a slice whose pod is dead. */
  failed?: number
}

const SLICE_FILL = 'var(--wheel)'
/** In px. */
const HUB_RADIUS = 9
const SMALL_RADIUS = 20

/** The middle of a slice, in degrees clockwise from the right. */
export function getSliceAngle(index: number, count: number, isClockwise = false): number {
  return isClockwise ? (360 * (index + 0.5)) / count - 90 : 180 - (360 * index) / count
}

export function getWheelPoint([x, y]: Point, radius: number, degrees: number): Point {
  const angle = (degrees * Math.PI) / 180
  return [round(x + radius * Math.cos(angle)), round(y + radius * Math.sin(angle))]
}

function getSliceFill(index: number, { picked = index, failed }: WheelOptions): string {
  if (index === failed) return red
  return index === picked ? SLICE_FILL : getColour('kube-proxy', 'soft')
}

/** A Service's kernel rules, as a wheel with an equal slice for each of at least two pods. */
export function drawWheel(
  centre: Point,
  radius: number,
  labels: readonly string[],
  options: WheelOptions = {},
): Shape[] {
  const colour = getColour('kube-proxy')
  const style = { anchor: 'middle', size: Math.round(0.42 * radius), weight: 750, fill: colour } as const
  const half = 180 / labels.length
  const locate = (degrees: number) => getWheelPoint(centre, radius, degrees).join(' ')

  return labels.flatMap((label, index) => {
    const angle = getSliceAngle(index, labels.length, options.isClockwise)
    const slice = `M${centre.join(' ')}L${locate(angle - half)}A${radius} ${radius} 0 0 1 ${locate(angle + half)}z`
    const [x, y] = getWheelPoint(centre, 0.62 * radius, angle)

    return [
      createPath(slice, { fill: getSliceFill(index, options), stroke: colour, width: radius > SMALL_RADIUS ? 3 : 2 }),
      ...(label
        ? [createLabel(x, y + 0.36 * style.size, label, index === options.failed ? { ...style, fill: paper } : style)]
        : []),
    ]
  })
}

/** A node's wheel for three pods, without their names. */
export function drawSmallWheel(centre: Point, failed?: number): Shape[] {
  return drawWheel(centre, SMALL_RADIUS, ['', '', ''], { isClockwise: true, failed })
}

export function drawHub(centre: Point): Shape {
  return fillBox(getSquare(centre, HUB_RADIUS), { r: HUB_RADIUS, fill: ink })
}

export function drawNeedle({ wheel, radius }: { wheel: Point; radius: number }, angle: number): Shape[] {
  const corners = [-90, 0, 90].map(side => getWheelPoint(wheel, side ? HUB_RADIUS - 1 : 0.9 * radius, angle + side))
  const outline = `M${corners.map(corner => corner.join(' ')).join('L')}z`

  return [createPath(outline, { fill: ink, stroke: paper, width: 1.5 }), drawHub(wheel)]
}
