import type { Writer } from '../frames/program-by-writer.ts'
import type { Piece } from './drawing-pieces.ts'
import type { Box, Shape } from './shapes.ts'
import { createPiece } from './drawing-pieces.ts'
import {
  createCross,
  createRect,
  createSymbol,
  createText,
  edge,
  getActorId,
  getColour,
  paper,
  red,
  round,
  soft,
  splitInTwoLines,
} from './shapes.ts'
import { measureText } from './text-metrics.ts'

export interface BadgeStyle {
  /** `pale`: idle, in grey. `lit`: coloured text without a box. `was`: wrote earlier in this step. */
  state: 'pale' | 'writes' | 'was' | 'lit' | 'stopped'
  /** It doesn't sit on the plain background, but on a border or a tinted area. */
  boxed?: boolean
  /** A label without a frame while idle. */
  named?: boolean
}

const lineHeight = 18.5
/** Width of the symbol and its gap, in px. */
const lead = 23

/**
 * Badges of this height are narrow: only the first line is indented for the symbol, and a one-line name goes below it.
 */
export const narrowHeight = 64

function layOutLines(
  lines: readonly string[],
  isNarrow: boolean,
  indent = lead,
): { text: string; x: number; end: number }[] {
  return (isNarrow && indent && lines.length === 1 ? ['', ...lines] : lines).map((text, at) => {
    const x = isNarrow && at ? 0 : indent
    return { text, x, end: x + measureText(text) }
  })
}

/** In px. */
export function getBadgeWidth(lines: readonly string[], isNarrow = false): number {
  return Math.ceil(Math.max(...layOutLines(lines, isNarrow).map(({ end }) => end))) + 17
}

/** Enlarges names from 18 to 20 px where there is room. */
const LARGE_SCALE = 20 / 18

/** Width that allows large text, in px. */
export const getLargeBadgeWidth = (lines: readonly string[]) => Math.ceil(getBadgeWidth(lines) * LARGE_SCALE)

/** The widths at which a badge fits, in px: with large text, with normal text, and without its symbol. */
export function listBadgeWidths(lines: readonly string[]): [large: number, normal: number, bare: number] {
  const normal = getBadgeWidth(lines)
  return [getLargeBadgeWidth(lines), normal, normal - lead]
}

/** Breaks a name of several words, or a long one, into two lines. */
export function wrapBadgeName(name: string): string[] {
  return name.includes(' ') ? splitAtSpace(name) : name.length > 18 ? splitInTwoLines(name) : [name]
}

/** Breaks before the last word, so that “taint-eviction” and “contrôleur de” stay together. */
function splitAtSpace(name: string): string[] {
  const at = name.lastIndexOf(' ')
  return [name.slice(0, at), name.slice(at + 1)]
}

/** Draws a component's name and, if there is room, its symbol. */
export function drawBadge(
  writer: Writer,
  lines: readonly string[],
  place: Box,
  { state, boxed, named }: BadgeStyle,
): Piece {
  const { x, y, w, h } = place
  const hue = getColour(writer)
  const colour = { pale: soft, writes: getColour(writer, 'on'), was: hue, lit: hue, stopped: red }[state]
  const isNarrow = h === narrowHeight
  const hasSymbol = w >= getBadgeWidth(lines, isNarrow) - 8
  const all = layOutLines(lines, isNarrow, hasSymbol ? lead : 0)
  const isLarge = !isNarrow && h >= (all.length > 1 ? 50 : 44) && w >= getLargeBadgeWidth(lines)
  const scale = isLarge ? LARGE_SCALE : 1
  const size = Math.round(18 * scale)
  const left = x + (w - Math.max(...all.map(({ end }) => end)) * scale) / 2
  const first = y + h / 2 + (6.5 - ((all.length - 1) * lineHeight) / 2) * scale
  const frame: Shape[] =
    state === 'lit' || (state === 'pale' && named && !boxed)
      ? []
      : [
          createRect(x + 1.5, y, w - 3, h, {
            fill: state === 'writes' ? hue : paper,
            stroke: state === 'pale' ? edge : state === 'stopped' ? red : hue,
            width: state === 'pale' ? 1.5 : 2,
            ...(state === 'stopped' && { dash: '6 5' }),
          }),
        ]
  const symbolY = isNarrow ? first - 15 : y + (h - size) / 2
  return createPiece(
    writer,
    place,
    [
      ...frame,
      ...(hasSymbol ? [createSymbol(getActorId(writer), round(left), round(symbolY), size, colour)] : []),
      ...all.flatMap(({ text, x }, at) =>
        text
          ? [
              createText(round(left + x * scale), round(first + at * lineHeight * scale), text, {
                fill: colour,
                weight: state === 'pale' ? 500 : 650,
                ...(isLarge && { size }),
              }),
            ]
          : [],
      ),
      ...(state === 'stopped' ? createCross(x + w + 1, y - 2) : []),
    ],
    boxed || state === 'stopped' ? undefined : paper,
  )
}

/** Draws kube-controller-manager as a tinted area behind its controllers' badges. */
export function drawControllerManager(place: Box): Piece {
  const { x, y, w, h } = place
  const name = 'kube-controller-manager'
  return createPiece('controller-group', place, [
    createRect(x, y, w, h, { r: 10, fill: getColour(name, 'soft') }),
    createText(x + 10, y + 19, name, { fill: getColour(name), weight: 650 }),
  ])
}
