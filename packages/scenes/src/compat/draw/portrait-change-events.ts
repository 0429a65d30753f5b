import type { Translate } from '#client/translate'
import type { LocalizedFrame } from '../../draw/drawing-pieces.ts'
import type { Localized } from '../../draw/localize.ts'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { WatchFlowView } from '../legacy-views.ts'
import { getLargeBadgeWidth } from '../../draw/component-badges.ts'
import { createPiece } from '../../draw/drawing-pieces.ts'
import { drawApiServerBox, PieceCanvas } from '../../draw/internals/piece-canvas.ts'
import { assignTurns, listActiveIds } from '../../draw/message-order.ts'
import { drawNodeOutline } from '../../draw/node-outline.ts'
import { cardHeight, drawCard } from '../../draw/object-cards.ts'
import { POD_STYLES } from '../../draw/pods.ts'
import { getMaxTextWidth, width } from '../../draw/portrait/drawing-helpers.ts'
import {
  apiServerFill,
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  soft,
} from '../../draw/shapes.ts'
import { measureText } from '../../draw/text-metrics.ts'
import { drawActorBadge } from './change-events.ts'

const badgeHeight = 44
const badgeTop = 56
const api = { x: 8, y: 148, w: width - 16, h: 58 }
/** etcd's changes are stacked with the newest on top. */
const pile = { x: 8, y: 246, step: 33, foot: 32 }
const nodeGap = 12

/** Draws a write to etcd and the delivery of its revision to the scheduler above and the kubelets below. */
export function drawPortraitChangeEvents(
  { card: object, changes, writer, watchers, nodes }: Localized<WatchFlowView>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const apiServerName = translate({ key: 'scene.board.name' })
  const cardAt = { x: api.x + 50 + measureText(apiServerName), w: 124 }
  const acting = listActiveIds(assignTurns(frame.messages))
  const all = frames.flatMap(({ inside }) => (inside?.program === 'news' ? inside.changes : []))
  const order = [...new Set(all.map(({ number }) => number))].sort((a, b) => b - a)
  const etcdWidth = Math.max(120, getMaxTextWidth(all.map(({ label = '' }) => label)) + 72)
  const etcdBottom = pile.y + 6 + order.length * pile.step + pile.foot
  canvas.add(drawApiServerBox('api', apiServerName, api))
  const getName = (writerId: Writer) => translate({ key: `scene.writer.${writerId}` })
  canvas.add(
    drawActorBadge(writer, writer, getName(writer), { x: cardAt.x, y: 0, w: cardAt.w }, acting.includes(writer)),
  )
  // Its line runs beside the scheduler, whose badge may extend over the card.
  canvas.ends.set(writer, { x: cardAt.x, y: 0, w: 44, h: badgeHeight })

  const writes = changes.some(({ state }) => state === 'new')
  const green = getColour('etcd')
  const onGreen = writes ? getColour('etcd', 'on') : green
  canvas.add(
    createPiece('etcd', { x: pile.x, y: pile.y, w: etcdWidth, h: etcdBottom - pile.y }, [
      createRect(pile.x, pile.y, etcdWidth, etcdBottom - pile.y, {
        r: 12,
        fill: writes ? green : getColour('etcd', 'soft'),
        stroke: green,
        width: 1.5,
      }),
      createSymbol('etcd', pile.x + 12, etcdBottom - 26, 18, onGreen),
      createText(pile.x + 36, etcdBottom - 11, 'etcd', { weight: 650, fill: onGreen }),
    ]),
  )
  for (const { number, label, state } of changes) {
    const place = {
      x: pile.x + 6,
      y: pile.y + 6 + order.indexOf(number) * pile.step,
      w: etcdWidth - 12,
      h: pile.step - 4,
    }
    const isNew = state === 'new'
    canvas.add(
      createPiece(`etcd/${number}`, place, [
        createRect(place.x, place.y, place.w, place.h, { r: 6, fill: paper, stroke: green, width: isNew ? 3 : 1 }),
        createText(place.x + 10, place.y + 21, String(number), { weight: label ? 750 : 500, fill: label ? ink : soft }),
        ...(label
          ? [
              createText(place.x + 22 + measureText(String(number)), place.y + 21, label, {
                weight: isNew ? 650 : 500,
                fill: isNew ? ink : soft,
              }),
            ]
          : []),
      ]),
    )
  }
  canvas.add(
    { ...drawCard(object, { ...cardAt, y: api.y + 2, h: cardHeight.flat }, true), ground: apiServerFill },
    {},
    true,
  )

  const nodeTop = etcdBottom + 30
  const nodeWidth = (width - 8 - (nodes.length - 1) * nodeGap) / Math.max(1, nodes.length)
  for (const { id, wakes = false } of watchers) {
    const at = nodes.findIndex(each => each.id === id)
    const writerId = at < 0 ? (id as Writer) : 'kubelet'
    const w = getLargeBadgeWidth([getName(writerId)])
    const left = 4 + at * (nodeWidth + nodeGap)
    const place = at < 0 ? { x: width - 10 - w, y: badgeTop, w } : { x: left + nodeWidth - w - 4, y: nodeTop + 10, w }
    // Lines to a node run beside etcd.
    const x = Math.min(place.x + w - 15, Math.max(place.x + w / 2, at < 0 ? 0 : pile.x + etcdWidth + 22))
    const [from, to] = at < 0 ? [api.y, place.y + badgeHeight] : [api.y + api.h, place.y]
    canvas.add(
      createPiece(`watch/${id}`, { x: x - 2, y: Math.min(from, to), w: 4, h: Math.abs(to - from) }, [
        createPath(`M${x} ${from}V${to}`, { stroke: edge, width: 3, dash: '.1 7' }),
      ]),
    )
    canvas.ends.set(`api/${id}`, { x: x - 15, y: api.y, w: 30, h: api.h })
    if (at >= 0) {
      canvas.add(
        drawNodeOutline({ id }, { x: left, y: nodeTop, w: nodeWidth, h: 64 }, { acts: false, hasBareName: true }),
      )
      for (const { id: pod, name: letter, state } of nodes[at]!.pods ?? []) {
        const [middle, y, look] = [left + 27, nodeTop + 33, POD_STYLES[state]]
        canvas.add(
          createPiece(`${id}/has/${pod}`, { x: middle - 24, y: y - 24, w: 48, h: 48 }, [
            createPath(getHexagonPathData(middle, y, 24), {
              fill: look.fill,
              stroke: look.stroke,
              width: 2.5,
              ...(look.dash && { dash: look.dash }),
            }),
            createText(middle, y + 8, letter, { anchor: 'middle', size: 24, weight: 700, fill: look.text }),
          ]),
        )
      }
    }
    canvas.add(
      drawActorBadge(
        at < 0 ? id : `${id}/has/kubelet`,
        writerId,
        getName(writerId),
        place,
        wakes || acting.includes(id),
      ),
    )
    canvas.ends.set(id, { ...place, x: x - 15, w: 30, h: badgeHeight })
  }
  return canvas
}
