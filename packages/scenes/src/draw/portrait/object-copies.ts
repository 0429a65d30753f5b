import type { Translate } from '#client/translate'
import type { ConflictView } from '../../frames/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import {
  drawApiServerBox,
  drawObjectDetail,
  drawPerson,
  getObjectDetailHeight,
  PieceCanvas,
} from '../internals/piece-canvas.ts'
import { drawWrappedStatusError, width } from './drawing-helpers.ts'

const [sheetWidth, top, lane] = [186, 62, 66]
/** Beside the API server's name. */
const left = width - 12 - sheetWidth

/** Draws two users' copies side by side, above the stored object. */
export function drawPortraitObjectCopies(
  { paper: stored, people }: Localized<ConflictView>,
  frame: LocalizedFrame,
  _frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const maxHeight = Math.max(...people.map(({ paper }) => getObjectDetailHeight(paper.lines.length)))
  const apiServer = top + maxHeight + lane
  const height = getObjectDetailHeight(stored.lines.length)
  canvas.add(
    drawApiServerBox('api', translate({ key: 'scene.board.name' }), { x: 0, y: apiServer, w: width, h: height + 12 }),
  )
  canvas.add(
    drawObjectDetail(
      stored,
      { x: (left + 12) / 2 + 36, y: apiServer + 6, w: sheetWidth },
      stored.state === 'new' ? 'ink' : undefined,
    ),
    {},
    true,
  )
  people.forEach(({ id, name, paper }, at) => {
    const x = at ? left : 12
    canvas.add(drawPerson(id, name, x + sheetWidth / 2 - 20, 0))
    canvas.add(
      drawObjectDetail(paper, { x, y: top, w: sheetWidth }, paper.state === 'new' ? 'kube-apiserver' : undefined),
      {},
      true,
    )
  })
  if (frame.refusal) canvas.add(drawWrappedStatusError(frame.refusal, apiServer + height + 20))
  return canvas
}
