import type { Writer } from '../../../scenes/writers.ts'
import type { Piece } from './drawing.ts'
import type { Box, Shape } from './shapes.ts'
import { piece } from './drawing.ts'
import { widthOf } from './letters.ts'
import { actorOf, box, cross, edge, faint, hueOf, paper, red, round, soft, symbol, words } from './shapes.ts'

export interface SignLook {
  /** `pale`: idle, a grey symbol. `lit`: coloured words without a box; `was`: it wrote earlier in the same step. */
  state: 'pale' | 'writes' | 'was' | 'lit' | 'stopped'
  /** It stands on another thing's edge and needs a box of its own. */
  boxed?: boolean
  /** It has a name while it is idle, too. */
  named?: boolean
  /** Its last line is what it says. */
  says?: boolean
}

const lineHeight = 18.5
/** The symbol with its air, px. */
const lead = 23

/** Signs of this height are narrow, px: their symbol stands in the first line alone, and above a name of one line. */
export const narrowHeight = 64

/** The lines of a sign, each with where it begins. */
function linesIn(lines: readonly string[], isNarrow: boolean): { text: string, x: number, end: number }[] {
  return (isNarrow && lines.length === 1 ? ['', ...lines] : lines).map((text, at) => {
    const x = isNarrow && at ? 0 : lead
    return { text, x, end: x + widthOf(text) }
  })
}

/** Width that a sign needs, px. */
export function signWidth(lines: readonly string[], isNarrow = false): number {
  return Math.ceil(Math.max(...linesIn(lines, isNarrow).map(({ end }) => end))) + 17
}

/** As much larger is a name that stands alone in a sign with room for two lines. */
const alone = 1.2

/** The width that lets a name stand large, px. */
export function largeWidth(lines: readonly string[]): number {
  return lines.length > 1 ? signWidth(lines) : Math.ceil(signWidth(lines) * alone)
}

/** Who is idle: a grey symbol in the middle of its place. */
function idle(who: Writer, { x, y, w, h }: Box, boxed?: boolean): Piece {
  const side = Math.min(h, 40)
  const place = { x: round(x + (w - side) / 2), y: y + (h - side) / 2, w: side, h: side }
  const size = round(side * 0.6)
  return piece(who, place, [
    box(place.x, place.y, side, side, { r: 7, fill: paper, stroke: faint, width: 1.5 }),
    symbol(actorOf(who), round(place.x + (side - size) / 2), round(place.y + (side - size) / 2), size, soft),
  ], boxed ? undefined : paper)
}

/** One who works: symbol and name, when it is its turn. */
export function sign(
  who: Writer,
  lines: readonly string[],
  place: Box,
  { state, boxed, named, says }: SignLook,
): Piece {
  if (state === 'pale' && !named)
    return idle(who, place, boxed)
  const { x, y, w, h } = place
  const hue = hueOf(who)
  const colour = { pale: soft, writes: hueOf(who, 'on'), was: hue, lit: hue, stopped: red }[state]
  const weight = state === 'pale' ? 500 : 650
  const all = linesIn(lines, h === narrowHeight)
  const scale
    = h === 44 && all.length === 1 && state !== 'pale' ? Math.max(1, Math.min(alone, w / signWidth(lines))) : 1
  const size = Math.floor(18 * scale)
  const left = x + (w - Math.max(...all.map(({ end }) => end)) * scale) / 2
  const first = y + h / 2 + 6.5 * scale - (all.length - 1) * lineHeight / 2
  const frame: Shape[] = state === 'lit' || (state === 'pale' && !boxed)
    ? []
    : [box(x + 1.5, y, w - 3, h, {
        fill: state === 'writes' ? hue : paper,
        stroke: state === 'pale' ? edge : state === 'stopped' ? red : hue,
        width: state === 'pale' ? 1.5 : 2,
        ...(state === 'stopped' && { dash: '6 5' }),
      })]
  return piece(who, place, [
    ...frame,
    symbol(actorOf(who), round(left), round(first - 15 * scale), size, colour),
    ...all.flatMap(({ text, x }, at) =>
      text
        ? [
            words(round(left + x * scale), round(first + at * lineHeight), text, {
              fill: colour,
              weight: says && !at ? 500 : weight,
              ...(size > 18 && { size }),
            }),
          ]
        : []),
    ...(state === 'stopped' ? cross(x + w + 1, y - 2) : []),
  ], boxed || state === 'stopped' ? undefined : paper)
}
