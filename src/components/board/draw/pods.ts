import type { Pod } from '../../../scenes/board-parts.ts'
import type { Piece } from './drawing.ts'
import type { Said } from './said.ts'
import type { Box, Shape } from './shapes.ts'
import { piece } from './drawing.ts'
import { fitting, widthOf } from './letters.ts'
import { box, cross, edge, hexagon, hueOf, paper, path, raised, red, round, soft, words } from './shapes.ts'

/** From a pod's middle to a corner, px. */
export const podRadius = 36

interface Look { fill: string, stroke: string, text: string, dash?: string }

/** One look for each state, of hexagons and blocks alike. Dashed means "not there yet", and nothing else. */
export const looks: Record<Pod['state'] | 'settled', Look> = {
  'starting': { fill: paper, stroke: hueOf('kubelet'), text: hueOf('kubelet'), dash: '6 5' },
  'running': { fill: hueOf('kubelet'), stroke: hueOf('kubelet'), text: hueOf('kubelet', 'on') },
  'unready': { fill: hueOf('kubelet', 'soft'), stroke: hueOf('kubelet'), text: hueOf('kubelet') },
  'settled': { fill: hueOf('kubelet', 'soft'), stroke: hueOf('kubelet'), text: hueOf('kubelet') },
  'leaving': { fill: raised, stroke: edge, text: soft },
  'dead': { fill: hueOf('failure', 'soft'), stroke: red, text: red },
  'tried': {
    fill: hueOf('kube-scheduler', 'soft'),
    stroke: hueOf('kube-scheduler'),
    text: hueOf('kube-scheduler'),
    dash: '6 5',
  },
  'over': {
    fill: hueOf('kube-scheduler', 'soft'),
    stroke: hueOf('kube-scheduler'),
    text: hueOf('kube-scheduler'),
    dash: '6 5',
  },
  'kept-out': {
    fill: hueOf('kube-scheduler', 'soft'),
    stroke: hueOf('kube-scheduler'),
    text: hueOf('kube-scheduler'),
    dash: '6 5',
  },
  'promised': { fill: hueOf('kube-scheduler', 'soft'), stroke: hueOf('kube-scheduler'), text: hueOf('kube-scheduler') },
}

/** A pod as a process, in the middle of a box. `isMissed`: a line ends there with a cross, which is enough for both. */
export function pod({ id, name, state, reason }: Said<Pod>, x: number, y: number, isMissed = false): Piece {
  const look = looks[state]
  const r = podRadius
  const isLetter = name.length === 1
  const isShort = widthOf(reason ?? '') < 2 * r + 12
  return piece(id, { x: x - r, y: y - r, w: 2 * r, h: 2 * r + (reason ? 24 : 0) }, [
    path(hexagon(x, y, r), { fill: look.fill, stroke: look.stroke, width: 2.5, ...(look.dash && { dash: look.dash }) }),
    words(x, round(y + (isLetter ? 10.5 : 6.3)), fitting(name, 2 * r - 12), {
      anchor: 'middle',
      weight: 650,
      ...(isLetter && { size: 30 }),
      fill: look.text,
      ...(state === 'leaving' && name.length > 1 && { struck: true }),
    }),
    ...(state === 'dead' && !isMissed ? cross(round(x + r * 0.72), round(y - r * 0.66), 10) : []),
    // A long word begins below its pod, where the next one has room for it.
    ...(reason
      ? [
          words(isShort ? x : x - r + 5, y + r + 21, reason, {
            ...(isShort && { anchor: 'middle' }),
            weight: 650,
            fill: state === 'dead' ? red : look.text,
          }),
        ]
      : []),
  ])
}

/**
 * A pod as a block of its size, for nodes as high as their CPU. `settled`:
 * it has been running for a while, and is drawn paler than what changes.
 */
export function block({ id, state, ...pod }: Said<Pod>, place: Box, settled: boolean): Piece {
  const { x, y, w, h } = place
  const name = fitting(pod.name, w - 25)
  const look = looks[settled && state === 'running' ? 'settled' : state]
  const middle = y + h / 2
  const left = x + w / 2 - (widthOf(name) + 23) / 2
  const shapes: Shape[] = [
    box(x + 1, y + 1, w - 2, h - 2, {
      r: 3,
      fill: look.fill,
      stroke: look.stroke,
      width: 2,
      ...(look.dash && { dash: look.dash }),
    }),
    path(hexagon(round(left + 8), middle, 8.5), { stroke: look.text, width: 2, ...(settled && { fill: look.text }) }),
    words(round(left + 23), round(middle + 6.3), name, {
      weight: 650,
      fill: look.text,
      ...(state === 'leaving' && name.length > 1 && { struck: true }),
    }),
    ...(state === 'dead' ? cross(x + w - 3, y + 3, 9) : []),
  ]
  return piece(id, place, shapes)
}
