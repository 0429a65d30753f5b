import type { Translate } from '#client/translate'
import type { NodeDetailView } from '../../frames/detail-views.ts'
import type { LocalizedFrame, Piece } from '../drawing-pieces.ts'
import type { Endpoint } from '../edge-routing.ts'
import type { Localized } from '../localize.ts'
import type { Box, Shape } from '../shapes.ts'
import { drawBadge, getLargeBadgeWidth } from '../component-badges.ts'
import { createPiece } from '../drawing-pieces.ts'
import { toIdList } from '../message-order.ts'
import { drawNodeOutline } from '../node-outline.ts'
import { cardHeight, drawCard, getCardWidth } from '../object-cards.ts'
import { POD_STYLES } from '../pods.ts'
import {
  apiServerFill,
  createCross,
  createPath,
  createRect,
  createSymbol,
  createText,
  getColour,
  getHexagonPathData,
  ink,
  paper,
  soft,
  splitInTwoLines,
} from '../shapes.ts'
import { fitLabelSize, LABEL_SIZES, measureText } from '../text-metrics.ts'
import { VIEW_SIZE } from '../view-size.ts'
import { drawApiServerBox, PieceCanvas } from './piece-canvas.ts'

/** Positions of a node's components, in px. */
export interface NodeDetailLayout {
  width: number
  fontSize: number
  /** The card's x, not counting the width of the API server's name. */
  cardOffset: number
  walls: Box
  placeKubelet: (lines: string[]) => Endpoint
  placeRuntime: (lines: string[]) => Box
  /** The pod's centre, below the runtime. */
  pod: { x: number; y: number }
  registry: {
    box: Endpoint
    inset: number
    symbol: { x: number; y: number }
    label: { x: number; y: number; size?: number }
  }
}

const apiServerHeight = 66
const podRadius = 68
const badgeRow = { y: 122, h: 56 }
const runtimeX = 554

const LANDSCAPE_LAYOUT: NodeDetailLayout = {
  width: VIEW_SIZE.width,
  fontSize: LABEL_SIZES.large,
  cardOffset: 52,
  walls: { x: 4, y: 112, w: 636, h: 222 },
  placeKubelet: lines => ({ ...badgeRow, x: 96, w: getLargeBadgeWidth(lines), sides: true }),
  placeRuntime: lines => ({ ...badgeRow, x: runtimeX - getLargeBadgeWidth(lines) / 2, w: getLargeBadgeWidth(lines) }),
  pod: { x: runtimeX, y: 258 },
  registry: {
    box: { ...badgeRow, x: 746, w: 121 },
    inset: 0,
    symbol: { x: 10, y: 18 },
    label: { x: 36, y: 35, size: LABEL_SIZES.large },
  },
}

/** Draws one node in detail: the kubelet, the runtime and the resulting pod. */
export function drawNodeDetail(
  { node, card: object, pod }: Localized<NodeDetailView>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
  layout = LANDSCAPE_LAYOUT,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const size = layout.fontSize
  const isActive = (id: string) =>
    frame.messages?.some(({ from, to }) => [...toIdList(from), ...toIdList(to)].includes(id)) ?? false
  const getBadgeStyle = (id: string) => ({ state: isActive(id) ? 'writes' : 'pale', boxed: true }) as const

  const apiServerName = translate({ key: 'scene.board.name' })
  const apiServerBox = { x: 0, y: 0, w: layout.width, h: apiServerHeight }
  canvas.add(drawApiServerBox('api', apiServerName, apiServerBox, apiServerHeight / 2, size))

  const cardWidths = frames.map(({ inside }) => (inside?.program === 'machine' ? getCardWidth(inside.card, true) : 0))
  const cardWidth = Math.ceil((Math.max(...cardWidths) * size) / LABEL_SIZES.small)
  const cardBox = { x: layout.cardOffset + measureText(apiServerName, size), y: 6, w: cardWidth, h: cardHeight.flat }
  canvas.add({ ...drawCard(object, cardBox, true, { flatSize: size }), ground: apiServerFill }, {}, true)
  canvas.add({ ...drawNodeOutline({ id: node }, layout.walls, { acts: false, hasBareName: true }), id: 'walls' })

  const kubeletName = [translate({ key: 'scene.writer.kubelet' })]
  const { sides, ...kubeletBox } = layout.placeKubelet(kubeletName)
  canvas.add({ ...drawBadge('kubelet', kubeletName, kubeletBox, getBadgeStyle(node)), id: node }, { sides }, true)

  const runtimeId = `${node}/containerd`
  const runtimeName = splitInTwoLines(translate({ key: 'scene.writer.container-runtime' }))
  const runtimeBox = layout.placeRuntime(runtimeName)
  const runtime = drawBadge('container-runtime', runtimeName, runtimeBox, getBadgeStyle(runtimeId))
  const podShapes = pod ? drawPodDetail(pod, { ...layout.pod, top: runtimeBox.y + runtimeBox.h }, size) : []
  const shapes = [...podShapes, ...runtime.shapes]
  canvas.add({ ...runtime, id: runtimeId, shapes }, { ...runtimeBox, sides: true }, true)

  const registry = drawRegistry(translate({ key: 'scene.board.registry' }), isActive('registry'), layout)
  canvas.add(registry, layout.registry.box)
  return canvas
}

function drawRegistry(name: string, isActive: boolean, { registry, fontSize }: NodeDetailLayout): Piece {
  const { box, inset, symbol, label } = registry
  const { x, y, w, h } = box
  const hue = isActive ? ink : soft

  const shapes = [
    createRect(x + inset, y, w - 2 * inset, h, { fill: paper, stroke: hue, width: isActive ? 2 : 1.5 }),
    createSymbol('internet', x + symbol.x, y + symbol.y, fontSize, hue),
    createText(x + label.x, y + label.y, name, { size: label.size, fill: hue, weight: isActive ? 650 : 500 }),
  ]
  return createPiece('registry', { x, y, w, h }, shapes, paper)
}

/** Draws a pod and its container, dashed until it runs. `top` is the bottom of the runtime's badge, in px. */
function drawPodDetail(
  { name, address, container }: NonNullable<Localized<NodeDetailView>['pod']>,
  { x, y, top }: { x: number; y: number; top: number },
  addressSize: number,
): Shape[] {
  const look = POD_STYLES[container?.state ?? 'starting']
  const tile = { x: x - 38, y: y - 2, w: 76, h: 32 }
  return [
    createPath(`M${x} ${top}V${y - podRadius}`, { stroke: getColour('container-runtime'), width: 2 }),
    createPath(getHexagonPathData(x, y, podRadius), {
      fill: look.fill,
      stroke: look.stroke,
      width: 2.5,
      ...(look.dash && { dash: look.dash }),
    }),
    createText(x, y - 16, name, { anchor: 'middle', size: 30, weight: 650, fill: look.text }),
    ...(container
      ? [
          createRect(tile.x, tile.y, tile.w, tile.h, { r: 5, fill: paper, stroke: look.stroke, width: 2 }),
          createText(x, tile.y + 22, container.name, {
            size: fitLabelSize(container.name, tile.w - 8),
            anchor: 'middle',
            weight: 650,
            fill: container.state === 'dead' ? look.text : ink,
          }),
          ...(container.state === 'dead' ? createCross(tile.x + tile.w, tile.y) : []),
        ]
      : [createText(x, tile.y + 22, 'sandbox', { size: LABEL_SIZES.large, anchor: 'middle', fill: look.text })]),
    createText(x - podRadius - 4, y + 6, address, { size: addressSize, anchor: 'end', weight: 650, fill: soft }),
  ]
}
