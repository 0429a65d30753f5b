import type { Translate } from '../../../../locales/translate.ts'
import type { Copies } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import { person, Scenery, server, sheet, sheetHeight } from '../inside/parts.ts'
import { refusalBelow, width } from './uprightParts.ts'

const [sheetWidth, top, lane] = [186, 62, 66]
/** Beside the API server's name. */
const left = width - 12 - sheetWidth

/** What two people hold of one object, side by side; below it, on the board, the object itself. */
export function copies(
  { paper: own, people }: Said<Copies>,
  frame: Frame,
  _frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const most = Math.max(...people.map(({ paper }) => sheetHeight(paper.lines.length)))
  const board = top + most + lane
  const height = sheetHeight(own.lines.length)
  scenery.put(server('api', translate({ key: 'scene.board.name' }), { x: 0, y: board, w: width, h: height + 12 }))
  scenery.put(
    sheet(own, { x: (left + 12) / 2 + 36, y: board + 6, w: sheetWidth }, own.state === 'new' ? 'ink' : undefined),
    {},
    true,
  )
  people.forEach(({ id, name, paper }, at) => {
    const x = at ? left : 12
    scenery.put(person(id, name, x + sheetWidth / 2 - 20, 0))
    scenery.put(
      sheet(paper, { x, y: top, w: sheetWidth }, paper.state === 'new' ? 'kube-apiserver' : undefined),
      {},
      true,
    )
  })
  if (frame.refusal)
    scenery.put(refusalBelow(frame.refusal, board + height + 20))
  return scenery
}
