import type { Translate } from '#client/translate'
import type { FanoutView } from '../../frames/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import { drawBadge, getBadgeWidth } from '../component-badges.ts'
import { createPiece } from '../drawing-pieces.ts'
import { drawApiServerBox, drawRevision, PieceCanvas } from '../internals/piece-canvas.ts'
import { addZoomedNode } from '../internals/watch-fanout.ts'
import {
  apiServerFill,
  createPath,
  createRect,
  createSymbol,
  createText,
  edge,
  getColour,
  paper,
  soft,
} from '../shapes.ts'
import { measureText } from '../text-metrics.ts'
import { width } from './drawing-helpers.ts'

const etcd = { x: 0, y: 0, w: 112, h: 40 }
const api = { x: 0, y: 92, w: width, h: 64 }
const watchersAt = { y: 216, step: 26 }
const [rows, pitch] = [29, 8]
const node = { x: 290, y: 392, w: 138, h: 108 }

/** Draws one watch from etcd to the API server and thousands from there, with one node enlarged. */
export function drawPortraitWatchFanout(
  { cache, watchers, crowd, near, delivery }: Localized<FanoutView>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const blue = getColour('kube-apiserver')
  const isSending = frame.messages?.some(({ from }) => from === 'etcd') ?? false
  const onGreen = getColour('etcd', isSending ? 'on' : undefined)
  canvas.add(
    createPiece('etcd', etcd, [
      createRect(0.75, 0.75, etcd.w, etcd.h - 1, {
        r: 12,
        fill: getColour('etcd', isSending ? undefined : 'soft'),
        stroke: getColour('etcd'),
        width: 1.5,
      }),
      createSymbol('etcd', 18, 10, 20, onGreen),
      createText(45, 26.5, 'etcd', { weight: 650, fill: onGreen }),
    ]),
  )
  canvas.add(drawApiServerBox('api', translate({ key: 'scene.board.name' }), api))
  const maxCacheSize = Math.max(...frames.map(({ inside }) => (inside?.program === 'fanout' ? inside.cache.length : 0)))
  const getCellX = (at: number) => width - 4 - (maxCacheSize - at) * 67
  cache.forEach(({ number, name, state }, at) =>
    canvas.add(
      drawRevision(`api/${number}`, getCellX(at), api.y + 8, number, name, {
        isNew: state === 'new',
        ground: apiServerFill,
      }),
    ),
  )

  const crowdAt = { x: 0, y: watchersAt.y + watchers.length * watchersAt.step + 12 }
  const columns = Array.from({ length: Math.ceil(crowd.count / rows) }, (_, at) => crowdAt.x + 4 + at * pitch)
  const badges = watchers.map(id => {
    const name = translate({ key: `scene.writer.${id}` })
    return { id, name, w: getBadgeWidth([name]) - 14 }
  })
  if (delivery) {
    const [from, below] = [getCellX(cache.findIndex(({ number }) => number === delivery.number)) + 34, api.y + api.h]
    const text = translate({ key: 'scene.board.times', params: { count: delivery.times } })
    const w = measureText(text) + 16
    const targets = [...columns.map(x => [x, crowdAt.y - 5]), ...badges.map((_, at) => [60 + at * 60, watchersAt.y])]
    canvas.add(
      createPiece('fan', { x: 0, y: below, w: width, h: crowdAt.y - below }, [
        createPath(targets.map(([x, y]) => `M${from} ${below}L${x} ${y}`).join(''), { stroke: blue, width: 1 }),
        createRect(from / 2 - w / 2 + 60, below + 18, w, 25, { r: 6, fill: paper }),
        createText(from / 2 + 60, below + 37, text, { anchor: 'middle', fill: blue, weight: 650 }),
      ]),
    )
  }
  badges.forEach(({ id, name, w }, at) => {
    const place = { x: 0, y: watchersAt.y + at * watchersAt.step, w, h: watchersAt.step }
    const one = drawBadge(id, [name], place, { state: delivery ? 'lit' : 'pale', named: true })
    canvas.add({ ...one, shapes: [createRect(0, place.y, w, place.h, { r: 0, fill: paper }), ...one.shapes] }, {}, true)
  })
  const hue = getColour('kubelet')
  const dots = Array.from(
    { length: crowd.count },
    (_, at) => `M${columns[Math.floor(at / rows)]} ${crowdAt.y + 4 + (at % rows) * pitch}h.01`,
  ).join('')
  const last = crowd.count - 1
  const [dotX, dotY] = [columns[Math.floor(last / rows)]!, crowdAt.y + 4 + (last % rows) * pitch]
  const bottom = crowdAt.y + rows * pitch
  canvas.add(
    createPiece('crowd', { ...crowdAt, w: node.x - 8, h: rows * pitch + 30 }, [
      createPath(dots, { stroke: delivery ? hue : edge, width: delivery ? 6 : 4.4 }),
      createText(crowdAt.x, bottom + 20, crowd.who, { fill: delivery ? hue : soft, weight: 650 }),
      createPath(
        `M${dotX + 6} ${dotY - 3}L${node.x - 4} ${node.y + 6}M${dotX + 6} ` +
          `${dotY + 3}L${node.x - 4} ${node.y + node.h}`,
        { stroke: edge, width: 1.5 },
      ),
      createPath(`M${dotX - 5} ${dotY}a5 5 0 1 1 10 0a5 5 0 1 1 -10 0z`, { fill: paper, stroke: hue, width: 2.5 }),
    ]),
  )
  addZoomedNode(canvas, near, frame, { node, left: 1, step: 68 })
  return canvas
}
