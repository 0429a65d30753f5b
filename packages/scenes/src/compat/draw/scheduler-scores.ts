import type { Translate } from '#client/translate'
import type { LocalizedFrame, Piece } from '../../draw/drawing-pieces.ts'
import type { SceneLayout } from '../../draw/layout.ts'
import type { Localized } from '../../draw/localize.ts'
import type { Box } from '../../draw/shapes.ts'
import type { ScoreTable } from '../legacy-views.ts'
import { createPiece } from '../../draw/drawing-pieces.ts'
import { memoryWidth } from '../../draw/layout.ts'
import {
  createRect,
  createSymbol,
  createText,
  getColour,
  ink,
  paper,
  soft,
  splitInTwoLines,
} from '../../draw/shapes.ts'
import { getFreeLabelY } from './node-memory.ts'

const rowHeight = 41

/** Draws the scheduler's scores, with the current row highlighted and the best total enlarged. */
export function drawScoreTable({ nodes, rows }: Localized<ScoreTable>, translate: Translate, place: Box): Piece {
  const { x, y, w, h } = place
  const hue = getColour('kube-scheduler')
  const columns = nodes.map((_, at) => x + w - 18 - (nodes.length - 1 - at) * 84)
  return createPiece('points', place, [
    createRect(x, y, w, h, { r: 10, fill: paper, stroke: hue, width: 2.5 }),
    createSymbol('kube-scheduler', x + 18, y + 17, 18, hue),
    createText(x + 43, y + 32, translate({ key: 'scene.board.points' }), { fill: hue, weight: 650 }),
    ...nodes.map((node, at) => createText(columns[at]!, y + 32, node, { anchor: 'end', weight: 650 })),
    ...rows.flatMap(({ rule, points, now, sum }, at) => {
      const base = y + 72 + at * rowHeight + (sum ? 12 : 0)
      const fill = now ? getColour('kube-scheduler', 'on') : ink
      const best = Math.max(...points)
      return [
        ...(now ? [createRect(x + 8, base - (sum ? 29 : 26), w - 16, sum ? 41 : 38, { r: 6, fill: hue })] : []),
        createText(x + 18, base, rule, { fill, weight: now ? 650 : 500 }),
        ...points.map((count, nth) =>
          createText(columns[nth]!, base + (sum ? 2 : 0), String(count), {
            anchor: 'end',
            fill,
            weight: 700,
            size: sum && count === best ? 28 : 20,
          }),
        ),
      ]
    }),
  ])
}

/** Draws labels right of the compared nodes: the other feasible nodes, and "before" and "after" for the free shares. */
export function drawScoreLegend(
  { nodes = [], points: { others } = { nodes: [], rows: [] } }: LocalizedFrame,
  { nodes: places, unit = 0 }: SceneLayout,
  translate: Translate,
): Piece[] {
  const last = nodes.at(-1)!
  const [a, b] = [places.get(nodes[0]!.id)!, places.get(last.id)!]
  const middle = b.x + b.w / 2 + b.x - a.x
  const name = b.y + b.h + 23
  const x = b.x + b.w + memoryWidth + 16
  const label = getFreeLabelY(last, b, unit)
  return [
    ...(others
      ? [
          createPiece(
            'others',
            { x: middle - 60, y: name - 16, w: 120, h: 46 },
            splitInTwoLines(others).map((line, at) =>
              createText(middle, name + at * 24, line, { anchor: 'middle', weight: 650 }),
            ),
            paper,
          ),
        ]
      : []),
    ...(last.capacity?.shows === 'change'
      ? [
          createPiece(
            'shares',
            { x, y: label - 37, w: 70, h: 44 },
            [
              createText(x, label - 21, translate({ key: 'scene.board.before' }), { fill: soft }),
              createText(x, label, translate({ key: 'scene.board.after' }), {
                weight: 650,
                fill: getColour('kube-scheduler'),
              }),
            ],
            paper,
          ),
        ]
      : []),
  ]
}
