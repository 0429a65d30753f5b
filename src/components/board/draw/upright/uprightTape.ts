import type { Translate } from '../../../../locales/translate.ts'
import type { Change, Tape } from '../../../../scenes/inside.ts'
import type { Frame, Piece } from '../drawing.ts'
import type { Said } from '../said.ts'
import { card, cardHeight } from '../cards.ts'
import { piece } from '../drawing.ts'
import { note, noteSize, Scenery } from '../inside/parts.ts'
import { widthOf } from '../letters.ts'
import { boardFill, box, cross, edge, hueOf, ink, paper, red, soft, symbol, words } from '../shapes.ts'
import { idsOf, inTurns } from '../turns.ts'
import { refusalBelow, width } from './uprightParts.ts'

const [head, row] = [76, 51]
const etcd = { x: 0, w: 130 }
const board = { x: 222, w: width - 222 }

/** Each change is a row: what is sent to several goes to each along its own. */
export function alongRows(frame: Frame): Frame {
  return frame.messages
    ? {
        ...frame,
        messages: inTurns(frame.messages).flatMap((message) => {
          const [from, to] = [idsOf(message.from), idsOf(message.to)]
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
 * etcd's tape from top to bottom;
 * beside it the API server's watches, each with what it has received in the row of its number.
 */
export function tape(inside: Said<Tape>, frame: Frame, frames: readonly Frame[], translate: Translate): Scenery {
  const scenery = new Scenery()
  const all = frames.flatMap(({ inside }) => inside?.program === 'tape' ? inside.changes : [])
  const numbers = all.map(({ number }) => number)
  const first = Math.min(...numbers)
  const names = new Map(all.map(({ number, name }) => [number, name]))
  const yOf = (number: number) => head + (number - first) * row
  const bottom = yOf(Math.max(...numbers)) + row + 4
  const [blue, green] = [hueOf('kube-apiserver'), hueOf('etcd')]

  // It writes from its edge, into the row of each change.
  scenery.put(piece('api', { x: board.x, y: 0, w: board.w, h: bottom }, [
    box(board.x, 0.75, board.w - 1, bottom, { r: 12, fill: boardFill, stroke: blue, width: 1.5 }),
    symbol('kube-apiserver', board.x + 12, 9, 18, blue),
    words(board.x + 36, 24, translate({ key: 'scene.board.name' }), { fill: blue, weight: 650 }),
  ]), { y: head, h: bottom - head })
  scenery.put(piece('etcd', { ...etcd, y: 0, h: bottom }, [
    box(0.75, 0.75, etcd.w, bottom, { r: 12, fill: hueOf('etcd', 'soft'), stroke: green, width: 1.5 }),
    symbol('etcd', 12, 9, 18, green),
    words(36, 24, 'etcd', { fill: green, weight: 650 }),
  ]), { w: etcd.w - 16, h: head })
  inside.changes.forEach(each => scenery.put(change(each, yOf(each.number)), {}, true))
  // The one that is told most stands next to etcd, so that the way to the other is free.
  const watches = inside.watches.toReversed()
  const needed = watches.map(({ on }) => Math.max(92, widthOf(on)))
  const air = (board.w - needed.reduce((sum, w) => sum + w, 0)) / watches.length
  watches.forEach(({ id, on, has, got = [], broken }, at) => {
    const x = board.x + needed.slice(0, at).reduce((sum, w) => sum + w + air, 0)
    const column = needed[at]! + air
    const middle = x + column / 2
    const hue = broken ? red : blue
    const end = yOf(Math.max(...has)) + row
    scenery.put(piece(id, { x, y: 34, w: column, h: 38 }, [
      words(middle, 60, on, { anchor: 'middle', fill: hue, weight: 650 }),
      ...(broken
        ? [
            ...cross(middle, end + 12),
            words(middle, end + 42, translate({ key: 'scene.board.broken' }), {
              anchor: 'middle',
              fill: red,
              weight: 650,
            }),
          ]
        : []),
    ]))
    scenery.ends.set(id, { x: middle - widthOf(on) / 2 - 4, y: 34, w: widthOf(on) + 8, h: 38 })
    for (const number of has) {
      scenery.put(
        note(`${id}/${number}`, middle - noteSize.w / 2, yOf(number), number, names.get(number) ?? '', {
          isNew: got.includes(number),
          isPale: broken ?? false,
          ground: boardFill,
        }),
        {},
        true,
      )
    }
    // It asks from where it broke off, in the next row.
    if (broken) {
      const last = `${id}/${Math.max(...has)}`
      scenery.ends.set(last, { x: x + 2, y: end, w: column - 4, h: row })
    }
  })
  if (inside.card) {
    const { id, kind, name, field, number } = inside.card
    scenery.put(
      card(
        { id, kind, name, field, by: 'kube-apiserver' },
        { x: board.x + 12, y: yOf(number) - 3, w: 140, h: cardHeight.flat },
        true,
      ),
    )
  }
  if (frame.refusal)
    scenery.put(refusalBelow(frame.refusal, bottom + 6))
  return scenery
}

function change({ number, kind, name, state }: Said<Change>, y: number): Piece {
  const place = { x: etcd.x + 6, y, w: etcd.w - 12, h: row - 4 }
  const isNew = state === 'new'
  const hue = hueOf('etcd', isNew ? 'on' : undefined)
  if (state === 'erased') {
    return piece(`etcd/${number}`, place, [
      box(place.x, y, place.w, place.h, { r: 6, stroke: edge, width: 1.5, dash: '4 5' }),
      words(place.x + 10, y + 30, String(number), { fill: soft }),
    ])
  }
  const left = place.x + 15 + widthOf(String(number), 20, 750)
  return piece(`etcd/${number}`, place, [
    box(place.x, y, place.w, place.h, { r: 6, fill: isNew ? hueOf('etcd') : paper, stroke: hueOf('etcd'), width: 1.5 }),
    words(place.x + 10, y + 31, String(number), { size: 20, weight: 750, fill: hue }),
    ...(kind ? [words(left, y + 20, kind, { fill: isNew ? hue : soft })] : []),
    words(left, y + (kind ? 40 : 30), name, { weight: 650, fill: isNew ? hue : ink }),
  ], hueOf('etcd', 'soft'))
}
