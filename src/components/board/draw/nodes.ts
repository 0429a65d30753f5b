import type { Node } from '../../../scenes/board-parts.ts'
import type { Piece } from './drawing.ts'
import type { Said } from './said.ts'
import type { Box, Shape } from './shapes.ts'
import { piece } from './drawing.ts'
import { widthOf } from './letters.ts'
import {
  around,
  box,
  cross,
  edge,
  faint,
  hexagon,
  hueOf,
  ink,
  paper,
  path,
  red,
  round,
  soft,
  symbol,
  twoLines,
  words,
} from './shapes.ts'

/** Height of the kernel's rules at a node's floor, px. */
export const kernelHeights = { wide: 38, narrow: 58 } as const

export interface VesselLook {
  /** Its kubelet does something in this step. */
  acts: boolean
  /** px of one CPU, where the vessel's height is its CPU. */
  unit?: number
  /** Its name begins at its left wall; else it stands in the middle. */
  nameLeft?: boolean
  /** Its kubelet is drawn in it, and has no sign at its name. */
  isOpen?: boolean
}

/** Room that a node takes below its floor: its name, and a note under it. */
export const nameHeight = 30

/** A node's name below its floor, with its sign before it. */
function nameOf({ id, name = id }: Said<Node>, { x, y, w, h }: Box, isLeft = false, lead = 25) {
  const width = widthOf(name) + lead
  return { name, width, left: round(isLeft ? x + 2 : x + w / 2 - width / 2), base: y + h + 23 }
}

/** A machine: an open vessel, three dark walls, its name below. A taint is its lid. */
export function vessel(node: Said<Node>, place: Box, { acts, unit, nameLeft, isOpen = false }: VesselLook): Piece {
  const { x, y, w, h } = place
  const floor = y + h
  const isStopped = node.state === 'stopped'
  const isOut = node.state === 'out'
  const hue = isStopped ? red : acts ? hueOf('kubelet') : isOut ? edge : ink
  const { name, width, left, base } = nameOf(node, place, nameLeft, isOpen ? 2 : undefined)
  const nameHue = acts ? hueOf('kubelet', 'on') : isOut ? soft : hue
  const marks: Shape[] = []
  for (let at = unit ?? h; at < h - 1; at += unit ?? h)
    marks.push(path(`M${x} ${floor - at}h${w}`, { stroke: faint, width: 1.5 }))
  const { used: { cpu: used = 0 } = {}, usedAs } = node.capacity ?? {}
  const keepsOut = node.pods?.some(({ state }) => state === 'kept-out')
  return piece(node.id, { x: x - 4, y, w: w + 8, h: h + nameHeight }, [
    marks,
    ...(used && unit ? [box(x, floor - used * unit, w, used * unit, { r: 0, fill: faint })] : []),
    ...(used && unit && usedAs && used * unit > 22
      ? [words(x + w / 2, round(floor - (used * unit) / 2 + 6.3), usedAs, { anchor: 'middle', fill: ink })]
      : []),
    path(`M${x - 2} ${y}V${floor + 2}H${x + w + 2}V${y}`, {
      stroke: hue,
      width: 4,
      cap: 'butt',
      ...(isStopped && { dash: '9 6' }),
    }),
    ...(node.taint ? [box(x - 9, y - 10, w + 18, 10, { r: 3, fill: keepsOut ? red : isOut ? edge : ink })] : []),
    ...(acts ? [box(left - 8, base - 18, width + 16, 25, { r: 6, fill: hueOf('kubelet') })] : []),
    ...(isStopped
      ? cross(left + 8, base - 6)
      : isOpen
        ? []
        : [symbol('kubelet', left, base - 14, 17, acts ? nameHue : soft)]),
    words(isOpen ? left : left + 23, base, name, { weight: isOut ? 500 : 650, fill: nameHue }),
  ])
}

/**
 * What the scheduler found of the nodes: a cross beside a name, a word below.
 * One piece of its own, as the nodes stay what they are.
 */
export function verdicts(nodes: readonly Said<Node>[], places: ReadonlyMap<string, Box>): Piece[] {
  const judged = nodes.filter(({ refuses, note }) => refuses || note)
  if (!judged.length)
    return []
  return [piece('verdicts', around(judged.map(({ id }) => places.get(id)!)), judged.flatMap((node) => {
    const place = places.get(node.id)!
    const { left, width, base } = nameOf(node, place)
    const { text = '', state = 'none' } = node.note ?? {}
    return [
      ...(node.refuses ? cross(round(left + width + 16), base - 6) : []),
      ...(text
        ? [
            words(place.x + place.w / 2, base + 24, text, {
              anchor: 'middle',
              weight: state === 'none' ? 500 : 700,
              fill: { good: ink, bad: red, none: soft }[state],
            }),
          ]
        : []),
    ]
  }))]
}

/** So many signs to pods have room beside each other. */
const mostSigns = 3

/** From one sign to a pod to the next, px; on a phone they stand closer. */
const signStep = { wide: 33, narrow: 27 } as const

/** Width of so many, px. */
export const signsWidth = (count: number) => count * signStep.wide

/** Signs to pods, as small pods; the one that a visitor is sent to stands out. */
function signsTo(
  pods: readonly { id: string, name: string }[],
  x: number,
  y: number,
  step: number,
  by?: 'kube-proxy' | 'ink',
  chosen?: { id: string, isMissed: boolean },
): Shape[] {
  return pods.flatMap(({ id, name }, at) => {
    const isChosen = chosen?.id === id
    const fill = isChosen ? chosen.isMissed ? red : paper : by ? 'none' : hueOf('kube-proxy')
    const text = isChosen ? chosen.isMissed ? hueOf('failure', 'on') : ink : hueOf(by ?? 'kube-proxy', 'on')
    const middle = x + at * step
    return [
      path(hexagon(middle, y, step / 2), { fill, ...(by && { stroke: hueOf(by, 'on'), width: 1.5 }) }),
      words(middle, y + 6.5, name, { anchor: 'middle', weight: 700, fill: text }),
    ]
  })
}

/**
 * The kernel's rules, a node's floor. `by`:
 * kube-proxy writes them now, or a visitor meets them, whom they send to the chosen pod.
 */
export function kernel(
  id: string,
  name: string,
  { rule, to }: NonNullable<Said<Node>['kernel']>,
  place: Box,
  by?: 'kube-proxy' | 'ink',
  chosen?: { id: string, isMissed: boolean },
): Piece {
  const { x, y, w, h } = place
  const base = y + h / 2 + 6.5
  const ground = box(x, y, w, h, { r: 0, fill: by ? hueOf(by) : hueOf('kube-proxy', 'soft') })
  const colour = by ? hueOf(by, 'on') : undefined
  if (to && to.length <= mostSigns) {
    const isNarrow = h === kernelHeights.narrow
    return piece(id, place, [
      ground,
      words(x + (isNarrow ? 6 : 11), isNarrow ? y + 17 : base, name, { fill: colour ?? soft }),
      ...(isNarrow
        ? signsTo(to, x + 18, y + 39, signStep.narrow, by, chosen)
        : signsTo(to, round(x + 38 + widthOf(name, 18, 500)), y + h / 2, signStep.wide, by, chosen)),
    ], paper)
  }
  if (h === kernelHeights.narrow) {
    return piece(id, place, [
      ground,
      words(x + 6, y + 17, name, { fill: colour ?? soft }),
      ...(rule === '?'
        ? [words(x + 6, y + 48, rule, { weight: 700, size: 30, fill: colour ?? ink })]
        : twoLines(rule).map((line, at) =>
            words(x + 6, y + 35.5 + at * 18.5, line, { weight: 700, fill: colour ?? ink }),
          )),
    ], paper)
  }
  return piece(id, place, [
    ground,
    words(rule ? x + 11 : x + w - 9, base, name, { fill: colour ?? soft, ...(!rule && { anchor: 'end' as const }) }),
    words(round(x + 21 + widthOf(name, 18, 500)), rule === '?' ? base + 4 : base, rule, {
      weight: 700,
      ...(rule === '?' && { size: 30 }),
      fill: colour ?? ink,
    }),
  ], paper)
}
