import type { Translate } from '#client/translate'
import type { EtcdChange, EtcdLogView } from '../../frames/detail-views.ts'
import type { LocalizedFrame, Piece } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import { createPiece } from '../drawing-pieces.ts'
import { drawRevision, noteSize, PieceCanvas } from '../internals/piece-canvas.ts'
import { assignTurns, toIdList } from '../message-order.ts'
import { cardHeight, drawCard } from '../object-cards.ts'
import {
  apiServerFill,
  createCross,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  ink,
  paper,
  red,
  soft,
} from '../shapes.ts'
import { measureText } from '../text-metrics.ts'
import { drawWrappedStatusError, logWidth } from './drawing-helpers.ts'

const [head, row] = [76, 51]
const etcd = { x: 0, w: 130 }
const apiServer = { x: 254, w: logWidth - 254 }

/** Each change has a row, so a message with several receivers becomes one message per row. */
export function splitMessagesByRow(frame: LocalizedFrame): LocalizedFrame {
  return frame.messages
    ? {
        ...frame,
        messages: assignTurns(frame.messages).flatMap(message => {
          const [from, to] = [toIdList(message.from), toIdList(message.to)]
          return to.length < 2
            ? [message]
            : to.map((one, at) => ({
                ...message,
                id: `${message.id}/${at}`,
                from: from[at] ?? from[0]!,
                to: one,
                ...(at && { word: '' }),
              }))
        }),
      }
    : frame
}

/**
 * Draws etcd's revisions from top to bottom. Beside them, each watch shows the events it received in the matching rows.
 */
export function drawPortraitRevisionLog(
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
  const getY = (number: number) => head + (number - first) * row
  const bottom = getY(Math.max(...numbers)) + row + 4
  const [blue, green] = [getColour('kube-apiserver'), getColour('etcd')]

  // Writes start at the server's border, in the change's row.
  canvas.add(
    createPiece('api', { x: apiServer.x, y: 0, w: apiServer.w, h: bottom }, [
      createRect(apiServer.x, 0.75, apiServer.w - 1, bottom, { r: 12, fill: apiServerFill, stroke: blue, width: 1.5 }),
      createSymbol('kube-apiserver', apiServer.x + 12, 9, 18, blue),
      createText(apiServer.x + 36, 24, translate({ key: 'scene.board.name' }), { fill: blue, weight: 650 }),
    ]),
    { y: head, h: bottom - head },
  )
  canvas.add(
    createPiece('etcd', { ...etcd, y: 0, h: bottom }, [
      createRect(0.75, 0.75, etcd.w, bottom, { r: 12, fill: getColour('etcd', 'soft'), stroke: green, width: 1.5 }),
      createSymbol('etcd', 12, 9, 18, green),
      createText(36, 24, 'etcd', { fill: green, weight: 650 }),
    ]),
    { w: etcd.w - 16, h: head },
  )
  inside.changes.forEach(each => canvas.add(drawChange(each, getY(each.number)), {}, true))
  // The busiest watch goes next to etcd, which keeps the path to the other clear.
  const watches = inside.watches.toReversed()
  const needed = watches.map(({ on }) => Math.max(76, measureText(on) + 14))
  const spacing = (apiServer.w - needed.reduce((sum, w) => sum + w, 0)) / watches.length
  watches.forEach(({ id, on, has, got = [], broken }, at) => {
    const x = apiServer.x + needed.slice(0, at).reduce((sum, w) => sum + w + spacing, 0)
    const column = needed[at]! + spacing
    const middle = x + column / 2
    const hue = broken ? red : blue
    const end = getY(Math.max(...has)) + row
    canvas.add(
      createPiece(id, { x, y: 34, w: column, h: 38 }, [
        createText(middle, 60, on, { anchor: 'middle', fill: hue, weight: 650 }),
        ...(broken
          ? [
              ...createCross(middle, end + 12),
              createText(x + 10, end + 42, translate({ key: 'scene.board.broken' }), {
                fill: red,
                weight: 650,
              }),
            ]
          : []),
      ]),
    )
    canvas.ends.set(id, { x: middle - measureText(on) / 2 - 4, y: 34, w: measureText(on) + 8, h: 38 })
    for (const number of has) {
      canvas.add(
        drawRevision(`${id}/${number}`, middle - noteSize.w / 2, getY(number), number, names.get(number) ?? '', {
          isNew: got.includes(number),
          isPale: broken ?? false,
          ground: apiServerFill,
        }),
        {},
        true,
      )
    }
    // A broken watch resumes from the next row.
    if (broken) {
      const last = `${id}/${Math.max(...has)}`
      canvas.ends.set(last, { x: x + 2, y: end, w: column - 4, h: row })
    }
  })
  if (inside.card) {
    const { id, kind, name, field, number } = inside.card
    canvas.add(
      drawCard(
        { id, kind, name, field, by: 'kube-apiserver' },
        { x: apiServer.x + 12, y: getY(number) - 3, w: 140, h: cardHeight.flat },
        true,
      ),
    )
  }
  if (frame.refusal) canvas.add(drawWrappedStatusError(frame.refusal, bottom + 6))
  return canvas
}

function drawChange({ number, kind, name, state }: Localized<EtcdChange>, y: number): Piece {
  const place = { x: etcd.x + 6, y, w: etcd.w - 12, h: row - 4 }
  const isNew = state === 'new'
  const hue = getColour('etcd', isNew ? 'on' : undefined)
  if (state === 'erased') {
    return createPiece(`etcd/${number}`, place, [
      createRect(place.x, y, place.w, place.h, { r: 6, stroke: edge, width: 1.5, dash: '4 5' }),
      createText(place.x + 10, y + 30, String(number), { fill: soft }),
    ])
  }
  const left = place.x + 15 + measureText(String(number), 20, 750)
  return createPiece(
    `etcd/${number}`,
    place,
    [
      createRect(place.x, y, place.w, place.h, {
        r: 6,
        fill: isNew ? getColour('etcd') : paper,
        stroke: getColour('etcd'),
        width: 1.5,
      }),
      createText(place.x + 10, y + 31, String(number), { size: 20, weight: 750, fill: hue }),
      ...(kind ? [createText(left, y + 20, kind, { fill: isNew ? hue : soft })] : []),
      createText(left, y + (kind ? 40 : 30), name, { weight: 650, fill: isNew ? hue : ink }),
    ],
    getColour('etcd', 'soft'),
  )
}
