import type { Translate } from '#client/translate'
import type { FanoutView } from '../../frames/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Box } from '../shapes.ts'
import { drawBadge, getBadgeWidth } from '../component-badges.ts'
import { createPiece } from '../drawing-pieces.ts'
import { drawNodeOutline } from '../node-outline.ts'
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
  splitInTwoLines,
} from '../shapes.ts'
import { measureText } from '../text-metrics.ts'
import { drawApiServerBox, drawRevision, PieceCanvas } from './piece-canvas.ts'

const [top, height, rows, pitch] = [26, 64, 20, 8]
const crowdAt = { x: 234, y: 170 }
const node = { x: 708, y: 222, w: 150, h: 108 }

/** Draws one watch from etcd to the API server and thousands from there, with one node enlarged. */
export function drawWatchFanout(
  { cache, watchers, crowd, near, delivery }: Localized<FanoutView>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const blue = getColour('kube-apiserver')
  const isSending = frame.messages?.some(({ from }) => from === 'etcd') ?? false
  canvas.add(
    createPiece('etcd', { x: 0, y: top, w: 112, h: height }, [
      createRect(0, top, 112, height, {
        r: 12,
        fill: getColour('etcd', isSending ? undefined : 'soft'),
        stroke: getColour('etcd'),
        width: 1.5,
      }),
      createSymbol('etcd', 18, top + 22, 20, getColour('etcd', isSending ? 'on' : undefined)),
      createText(45, top + 38, 'etcd', { weight: 650, fill: getColour('etcd', isSending ? 'on' : undefined) }),
    ]),
    { sides: true },
  )
  canvas.add(drawApiServerBox('api', translate({ key: 'scene.board.name' }), { x: 324, y: top, w: 544, h: height }), {
    sides: true,
  })
  const maxCacheSize = Math.max(...frames.map(({ inside }) => (inside?.program === 'fanout' ? inside.cache.length : 0)))
  const getCellX = (at: number) => 868 - 8 - (maxCacheSize - at) * 71
  canvas.add(
    createPiece('cache', { x: getCellX(0), y: 0, w: 140, h: 22 }, [
      createText(getCellX(0), 18, 'watch cache', { fill: blue, weight: 650 }),
    ]),
  )
  cache.forEach(({ number, name, state }, at) =>
    canvas.add(
      drawRevision(`api/${number}`, getCellX(at), top + 8, number, name, {
        isNew: state === 'new',
        ground: apiServerFill,
      }),
    ),
  )

  if (delivery) {
    const from = getCellX(cache.findIndex(({ number }) => number === delivery.number)) + 34
    const columns = Array.from({ length: Math.ceil(crowd.count / rows) }, (_, at) => crowdAt.x + 4 + at * pitch)
    const text = translate({ key: 'scene.board.times', params: { count: delivery.times } })
    const w = measureText(text) + 16
    const middle = (from + crowdAt.x + 200) / 2
    canvas.add(
      createPiece('fan', { x: 20, y: top + height, w: from, h: 90 }, [
        createPath([...columns, 40, 90, 140].map(x => `M${from} ${top + height}L${x} ${crowdAt.y - 5}`).join(''), {
          stroke: blue,
          width: 1,
        }),
        createRect(middle - w / 2, 118, w, 25, { r: 6, fill: paper }),
        createText(middle, 137, text, { anchor: 'middle', fill: blue, weight: 650 }),
      ]),
    )
  }
  watchers.forEach((id, at) => {
    const name = translate({ key: `scene.writer.${id}` })
    const lines = name.length > 18 ? splitInTwoLines(name) : [name]
    canvas.add(
      drawBadge(
        id,
        lines,
        { x: -10, y: crowdAt.y + at * 58, w: getBadgeWidth(lines), h: 44 },
        { state: delivery ? 'lit' : 'pale', named: true },
      ),
    )
  })
  const dots = Array.from(
    { length: crowd.count },
    (_, at) => `M${crowdAt.x + 4 + Math.floor(at / rows) * pitch} ${crowdAt.y + 4 + (at % rows) * pitch}h.01`,
  ).join('')
  const hue = getColour('kubelet')
  const last = crowd.count - 1
  const [dotX, dotY] = [crowdAt.x + 4 + Math.floor(last / rows) * pitch, crowdAt.y + 4 + (last % rows) * pitch]
  canvas.add(
    createPiece('crowd', { ...crowdAt, w: 400, h: 190 }, [
      createPath(dots, { stroke: delivery ? hue : edge, width: delivery ? 6 : 4.4 }),
      createText(crowdAt.x, crowdAt.y + 186, crowd.who, { fill: delivery ? hue : soft, weight: 650 }),
      createPath(
        `M${dotX + 7} ${dotY - 2}L${node.x - 6} ${node.y + 6}M${dotX + 7} ` +
          `${dotY + 3}L${node.x - 6} ${node.y + node.h}`,
        { stroke: edge, width: 1.5 },
      ),
      createPath(`M${dotX - 5} ${dotY}a5 5 0 1 1 10 0a5 5 0 1 1 -10 0z`, { fill: paper, stroke: hue, width: 2.5 }),
    ]),
  )
  addZoomedNode(canvas, near, frame, { node, left: 6, step: 70 })
  return canvas
}

/** Adds the enlarged node with the events it received, in two columns: `left` px from its wall and `step` px apart. */
export function addZoomedNode(
  canvas: PieceCanvas,
  near: Localized<FanoutView>['near'],
  frame: LocalizedFrame,
  { node, left, step }: { node: Box; left: number; step: number },
): void {
  const acts = frame.messages?.some(({ from, to }) => [from, to].flat().includes(near.id)) ?? false
  canvas.add(drawNodeOutline({ id: near.id }, node, { acts }), { ...node, depth: 4 })
  const has = near.has ?? []
  has.forEach(({ number, name, state }, at) => {
    const [column, row] = [has.length > 1 ? at % 2 : 0.5, Math.floor(at / 2)]
    canvas.add(
      drawRevision(
        `${near.id}/has/${name}`,
        node.x + left + column * step,
        node.y + node.h - 52 - row * 50,
        number,
        name,
        {
          hue: 'kubelet',
          isNew: state === 'new',
          ground: paper,
        },
      ),
    )
  })
}
