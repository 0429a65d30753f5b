import type { Translate } from '../../../../locales/translate.ts'
import type { Machine } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import { card, cardHeight, cardWidth } from '../cards.ts'
import { piece } from '../drawing.ts'
import { podOf } from '../inside/oneNode.ts'
import { Scenery, server } from '../inside/parts.ts'
import { widthOf } from '../letters.ts'
import { vessel } from '../nodes.ts'
import { boardFill, box, hueOf, ink, paper, soft, symbol, twoLines, words } from '../shapes.ts'
import { sign, signWidth } from '../signs.ts'
import { idsOf } from '../turns.ts'
import { linesOf, width } from './uprightParts.ts'

const boardHeight = 66
const walls = { x: 4, y: 106, w: 316, h: 330 }
/** Below each other: the kubelet, the runtime that it asks, the pod that hangs from it. */
const [middle, kubeletTop, runtimeTop, podY] = [172, 122, 222, 356]
const registryWidth = 104

/** One node from near, from top to bottom: its card, its kubelet, whom that asks, and the pod that comes of it. */
export function oneNode(
  { node, card: own, pod, habit }: Said<Machine>,
  frame: Frame,
  frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const [kubelet, runtime] = [node, `${node}/containerd`]
  const acts = (id: string) =>
    frame.messages?.some(({ from, to }) => [...idsOf(from), ...idsOf(to)].includes(id)) ?? false
  const boardName = translate({ key: 'scene.board.name' })
  scenery.put(server('api', boardName, { x: 0, y: 0, w: width, h: boardHeight }))
  const cardW = Math.max(
    ...frames.map(({ inside }) => (inside?.program === 'machine' ? cardWidth(inside.card, true) : 0)),
  )
  scenery.put(
    { ...card(own, { x: 54 + widthOf(boardName), y: 6, w: cardW, h: cardHeight.flat }, true), ground: boardFill },
    {},
    true,
  )
  scenery.put({ ...vessel({ id: node }, walls, { acts: false, isOpen: true }), id: 'walls' })

  const name = translate({ key: 'scene.writer.kubelet' })
  const kubeletW = signWidth([name])
  scenery.put(
    {
      ...sign(
        'kubelet',
        [name],
        { x: middle - kubeletW / 2, y: kubeletTop, w: kubeletW, h: 40 },
        { state: acts(kubelet) ? 'writes' : 'pale', boxed: true },
      ),
      id: kubelet,
    },
    {},
    true,
  )
  if (habit) {
    const right = middle - kubeletW / 2 - 8
    scenery.put(
      piece(
        'habit',
        { x: walls.x + 4, y: kubeletTop - 9, w: right - walls.x - 4, h: 62 },
        linesOf(habit, true).map((line, at) =>
          words(right, kubeletTop + 7 + at * 20, line, { anchor: 'end', weight: 650, fill: hueOf('kubelet') })),
        paper,
      ),
    )
  }
  const lines = twoLines(translate({ key: 'scene.writer.container-runtime' }))
  // What the registry sends has its size written between the two.
  const runtimeW = signWidth(lines) - 6
  const place = { x: middle - runtimeW / 2, y: runtimeTop, w: runtimeW, h: 44 }
  const runtimeSign = sign('container-runtime', lines, place, { state: acts(runtime) ? 'writes' : 'pale', boxed: true })
  scenery.put(
    {
      ...runtimeSign,
      id: runtime,
      shapes: [...(pod ? podOf(pod, { x: middle, y: podY, top: runtimeTop + 44 }) : []), ...runtimeSign.shapes],
    },
    { ...place, sides: true },
    true,
  )

  const isAsked = acts('registry')
  const hue = isAsked ? ink : soft
  const x = width - registryWidth
  scenery.put(piece('registry', { x, y: runtimeTop, w: registryWidth, h: 44 }, [
    box(x + 1, runtimeTop, registryWidth - 2, 44, { fill: paper, stroke: hue, width: isAsked ? 2 : 1.5 }),
    symbol('internet', x + 11, runtimeTop + 13, 18, hue),
    words(x + 34, runtimeTop + 28, translate({ key: 'scene.board.registry' }), {
      fill: hue,
      weight: isAsked ? 650 : 500,
    }),
  ], paper), { sides: true })
  return scenery
}
