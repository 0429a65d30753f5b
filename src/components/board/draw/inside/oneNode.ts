import type { Translate } from '../../../../locales/translate.ts'
import type { Machine } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import { card, cardHeight, cardWidth } from '../cards.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import { vessel } from '../nodes.ts'
import { looks } from '../pods.ts'
import { boardFill, box, cross, hexagon, hueOf, ink, paper, path, soft, symbol, twoLines, words } from '../shapes.ts'
import { sign, signWidth } from '../signs.ts'
import { idsOf } from '../turns.ts'
import { Scenery, server } from './parts.ts'

const boardHeight = 66
const walls = { x: 70, y: 112, w: 560, h: 222 }
const [signTop, kubeletX] = [132, 162]
/** The runtime's middle, below which hangs the pod that it has made. */
const [runtimeX, podY, podRadius] = [524, 258, 68]

/** One node from near: whom its kubelet hears, whom it asks, and the pod that comes of it. */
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
  scenery.put(server('api', boardName, { x: 0, y: 0, w: 868, h: boardHeight }))
  const cardW = Math.max(
    ...frames.map(({ inside }) => (inside?.program === 'machine' ? cardWidth(inside.card, true) : 0)),
  )
  scenery.put(
    {
      ...card(own, { x: 52 + widthOf(boardName, 18, 650), y: 6, w: cardW, h: cardHeight.flat }, true),
      ground: boardFill,
    },
    {},
    true,
  )
  scenery.put({ ...vessel({ id: node }, walls, { acts: false, isOpen: true }), id: 'walls' })

  const name = translate({ key: 'scene.writer.kubelet' })
  scenery.put(
    {
      ...sign(
        'kubelet',
        [name],
        { x: kubeletX, y: signTop, w: signWidth([name]), h: 44 },
        { state: acts(kubelet) ? 'writes' : 'pale', boxed: true },
      ),
      id: kubelet,
    },
    { sides: true },
    true,
  )
  if (habit) {
    scenery.put(
      piece(
        'habit',
        { x: walls.x + 4, y: signTop + 48, w: 240, h: 22 },
        [
          words(kubeletX + signWidth([name]) / 2, signTop + 66, habit, {
            anchor: 'middle',
            weight: 650,
            fill: hueOf('kubelet'),
          }),
        ],
        paper,
      ),
    )
  }

  const lines = twoLines(translate({ key: 'scene.writer.container-runtime' }))
  const runtimeW = signWidth(lines)
  const place = { x: runtimeX - runtimeW / 2, y: signTop, w: runtimeW, h: 44 }
  const runtimeSign = sign('container-runtime', lines, place, { state: acts(runtime) ? 'writes' : 'pale', boxed: true })
  scenery.put(
    {
      ...runtimeSign,
      id: runtime,
      shapes: [...(pod ? podOf(pod, { x: runtimeX, y: podY, top: signTop + 44 }) : []), ...runtimeSign.shapes],
    },
    { ...place, sides: true },
    true,
  )

  const isAsked = acts('registry')
  const hue = isAsked ? ink : soft
  scenery.put(piece('registry', { x: 752, y: signTop, w: 116, h: 44 }, [
    box(752, signTop, 116, 44, { fill: paper, stroke: hue, width: isAsked ? 2 : 1.5 }),
    symbol('internet', 764, signTop + 13, 18, hue),
    words(788, signTop + 28, translate({ key: 'scene.board.registry' }), { fill: hue, weight: isAsked ? 650 : 500 }),
  ], paper))
  return scenery
}

/** A pod and the program in it: dashed as long as nothing runs there. `top`: where what holds it ends, px. */
export function podOf(
  { name, address, container }: NonNullable<Said<Machine>['pod']>,
  { x, y, top }: { x: number, y: number, top: number },
) {
  const look = looks[container?.state ?? 'starting']
  const tile = { x: x - 38, y: y - 2, w: 76, h: 32 }
  return [
    path(`M${x} ${top}V${y - podRadius}`, { stroke: hueOf('container-runtime'), width: 2 }),
    path(hexagon(x, y, podRadius), {
      fill: look.fill,
      stroke: look.stroke,
      width: 2.5,
      ...(look.dash && { dash: look.dash }),
    }),
    words(x, y - 18, name, { anchor: 'middle', weight: 650, fill: look.text }),
    ...(container
      ? [
          box(tile.x, tile.y, tile.w, tile.h, { r: 5, fill: paper, stroke: look.stroke, width: 2 }),
          words(x, tile.y + 22, container.name, {
            anchor: 'middle',
            weight: 650,
            fill: container.state === 'dead' ? look.text : ink,
          }),
          ...(container.state === 'dead' ? cross(tile.x + tile.w, tile.y) : []),
        ]
      : []),
    words(x - podRadius - 4, y + 6, address, { anchor: 'end', weight: 650, fill: soft }),
  ]
}
