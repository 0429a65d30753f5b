import type { Writer } from '#scenes/frames'
import type { Box, RectStyle, Shape } from '#scenes/shapes'
import { fillBox } from '#scenes/charts'
import { createPath, getColour } from '#scenes/shapes'
import { MIN_SIZE } from './text.ts'

const RADIUS = 8
/** From the middle of a line, in em. */
const BASELINE = 0.36

/** Of a line of text in the middle of a box. */
export const getBaseline = ({ y, h }: Box, size = MIN_SIZE): number => y + h / 2 + size * BASELINE

/** A box with a title bar in a component's colour. */
export function drawWindow(box: Box, titleHeight: number, program: Writer, style: RectStyle): Shape[] {
  const { x, y, w } = box
  const colour = getColour(program)
  const roundedTop = `q0-${RADIUS} ${RADIUS}-${RADIUS}h${w - 2 * RADIUS}q${RADIUS} 0 ${RADIUS} ${RADIUS}`

  return [
    fillBox(box, { r: RADIUS, stroke: colour, width: 2, ...style }),
    createPath(`M${x} ${y + titleHeight}V${y + RADIUS}${roundedTop}V${y + titleHeight}z`, { fill: colour }),
  ]
}
