import type { Translate } from '../../../../locales/translate.ts'
import type { News } from '../../../../scenes/inside.ts'
import type { Writer } from '../../../../scenes/writers.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import { card, cardHeight } from '../cards.ts'
import { piece } from '../drawing.ts'
import { oneOf } from '../inside/news.ts'
import { Scenery, server } from '../inside/parts.ts'
import { widthOf } from '../letters.ts'
import { vessel } from '../nodes.ts'
import { looks } from '../pods.ts'
import { boardFill, box, edge, hexagon, hueOf, ink, paper, path, soft, symbol, words } from '../shapes.ts'
import { largeWidth } from '../signs.ts'
import { actingIn, inTurns } from '../turns.ts'
import { widest, width } from './uprightParts.ts'

const signHeight = 44
const signTop = 56
const api = { x: 8, y: 148, w: width - 16, h: 58 }
/** etcd's changes lie on each other, the newest on top. */
const pile = { x: 8, y: 246, step: 33, foot: 32 }
const nodeGap = 12

/** A change's way into etcd, and the way of its number to those who watch: the scheduler above, the kubelets below. */
export function news(
  { card: object, changes, writer, watchers, nodes }: Said<News>,
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const boardName = translate({ key: 'scene.board.name' })
  const cardAt = { x: api.x + 50 + widthOf(boardName), w: 124 }
  const acting = actingIn(inTurns(frame.messages))
  const all = frames.flatMap(({ inside }) => inside?.program === 'news' ? inside.changes : [])
  const order = [...new Set(all.map(({ number }) => number))].sort((a, b) => b - a)
  const etcdWidth = Math.max(120, widest(all.map(({ says = '' }) => says)) + 72)
  const etcdBottom = pile.y + 6 + order.length * pile.step + pile.foot
  scenery.put(server('api', boardName, api))
  const nameOf = (who: Writer) => translate({ key: `scene.writer.${who}` })
  scenery.put(oneOf(writer, writer, nameOf(writer), { x: cardAt.x, y: 0, w: cardAt.w }, acting.includes(writer)))
  // Its line runs down beside the scheduler, whose sign may reach over the card.
  scenery.ends.set(writer, { x: cardAt.x, y: 0, w: 44, h: signHeight })

  const writes = changes.some(({ state }) => state === 'new')
  const green = hueOf('etcd')
  const onGreen = writes ? hueOf('etcd', 'on') : green
  scenery.put(piece('etcd', { x: pile.x, y: pile.y, w: etcdWidth, h: etcdBottom - pile.y }, [
    box(pile.x, pile.y, etcdWidth, etcdBottom - pile.y, {
      r: 12,
      fill: writes ? green : hueOf('etcd', 'soft'),
      stroke: green,
      width: 1.5,
    }),
    symbol('etcd', pile.x + 12, etcdBottom - 26, 18, onGreen),
    words(pile.x + 36, etcdBottom - 11, 'etcd', { weight: 650, fill: onGreen }),
  ]))
  for (const { number, says, state } of changes) {
    const place = {
      x: pile.x + 6,
      y: pile.y + 6 + order.indexOf(number) * pile.step,
      w: etcdWidth - 12,
      h: pile.step - 4,
    }
    const isNew = state === 'new'
    scenery.put(piece(`etcd/${number}`, place, [
      box(place.x, place.y, place.w, place.h, { r: 6, fill: paper, stroke: green, width: isNew ? 3 : 1 }),
      words(place.x + 10, place.y + 21, String(number), { weight: says ? 750 : 500, fill: says ? ink : soft }),
      ...(says
        ? [
            words(place.x + 22 + widthOf(String(number)), place.y + 21, says, {
              weight: isNew ? 650 : 500,
              fill: isNew ? ink : soft,
            }),
          ]
        : []),
    ]))
  }
  scenery.put({ ...card(object, { ...cardAt, y: api.y + 2, h: cardHeight.flat }, true), ground: boardFill }, {}, true)

  const nodeTop = etcdBottom + 30
  const nodeWidth = (width - 8 - (nodes.length - 1) * nodeGap) / Math.max(1, nodes.length)
  for (const { id, wakes = false } of watchers) {
    const at = nodes.findIndex(each => each.id === id)
    const who = at < 0 ? id as Writer : 'kubelet'
    const w = largeWidth([nameOf(who)])
    const left = 4 + at * (nodeWidth + nodeGap)
    const place = at < 0 ? { x: width - 10 - w, y: signTop, w } : { x: left + nodeWidth - w - 4, y: nodeTop + 10, w }
    // What goes to a node runs beside etcd.
    const x = Math.min(place.x + w - 15, Math.max(place.x + w / 2, at < 0 ? 0 : pile.x + etcdWidth + 22))
    const [from, to] = at < 0 ? [api.y, place.y + signHeight] : [api.y + api.h, place.y]
    scenery.put(
      piece(`watch/${id}`, { x: x - 2, y: Math.min(from, to), w: 4, h: Math.abs(to - from) }, [
        path(`M${x} ${from}V${to}`, { stroke: edge, width: 3, dash: '.1 7' }),
      ]),
    )
    scenery.ends.set(`api/${id}`, { x: x - 15, y: api.y, w: 30, h: api.h })
    if (at >= 0) {
      scenery.put(vessel({ id }, { x: left, y: nodeTop, w: nodeWidth, h: 64 }, { acts: false, isOpen: true }))
      for (const { id: pod, name: letter, state } of nodes[at]!.pods ?? []) {
        const [middle, y, look] = [left + 27, nodeTop + 33, looks[state]]
        scenery.put(piece(`${id}/has/${pod}`, { x: middle - 24, y: y - 24, w: 48, h: 48 }, [
          path(hexagon(middle, y, 24), {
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
