import type { Translate } from '#client/translate'
import type { ConflictView } from '../../frames/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import { measureText } from '../text-metrics.ts'
import {
  drawApiServerBox,
  drawObjectDetail,
  drawPerson,
  drawStatusError,
  getObjectDetailHeight,
  PieceCanvas,
} from './piece-canvas.ts'

const [width, top, low] = [280, 4, 204]

/** Draws a stored object and, above it, two users' copies. */
export function drawObjectCopies(
  { paper: stored, people }: Localized<ConflictView>,
  frame: LocalizedFrame,
  _frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const height = getObjectDetailHeight(stored.lines.length)
  canvas.add(
    drawApiServerBox('api', translate({ key: 'scene.board.name' }), { x: 0, y: low - 6, w: 868, h: height + 12 }),
  )
  canvas.obstacles.push({
    x: 14,
    y: low + height / 2 - 14,
    w: 26 + measureText(translate({ key: 'scene.board.name' })),
    h: 28,
  })
  canvas.add(
    drawObjectDetail(stored, { x: 224, y: low, w: 420 }, stored.state === 'new' ? 'ink' : undefined),
    { sides: true },
    true,
  )
  people.forEach(({ id, name, paper }, at) => {
    canvas.add(drawPerson(id, name, at ? 824 : 0, top + 14))
    canvas.add(
      drawObjectDetail(
        paper,
        { x: at ? 528 : 60, y: top, w: width },
        paper.state === 'new' ? 'kube-apiserver' : undefined,
      ),
      {},
      true,
    )
  })
  if (frame.refusal) canvas.add(drawStatusError(frame.refusal, 0, 352))
  return canvas
}
