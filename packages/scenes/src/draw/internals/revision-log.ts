import type { Translate } from '#client/translate'
import type { EtcdLogView } from '../../frames/detail-views.ts'
import type { LocalizedFrame, Piece } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import { drawApiServer } from '../cluster.ts'
import { createPiece } from '../drawing-pieces.ts'
import { drawCard } from '../object-cards.ts'
import {
  apiServerFill,
  createCross,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  ink,
  layOutServerName,
  paper,
  red,
  soft,
  splitInTwoLines,
} from '../shapes.ts'
import { measureText } from '../text-metrics.ts'
import { drawRevision, drawStatusError, noteSize, PieceCanvas } from './piece-canvas.ts'

/** The API server with a lane per watch, and etcd below it with room for messages in between. */
const apiServer = { x: 0, y: 8, w: 868, h: 140 }
const lanes = [apiServer.y + 10, apiServer.y + 82]
const ground = { x: 0, y: 228, w: 868, h: 108 }
const cell = { y: ground.y + 10, h: ground.h - 20 }

/**
 * Draws etcd's revisions from left to right. Above them, each watch shows the events it received in the matching
 * columns.
 */
export function drawRevisionLog(
  inside: Localized<EtcdLogView>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const all = frames.flatMap(({ inside }) => (inside?.program === 'tape' ? inside.changes : []))
  const numbers = all.map(({ number }) => number)
  const first = Math.min(...numbers)
  const names = new Map(all.map(({ number, name }) => [number, name]))
  const name = splitInTwoLines(translate({ key: 'scene.board.name' }))
  const laneX = Math.ceil(Math.max(...layOutServerName(name).map(({ x, text }) => x + measureText(text, 18, 650)))) + 16
  const on = frames.flatMap(({ inside }) =>
    inside?.program === 'tape' ? inside.watches.map(({ on }) => measureText(on, 18, 650)) : [],
  )
  const left = laneX + Math.ceil(Math.max(...on)) + 10
  const step = Math.min(76, (apiServer.w - 8 - left) / (Math.max(...numbers) - first + 1))
  const getX = (number: number) => Math.round(left + (number - first) * step)
  const blue = getColour('kube-apiserver')
  const green = getColour('etcd')

  // Writes start at the server's name, since a watch only receives.
  canvas.add(drawApiServer({ apiServer, name }), { w: laneX - 16 })
  canvas.add(
    createPiece('etcd', ground, [
      createRect(ground.x, ground.y, ground.w, ground.h, {
        r: 12,
        fill: getColour('etcd', 'soft'),
        stroke: green,
        width: 1.5,
      }),
      createSymbol('etcd', 12, ground.y + 45, 18, green),
      createText(34, ground.y + 60, 'etcd', { fill: green, weight: 650 }),
    ]),
    { w: left },
  )

  inside.changes.forEach(({ number, kind, name, state }) =>
    canvas.add(drawChange(number, kind, name, state, getX(number), step), {}, true),
  )
  inside.watches.forEach(({ id, on, has, got = [], broken }, at) => {
    const y = lanes[at]!
    const hue = broken ? red : blue
    const end = getX(Math.max(...has)) + step + 14
    canvas.add(
      createPiece(id, { ...apiServer, y, h: noteSize.h }, [
        createText(laneX, y + 20, translate({ key: 'scene.board.watches' }), { fill: hue }),
        createText(laneX, y + 41, on, { fill: hue, weight: 650 }),
        ...(broken
          ? [
              ...createCross(end, y + 24),
              createText(end + 17, y + 30.5, translate({ key: 'scene.board.broken' }), { fill: red, weight: 650 }),
            ]
          : []),
      ]),
      { x: laneX, w: left - laneX },
    )
    for (const number of has) {
      canvas.add(
        drawRevision(`${id}/${number}`, getX(number) + (step - noteSize.w) / 2, y, number, names.get(number) ?? '', {
          isNew: got.includes(number),
          isPale: broken ?? false,
          ground: apiServerFill,
        }),
        {},
        true,
      )
    }
  })
  if (inside.card) {
    const { id, kind, name, field, number } = inside.card
    const place = { x: Math.round(getX(number) + step / 2 - 70), y: apiServer.y + apiServer.h / 2 - 27, w: 140, h: 54 }
    canvas.add(drawCard({ id, kind, name, field, by: 'kube-apiserver' }, place, true))
  }
  if (frame.refusal) canvas.add(drawStatusError(frame.refusal, 12, 197))
  return canvas
}

function drawChange(
  number: number,
  kind: string | undefined,
  name: string,
  state: 'new' | 'erased' | undefined,
  x: number,
  w: number,
): Piece {
  const isNew = state === 'new'
  const hue = getColour('etcd', isNew ? 'on' : undefined)
  const { y, h } = cell
  const [middle, inner] = [x + w / 2, { x: x + 2, w: w - 4 }]
  if (state === 'erased') {
    return createPiece(`etcd/${number}`, { x, y, w, h }, [
      createRect(inner.x, y, inner.w, h, { r: 6, stroke: edge, width: 1.5, dash: '4 5' }),
      createText(middle, y + 50, String(number), { anchor: 'middle', fill: soft }),
    ])
  }
  return createPiece(
    `etcd/${number}`,
    { x, y, w, h },
    [
      createRect(inner.x, y, inner.w, h, {
        r: 6,
        fill: isNew ? getColour('etcd') : paper,
        stroke: getColour('etcd'),
        width: 1.5,
      }),
      createText(middle, y + 28, String(number), { anchor: 'middle', size: 23, weight: 750, fill: hue }),
      ...(kind ? [createText(middle, y + 51, kind, { anchor: 'middle', fill: isNew ? hue : soft })] : []),
      createText(middle, y + 74, name, { anchor: 'middle', weight: 650, fill: isNew ? hue : ink }),
    ],
    getColour('etcd', 'soft'),
  )
}
