import type { Translate } from '#client/translate'
import type { NodeDetailView } from '../../../scenes/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import { drawBadge, getBadgeWidth } from '../component-badges.ts'
import { createPiece } from '../drawing-pieces.ts'
import { drawPodDetail } from '../internals/node-detail.ts'
import { drawApiServerBox, PieceCanvas } from '../internals/piece-canvas.ts'
import { toIdList } from '../message-order.ts'
import { drawNodeOutline } from '../node-outline.ts'
import { cardHeight, drawCard, getCardWidth } from '../object-cards.ts'
import {
  apiServerFill,
  createRect,
  createSymbol,
  createText,
  getColour,
  ink,
  paper,
  soft,
  splitInTwoLines,
} from '../shapes.ts'
import { measureText } from '../text-metrics.ts'
import { width, wrapName } from './drawing-helpers.ts'

const apiServerHeight = 66
const walls = { x: 4, y: 106, w: 316, h: 330 }
/** From top to bottom: the kubelet, the runtime and the pod. */
const [middle, kubeletTop, runtimeTop, podY] = [172, 122, 222, 356]
const registryWidth = 104

/** Draws one node in detail from top to bottom: the object, the kubelet, the runtime and the pod. */
export function drawPortraitNodeDetail(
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
  canvas.add(drawApiServerBox('api', apiServerName, { x: 0, y: 0, w: width, h: apiServerHeight }))
  const cardW = Math.max(
    ...frames.map(({ inside }) => (inside?.program === 'machine' ? getCardWidth(inside.card, true) : 0)),
  )
  canvas.add(
    {
      ...drawCard(object, { x: 54 + measureText(apiServerName), y: 6, w: cardW, h: cardHeight.flat }, true),
      ground: apiServerFill,
    },
    {},
    true,
  )
  canvas.add({ ...drawNodeOutline({ id: node }, walls, { acts: false, hasBareName: true }), id: 'walls' })

  const name = translate({ key: 'scene.writer.kubelet' })
  const kubeletW = getBadgeWidth([name])
  canvas.add(
    {
      ...drawBadge(
        'kubelet',
        [name],
        { x: middle - kubeletW / 2, y: kubeletTop, w: kubeletW, h: 40 },
        { state: isActive(kubelet) ? 'writes' : 'pale', boxed: true },
      ),
      id: kubelet,
    },
    {},
    true,
  )
  if (habit) {
    const right = middle - kubeletW / 2 - 8
    canvas.add(
      createPiece(
        'habit',
        { x: walls.x + 4, y: kubeletTop - 9, w: right - walls.x - 4, h: 62 },
        wrapName(habit, true).map((line, at) =>
          createText(right, kubeletTop + 7 + at * 20, line, { anchor: 'end', weight: 650, fill: getColour('kubelet') }),
        ),
        paper,
      ),
    )
  }
  const lines = splitInTwoLines(translate({ key: 'scene.writer.container-runtime' }))
  // Leave room for the image size label between the runtime and the registry.
  const runtimeW = getBadgeWidth(lines) - 6
  const place = { x: middle - runtimeW / 2, y: runtimeTop, w: runtimeW, h: 44 }
  const runtimeSign = drawBadge('container-runtime', lines, place, {
    state: isActive(runtime) ? 'writes' : 'pale',
    boxed: true,
  })
  canvas.add(
    {
      ...runtimeSign,
      id: runtime,
      shapes: [...(pod ? drawPodDetail(pod, { x: middle, y: podY, top: runtimeTop + 44 }) : []), ...runtimeSign.shapes],
    },
    { ...place, sides: true },
    true,
  )

  const isAsked = isActive('registry')
  const hue = isAsked ? ink : soft
  const x = width - registryWidth
  canvas.add(
    createPiece(
      'registry',
      { x, y: runtimeTop, w: registryWidth, h: 44 },
      [
        createRect(x + 1, runtimeTop, registryWidth - 2, 44, { fill: paper, stroke: hue, width: isAsked ? 2 : 1.5 }),
        createSymbol('internet', x + 11, runtimeTop + 13, 18, hue),
        createText(x + 34, runtimeTop + 28, translate({ key: 'scene.board.registry' }), {
          fill: hue,
          weight: isAsked ? 650 : 500,
        }),
      ],
      paper,
    ),
    { sides: true },
  )
  return canvas
}
