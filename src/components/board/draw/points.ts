import type { Translate } from '../../../locales/translate.ts'
import type { Points } from '../../../scenes/inside.ts'
import type { Frame, Piece } from './drawing.ts'
import type { Plan } from './plan.ts'
import type { Said } from './said.ts'
import type { Box } from './shapes.ts'
import { piece } from './drawing.ts'
import { freeAt } from './memory.ts'
import { memoryWidth } from './plan.ts'
import { box, hueOf, ink, paper, soft, symbol, twoLines, words } from './shapes.ts'

const rowHeight = 41

/** The scheduler's points, as on a sheet of paper: the row at hand is lit, the best sum is large. */
export function points({ nodes, rows }: Said<Points>, translate: Translate, place: Box): Piece {
  const { x, y, w, h } = place
  const hue = hueOf('kube-scheduler')
  const columns = nodes.map((_, at) => x + w - 18 - (nodes.length - 1 - at) * 84)
  return piece('points', place, [
    box(x, y, w, h, { r: 10, fill: paper, stroke: hue, width: 2.5 }),
    symbol('kube-scheduler', x + 18, y + 17, 18, hue),
    words(x + 43, y + 32, translate({ key: 'scene.board.points' }), { fill: hue, weight: 650 }),
    ...nodes.map((node, at) => words(columns[at]!, y + 32, node, { anchor: 'end', weight: 650 })),
    ...rows.flatMap(({ rule, points, now, sum }, at) => {
      const base = y + 72 + at * rowHeight + (sum ? 12 : 0)
      const fill = now ? hueOf('kube-scheduler', 'on') : ink
      const best = Math.max(...points)
      return [
        ...(now ? [box(x + 8, base - (sum ? 29 : 26), w - 16, sum ? 41 : 38, { r: 6, fill: hue })] : []),
        words(x + 18, base, rule, { fill, weight: now ? 650 : 500 }),
        ...points.map((count, nth) =>
          words(columns[nth]!, base + (sum ? 2 : 0), String(count), {
            anchor: 'end',
            fill,
            weight: 700,
            size: sum && count === best ? 28 : 20,
          })),
      ]
    }),
  ])
}

/** Right of the nodes that are compared: who else fits, and which shares were free before the pod and after it. */
export function besideCompared(
  { nodes = [], points: { others } = { nodes: [], rows: [] } }: Frame,
  { nodes: places, unit = 0 }: Plan,
  translate: Translate,
): Piece[] {
  const last = nodes.at(-1)!
  const [a, b] = [places.get(nodes[0]!.id)!, places.get(last.id)!]
  const middle = b.x + b.w / 2 + b.x - a.x
  const name = b.y + b.h + 23
  const x = b.x + b.w + memoryWidth + 16
  const label = freeAt(last, b, unit)
  return [
    ...(others
      ? [
          piece(
            'others',
            { x: middle - 60, y: name - 16, w: 120, h: 46 },
            twoLines(others).map((line, at) => words(middle, name + at * 24, line, { anchor: 'middle', weight: 650 })),
            paper,
          ),
        ]
      : []),
    ...(last.capacity?.shows === 'change'
      ? [piece('shares', { x, y: label - 37, w: 70, h: 44 }, [
          words(x, label - 21, translate({ key: 'scene.board.before' }), { fill: soft }),
          words(x, label, translate({ key: 'scene.board.after' }), { weight: 650, fill: hueOf('kube-scheduler') }),
        ], paper)]
      : []),
  ]
}
