import type { Translate } from '../../../../locales/translate.ts'
import type { Tape } from '../../../../scenes/inside.ts'
import type { Frame, Piece } from '../drawing.ts'
import type { Said } from '../said.ts'
import { card } from '../cards.ts'
import { boardOf } from '../cluster.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import {
  boardFill,
  box,
  cross,
  edge,
  hueOf,
  ink,
  nameLines,
  paper,
  red,
  soft,
  symbol,
  twoLines,
  words,
} from '../shapes.ts'
import { note, noteSize, refusal, Scenery } from './parts.ts'

/**
 * The API server's board, a lane on it for each of its watches;
 * below it, with room for what is sent, etcd's own ground.
 */
const board = { x: 0, y: 8, w: 868, h: 140 }
const lanes = [board.y + 10, board.y + 82]
const ground = { x: 0, y: 228, w: 868, h: 108 }
const cell = { y: ground.y + 10, h: ground.h - 20 }

/**
 * etcd as one tape that nothing moves;
 * above it the API server's watches, each with what it has received in the column of its number.
 */
export function tape(inside: Said<Tape>, frame: Frame, frames: readonly Frame[], translate: Translate): Scenery {
  const scenery = new Scenery()
  const all = frames.flatMap(({ inside }) => inside?.program === 'tape' ? inside.changes : [])
  const numbers = all.map(({ number }) => number)
  const first = Math.min(...numbers)
  const names = new Map(all.map(({ number, name }) => [number, name]))
  const name = twoLines(translate({ key: 'scene.board.name' }))
  const laneX = Math.ceil(Math.max(...nameLines(name).map(({ x, text }) => x + widthOf(text, 18, 650)))) + 16
  const on = frames.flatMap(({ inside }) =>
    inside?.program === 'tape' ? inside.watches.map(({ on }) => widthOf(on, 18, 650)) : [])
  const left = laneX + Math.ceil(Math.max(...on)) + 10
  const step = Math.min(76, (board.w - 8 - left) / (Math.max(...numbers) - first + 1))
  const xOf = (number: number) => Math.round(left + (number - first) * step)
  const blue = hueOf('kube-apiserver')
  const green = hueOf('etcd')

  // The server writes from its own name, not from a watch, which only receives.
  scenery.put(boardOf({ board, name }), { w: laneX - 16 })
  scenery.put(piece('etcd', ground, [
    box(ground.x, ground.y, ground.w, ground.h, { r: 12, fill: hueOf('etcd', 'soft'), stroke: green, width: 1.5 }),
    symbol('etcd', 12, ground.y + 45, 18, green),
    words(34, ground.y + 60, 'etcd', { fill: green, weight: 650 }),
  ]), { w: left })

  inside.changes.forEach(({ number, kind, name, state }) =>
    scenery.put(change(number, kind, name, state, xOf(number), step), {}, true))
  inside.watches.forEach(({ id, on, has, got = [], broken }, at) => {
    const y = lanes[at]!
    const hue = broken ? red : blue
    const end = xOf(Math.max(...has)) + step + 14
    scenery.put(piece(id, { ...board, y, h: noteSize.h }, [
      words(laneX, y + 20, translate({ key: 'scene.board.watches' }), { fill: hue }),
      words(laneX, y + 41, on, { fill: hue, weight: 650 }),
      ...(broken
        ? [
            ...cross(end, y + 24),
            words(end + 17, y + 30.5, translate({ key: 'scene.board.broken' }), { fill: red, weight: 650 }),
          ]
        : []),
    ]), { x: laneX, w: left - laneX })
    for (const number of has) {
      scenery.put(
        note(`${id}/${number}`, xOf(number) + (step - noteSize.w) / 2, y, number, names.get(number) ?? '', {
          isNew: got.includes(number),
          isPale: broken ?? false,
          ground: boardFill,
        }),
        {},
        true,
      )
    }
  })
  if (inside.card) {
    const { id, kind, name, field, number } = inside.card
    const place = { x: Math.round(xOf(number) + step / 2 - 70), y: board.y + board.h / 2 - 27, w: 140, h: 54 }
    scenery.put(card({ id, kind, name, field, by: 'kube-apiserver' }, place, true))
  }
  if (frame.refusal)
    scenery.put(refusal(frame.refusal, 12, 197))
  return scenery
}

function change(
  number: number,
  kind: string | undefined,
  name: string,
  state: 'new' | 'erased' | undefined,
  x: number,
  w: number,
): Piece {
  const isNew = state === 'new'
  const hue = hueOf('etcd', isNew ? 'on' : undefined)
  const { y, h } = cell
  const [middle, inner] = [x + w / 2, { x: x + 2, w: w - 4 }]
  if (state === 'erased') {
    return piece(`etcd/${number}`, { x, y, w, h }, [
      box(inner.x, y, inner.w, h, { r: 6, stroke: edge, width: 1.5, dash: '4 5' }),
      words(middle, y + 50, String(number), { anchor: 'middle', fill: soft }),
    ])
  }
  return piece(`etcd/${number}`, { x, y, w, h }, [
    box(inner.x, y, inner.w, h, { r: 6, fill: isNew ? hueOf('etcd') : paper, stroke: hueOf('etcd'), width: 1.5 }),
    words(middle, y + 28, String(number), { anchor: 'middle', size: 23, weight: 750, fill: hue }),
    ...(kind ? [words(middle, y + 51, kind, { anchor: 'middle', fill: isNew ? hue : soft })] : []),
    words(middle, y + 74, name, { anchor: 'middle', weight: 650, fill: isNew ? hue : ink }),
  ], hueOf('etcd', 'soft'))
}
