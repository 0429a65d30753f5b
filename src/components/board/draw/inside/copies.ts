import type { Translate } from '../../../../locales/translate.ts'
import type { Copies } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import { widthOf } from '../letters.ts'
import { person, refusal, Scenery, server, sheet, sheetHeight } from './parts.ts'

const [width, top, low] = [186, 4, 198]

/** One object on the board, and above it what two people hold of it. */
export function copies(
  { paper: own, people }: Said<Copies>,
  frame: Frame,
  _frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const height = sheetHeight(own.lines.length)
  scenery.put(server('api', translate({ key: 'scene.board.name' }), { x: 0, y: low - 6, w: 868, h: height + 12 }))
  scenery.obstacles.push({
    x: 14,
    y: low + height / 2 - 14,
    w: 26 + widthOf(translate({ key: 'scene.board.name' })),
    h: 28,
  })
  scenery.put(sheet(own, { x: 341, y: low, w: width }, own.state === 'new' ? 'ink' : undefined), { sides: true }, true)
  people.forEach(({ id, name, paper }, at) => {
    scenery.put(person(id, name, at ? 828 : 0, top + 14))
    scenery.put(
      sheet(paper, { x: at ? 622 : 60, y: top, w: width }, paper.state === 'new' ? 'kube-apiserver' : undefined),
      {},
      true,
    )
  })
  if (frame.refusal)
    scenery.put(refusal(frame.refusal, 0, 346))
  return scenery
}
