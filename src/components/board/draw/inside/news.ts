import type { Translate } from '../../../../locales/translate.ts'
import type { News } from '../../../../scenes/inside.ts'
import type { Writer } from '../../../../scenes/writers.ts'
import type { Frame, Piece } from '../drawing.ts'
import type { Said } from '../said.ts'
import type { Box } from '../shapes.ts'
import { card } from '../cards.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import { vessel } from '../nodes.ts'
import { looks } from '../pods.ts'
import { boardFill, box, edge, hexagon, hueOf, ink, paper, path, soft, symbol, words } from '../shapes.ts'
import { largeWidth, sign } from '../signs.ts'
import { actingIn, inTurns } from '../turns.ts'
import { Scenery, server } from './parts.ts'

/** Who writes stands above it, the nodes below. */
const api = { x: 0, y: 88, w: 868, h: 58 }
const etcd = { x: api.x, y: 188, h: 42 }
const node = { y: 262, w: 230, h: 66, gap: 16 }
const cardAt = { x: 404, w: 130 }
const signHeight = 44
const signTop = 6

/** Who writes or watches: a name when it is its turn, as elsewhere on the board. */
export function oneOf(id: string, who: Writer, name: string, { x, y, w }: Omit<Box, 'h'>, isLit: boolean): Piece {
  return { ...sign(who, [name], { x, y, w, h: signHeight }, { state: isLit ? 'writes' : 'pale' }), id }
}

/** A change's way into etcd, and the way of its number to those who watch. */
export function news(
  { card: object, changes, writer, watchers, nodes }: Said<News>,
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const acting = actingIn(inTurns(frame.messages))
  const nameOf = (who: Writer) => translate({ key: `scene.writer.${who}` })
  scenery.put(server('api', translate({ key: 'scene.board.name' }), api, api.y + 18))
  const first = largeWidth([nameOf(writer)])
  scenery.put(
    oneOf(writer, writer, nameOf(writer), { x: cardAt.x - first - 20, y: signTop, w: first }, acting.includes(writer)),
    { sides: true },
  )

  // etcd's strip is as long as its changes will be.
  const all = frames.flatMap(({ inside }) => inside?.program === 'news' ? inside.changes : [])
  const widthOfChange = (number: number) =>
    Math.max(
      ...all.filter(each => each.number === number).map(({ says }) => 44 + (says ? widthOf(says, 18, 500) + 10 : 0)),
    )
  const order = [...new Set(all.map(({ number }) => number))].sort((a, b) => a - b)
  const lefts = new Map<number, number>()
  let end = etcd.x + 82
  for (const number of order) {
    lefts.set(number, end)
    end += widthOfChange(number) + 5
  }
  const writes = changes.some(({ state }) => state === 'new')
  const green = hueOf('etcd')
  scenery.put(piece('etcd', { ...etcd, w: end - etcd.x + 3 }, [
    box(etcd.x, etcd.y, end - etcd.x + 3, etcd.h, {
      r: 12,
      fill: writes ? green : hueOf('etcd', 'soft'),
      stroke: green,
      width: 1.5,
    }),
    symbol('etcd', etcd.x + 12, etcd.y + 12, 18, writes ? hueOf('etcd', 'on') : green),
    words(etcd.x + 35, etcd.y + 27.5, 'etcd', { weight: 650, fill: writes ? hueOf('etcd', 'on') : green }),
  ]), {}, true)
  for (const { number, says, state } of changes) {
    const [x, w] = [lefts.get(number)!, widthOfChange(number)]
    const isNew = state === 'new'
    scenery.put(piece(`etcd/${number}`, { x, y: etcd.y + 5, w, h: etcd.h - 10 }, [
      box(x, etcd.y + 5, w, etcd.h - 10, { r: 6, fill: paper, stroke: green, width: isNew ? 3 : 1 }),
      words(x + 10, etcd.y + 27.5, String(number), { weight: says ? 750 : 500, fill: says ? ink : soft }),
      ...(says ? [words(x + 42, etcd.y + 27.5, says, { weight: isNew ? 650 : 500, fill: isNew ? ink : soft })] : []),
    ]))
  }
  scenery.put({ ...card(object, { ...cardAt, y: api.y + 2, h: api.h - 4 }, true), ground: boardFill }, {}, true)

  for (const { id, wakes = false } of watchers) {
    const at = nodes.findIndex(each => each.id === id)
    const who = at < 0 ? id as Writer : 'kubelet'
    const w = largeWidth([nameOf(who)])
    const left = 866 - (nodes.length - at) * (node.w + node.gap) + node.gap
    const place
      = at < 0 ? { x: cardAt.x + cardAt.w + 8, y: signTop, w } : { x: left + node.w - w - 5, y: node.y + 10, w }
    // A watch is a line that stays open: dotted, and what is told runs along it.
    const x = at < 0 ? place.x + w / 2 : Math.max(place.x + w / 2, end + 22)
    const [from, to] = at < 0 ? [api.y, place.y + signHeight] : [api.y + api.h, place.y]
    scenery.put(
      piece(`watch/${id}`, { x: x - 2, y: Math.min(from, to), w: 4, h: Math.abs(to - from) }, [
        path(`M${x} ${from}V${to}`, { stroke: edge, width: 3, dash: '.1 7' }),
      ]),
    )
    scenery.ends.set(`api/${id}`, { x: x - 15, y: api.y, w: 30, h: api.h })
    if (at >= 0) {
      const machine = { x: left, y: node.y, w: node.w, h: node.h }
      scenery.put(vessel({ id }, machine, { acts: false, isOpen: true }))
      for (const { id: pod, name: letter, state } of nodes[at]!.pods ?? []) {
        const [middle, y, look] = [left + 27, node.y + 34, looks[state]]
        scenery.put(piece(`${id}/has/${pod}`, { x: middle - 26, y: y - 26, w: 52, h: 52 }, [
          path(hexagon(middle, y, 26), {
            fill: look.fill,
            stroke: look.stroke,
            width: 2.5,
            ...(look.dash && { dash: look.dash }),
          }),
          words(middle, y + 8, letter, { anchor: 'middle', size: 24, weight: 700, fill: look.text }),
        ]))
      }
    }
    scenery.put(oneOf(at < 0 ? id : `${id}/has/kubelet`, who, nameOf(who), place, wakes || acting.includes(id)))
    scenery.ends.set(id, { ...place, x: x - 15, w: 30, h: signHeight })
  }
  return scenery
}
