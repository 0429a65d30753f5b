import type { Translate } from '#client/translate'
import type { NodeDetailView } from '../../../scenes/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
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
import { drawApiServerBox, PieceCanvas } from './piece-canvas.ts'

const apiServerHeight = 66
const walls = { x: 4, y: 112, w: 636, h: 222 }
const [badgeTop, badgeHeight, kubeletX] = [122, 56, 96]
const size = LABEL_SIZES.large
/** Centre x of the runtime, and the pod that hangs below it. */
const [runtimeX, podY, podRadius] = [554, 258, 68]

/** Draws one node in detail: the kubelet, the runtime and the resulting pod. */
export function drawNodeDetail(
  { node, card: object, pod, habit }: Localized<NodeDetailView>,
  frame: LocalizedFrame,
  frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const [kubelet, runtime] = [node, `${node}/containerd`]
  const isActive = (id: string) =>
    frame.messages?.some(({ from, to }) => [...toIdList(from), ...toIdList(to)].includes(id)) ?? false
  const apiServerName = translate({ key: 'scene.board.name' })
  canvas.add(
    drawApiServerBox('api', apiServerName, { x: 0, y: 0, w: 868, h: apiServerHeight }, apiServerHeight / 2, size),
  )
  const cardW = Math.max(
    ...frames.map(({ inside }) => (inside?.program === 'machine' ? getCardWidth(inside.card, true) : 0)),
  )
  canvas.add(
    {
      ...drawCard(
        object,
        {
          x: 52 + measureText(apiServerName, size),
          y: 6,
          w: Math.ceil((cardW * size) / LABEL_SIZES.small),
          h: cardHeight.flat,
        },
        true,
        { flatSize: size },
      ),
      ground: apiServerFill,
    },
    {},
    true,
  )
  canvas.add({ ...drawNodeOutline({ id: node }, walls, { acts: false, hasBareName: true }), id: 'walls' })

  const name = translate({ key: 'scene.writer.kubelet' })
  canvas.add(
    {
      ...drawBadge(
        'kubelet',
        [name],
        { x: kubeletX, y: badgeTop, w: getLargeBadgeWidth([name]), h: badgeHeight },
        { state: isActive(kubelet) ? 'writes' : 'pale', boxed: true },
      ),
      id: kubelet,
    },
    { sides: true },
    true,
  )
  if (habit) {
    canvas.add(
      createPiece(
        'habit',
        { x: walls.x + 4, y: badgeTop + badgeHeight + 4, w: 240, h: 22 },
        [
          createText(kubeletX + getLargeBadgeWidth([name]) / 2, badgeTop + badgeHeight + 22, habit, {
            anchor: 'middle',
            weight: 650,
            fill: getColour('kubelet'),
          }),
        ],
        paper,
      ),
    )
  }

  const lines = splitInTwoLines(translate({ key: 'scene.writer.container-runtime' }))
  const runtimeW = getLargeBadgeWidth(lines)
  const place = { x: runtimeX - runtimeW / 2, y: badgeTop, w: runtimeW, h: badgeHeight }
  const runtimeSign = drawBadge('container-runtime', lines, place, {
    state: isActive(runtime) ? 'writes' : 'pale',
    boxed: true,
  })
  canvas.add(
    {
      ...runtimeSign,
      id: runtime,
      shapes: [
        ...(pod ? drawPodDetail(pod, { x: runtimeX, y: podY, top: badgeTop + badgeHeight }, size) : []),
        ...runtimeSign.shapes,
      ],
    },
    { ...place, sides: true },
    true,
  )

  const isAsked = isActive('registry')
  const hue = isAsked ? ink : soft
  canvas.add(
    createPiece(
      'registry',
      { x: 746, y: badgeTop, w: 121, h: badgeHeight },
      [
        createRect(746, badgeTop, 121, badgeHeight, { fill: paper, stroke: hue, width: isAsked ? 2 : 1.5 }),
        createSymbol('internet', 756, badgeTop + 18, size, hue),
        createText(782, badgeTop + 35, translate({ key: 'scene.board.registry' }), {
          size,
          fill: hue,
          weight: isAsked ? 650 : 500,
        }),
      ],
      paper,
    ),
  )
  return canvas
}

/** Draws a pod and its container, dashed until it runs. `top` is the bottom of the runtime's badge, in px. */
export function drawPodDetail(
  { name, address, container }: NonNullable<Localized<NodeDetailView>['pod']>,
  { x, y, top }: { x: number; y: number; top: number },
  addressSize: number = LABEL_SIZES.small,
) {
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
      : [createText(x, tile.y + 22, 'sandbox', { size, anchor: 'middle', fill: look.text })]),
    createText(x - podRadius - 4, y + 6, address, { size: addressSize, anchor: 'end', weight: 650, fill: soft }),
  ]
}
