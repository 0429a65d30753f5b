import type { Translate } from '#client/translate'
import type { LocalizedFrame, Piece } from '../../draw/drawing-pieces.ts'
import type { Localized } from '../../draw/localize.ts'
import type { Box } from '../../draw/shapes.ts'
import type { Writer } from '../../frames/program-by-writer.ts'
import type { WatchFlowView } from '../legacy-views.ts'
import { drawBadge, getLargeBadgeWidth } from '../../draw/component-badges.ts'
import { createPiece } from '../../draw/drawing-pieces.ts'
import { drawApiServerBox, PieceCanvas } from '../../draw/internals/piece-canvas.ts'
import { assignTurns, listActiveIds } from '../../draw/message-order.ts'
import { drawNodeOutline } from '../../draw/node-outline.ts'
import { drawCard } from '../../draw/object-cards.ts'
import { POD_STYLES } from '../../draw/pods.ts'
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

/** The writer is above the API server and the nodes are below. */
const api = { x: 0, y: 88, w: 868, h: 58 }
const etcd = { x: api.x, y: 188, h: 42 }
const node = { y: 262, w: 230, h: 66, gap: 16 }
const cardAt = { x: 404, w: 130 }
const badgeHeight = 44
const badgeTop = 6

/** Draws a writer or watcher, named only while it is active. */
export function drawActorBadge(
  id: string,
  writerId: Writer,
  name: string,
  { x, y, w }: Omit<Box, 'h'>,
  isHighlighted: boolean,
): Piece {
  return {
    ...drawBadge(writerId, [name], { x, y, w, h: badgeHeight }, { state: isHighlighted ? 'writes' : 'pale' }),
    id,
  }
}

/** Draws a write to etcd and the delivery of its revision to watchers. */
export function drawChangeEvents(
  { card: object, changes, writer, watchers, nodes }: Localized<WatchFlowView>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const acting = listActiveIds(assignTurns(frame.messages))
  const getName = (writerId: Writer) => translate({ key: `scene.writer.${writerId}` })
  canvas.add(drawApiServerBox('api', translate({ key: 'scene.board.name' }), api, api.y + 18))
  const first = getLargeBadgeWidth([getName(writer)])
  canvas.add(
    drawActorBadge(
      writer,
      writer,
      getName(writer),
      { x: cardAt.x - first - 20, y: badgeTop, w: first },
      acting.includes(writer),
    ),
    { sides: true },
  )

  // Size etcd's strip for the changes of all steps.
  const all = frames.flatMap(({ inside }) => (inside?.program === 'news' ? inside.changes : []))
  const getChangeWidth = (number: number) =>
    Math.max(
      ...all
        .filter(each => each.number === number)
        .map(({ label }) => 44 + (label ? measureText(label, 18, 500) + 10 : 0)),
    )
  const order = [...new Set(all.map(({ number }) => number))].sort((a, b) => a - b)
  const lefts = new Map<number, number>()
  let end = etcd.x + 82
  for (const number of order) {
    lefts.set(number, end)
    end += getChangeWidth(number) + 5
  }
  const writes = changes.some(({ state }) => state === 'new')
  const green = getColour('etcd')
  canvas.add(
    createPiece('etcd', { ...etcd, w: end - etcd.x + 3 }, [
      createRect(etcd.x, etcd.y, end - etcd.x + 3, etcd.h, {
        r: 12,
        fill: writes ? green : getColour('etcd', 'soft'),
        stroke: green,
        width: 1.5,
      }),
      createSymbol('etcd', etcd.x + 12, etcd.y + 12, 18, writes ? getColour('etcd', 'on') : green),
      createText(etcd.x + 35, etcd.y + 27.5, 'etcd', { weight: 650, fill: writes ? getColour('etcd', 'on') : green }),
    ]),
    {},
    true,
  )
  for (const { number, label, state } of changes) {
    const [x, w] = [lefts.get(number)!, getChangeWidth(number)]
    const isNew = state === 'new'
    canvas.add(
      createPiece(`etcd/${number}`, { x, y: etcd.y + 5, w, h: etcd.h - 10 }, [
        createRect(x, etcd.y + 5, w, etcd.h - 10, { r: 6, fill: paper, stroke: green, width: isNew ? 3 : 1 }),
        createText(x + 10, etcd.y + 27.5, String(number), { weight: label ? 750 : 500, fill: label ? ink : soft }),
        ...(label
          ? [createText(x + 42, etcd.y + 27.5, label, { weight: isNew ? 650 : 500, fill: isNew ? ink : soft })]
          : []),
      ]),
    )
  }
  canvas.add({ ...drawCard(object, { ...cardAt, y: api.y + 2, h: api.h - 4 }, true), ground: apiServerFill }, {}, true)

  for (const { id, wakes = false } of watchers) {
    const at = nodes.findIndex(each => each.id === id)
    const writerId = at < 0 ? (id as Writer) : 'kubelet'
    const w = getLargeBadgeWidth([getName(writerId)])
    const left = 866 - (nodes.length - at) * (node.w + node.gap) + node.gap
    const place =
      at < 0 ? { x: cardAt.x + cardAt.w + 8, y: badgeTop, w } : { x: left + node.w - w - 5, y: node.y + 10, w }
    // A watch is an open connection: a dotted line along which events travel.
    const x = at < 0 ? place.x + w / 2 : Math.max(place.x + w / 2, end + 22)
    const [from, to] = at < 0 ? [api.y, place.y + badgeHeight] : [api.y + api.h, place.y]
    canvas.add(
      createPiece(`watch/${id}`, { x: x - 2, y: Math.min(from, to), w: 4, h: Math.abs(to - from) }, [
        createPath(`M${x} ${from}V${to}`, { stroke: edge, width: 3, dash: '.1 7' }),
      ]),
    )
    canvas.ends.set(`api/${id}`, { x: x - 15, y: api.y, w: 30, h: api.h })
    if (at >= 0) {
      const machine = { x: left, y: node.y, w: node.w, h: node.h }
      canvas.add(drawNodeOutline({ id }, machine, { acts: false, hasBareName: true }))
      for (const { id: pod, name: letter, state } of nodes[at]!.pods ?? []) {
        const [middle, y, look] = [left + 27, node.y + 34, POD_STYLES[state]]
        canvas.add(
          createPiece(`${id}/has/${pod}`, { x: middle - 26, y: y - 26, w: 52, h: 52 }, [
            createPath(getHexagonPathData(middle, y, 26), {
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
