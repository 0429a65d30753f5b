import type { Translate } from '../../../../locales/translate.ts'
import type { Gates } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import type { Hue } from '../shapes.ts'
import { piece } from '../drawing.ts'
import { widthOf } from '../letters.ts'
import { boardFill, box, cross, edge, hueOf, paper, path, red, soft, symbol, tick, twoLines, words } from '../shapes.ts'
import { sign, signWidth } from '../signs.ts'
import { refusal, Scenery, sheet } from './parts.ts'

const [top, foot, gateY, paperY, paperWidth] = [34, 320, 46, 114, 160]

/**
 * The API server's gates in a row; the object itself goes through them, and stands before the next one that is closed.
 */
export function gates(
  { gates, paper: own, outcome }: Said<Gates>,
  frame: Frame,
  _frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const blue = hueOf('kube-apiserver')
  const isStored = frame.messages?.some(({ to }) => to === 'etcd') ?? false
  const onGreen = hueOf('etcd', isStored ? 'on' : undefined)
  scenery.put(piece('etcd', { x: 0, y: foot, w: 868, h: 34 }, [
    path(`M0 ${foot - 14}v36a12 12 0 0 0 12 12h844a12 12 0 0 0 12 -12v-36z`, {
      fill: hueOf('etcd', isStored ? undefined : 'soft'),
      stroke: hueOf('etcd'),
      width: 1.5,
    }),
    symbol('etcd', 12, foot + 8, 18, onGreen),
    words(36, foot + 23, 'etcd', { fill: onGreen, weight: 650 }),
  ]))
  scenery.put(piece('api', { x: 0, y: top, w: 868, h: foot - top }, [
    box(0, top, 868, foot - top, { r: 12, fill: boardFill, stroke: blue, width: 1.5 }),
    symbol('kube-apiserver', 12, foot - 34, 18, blue),
    words(34, foot - 19, translate({ key: 'scene.board.name' }), { fill: blue, weight: 650 }),
  ]))

  let x = 110
  const closed: number[] = []
  for (const { id, name, state, finds } of gates) {
    const lines = widthOf(name) > 130 ? twoLines(name) : [name]
    const w = Math.ceil(Math.max(...lines.map(line => widthOf(line, 18, 600)))) + 16
    const middle = x + w / 2
    const isOpen = state === 'passed' || state === 'now'
    const isBad = state === 'refuses'
    const fill = isBad ? red : state === 'now' ? blue : paper
    const text = isBad ? hueOf('failure', 'on') : state === 'now' ? hueOf('kube-apiserver', 'on') : isOpen ? blue : soft
    if (!isOpen)
      closed.push(middle)
    scenery.put(piece(id, { x, y: gateY, w, h: 232 }, [
      ...(isOpen
        ? []
        : [
            path(`M${middle} ${gateY + 48}V${foot - 44}`, {
              stroke: isBad ? red : edge,
              width: isBad ? 8 : 3,
              cap: 'butt',
            }),
          ]),
      box(x, gateY, w, 48, { r: 6, fill, stroke: isBad ? red : isOpen ? blue : edge, width: 1.5 }),
      ...lines.map((line, at) =>
        words(middle, gateY + 30 + (at - (lines.length - 1) / 2) * 18.5, line, {
          anchor: 'middle',
          weight: 600,
          fill: text,
        })),
      ...(isOpen
        ? [
            path(`M${middle - 11} ${gateY + 54}a11 11 0 1 1 22 0a11 11 0 1 1 -22 0z`, {
              fill: paper,
              stroke: blue,
              width: 2,
            }),
            tick(middle, gateY + 54, blue, 10),
          ]
        : isBad
          ? cross(middle, gateY + 54)
          : []),
      ...(finds
        ? twoLines(finds).map((line, at) =>
            words(middle, gateY + 86 + at * 19, line, { anchor: 'middle', weight: 650, fill: blue }),
          )
        : []),
    ], boardFill))
    scenery.obstacles.push({ x, y: gateY, w, h: 66 })
    x += w + 4
  }
  // Between two steps in which something is sent, the way that the object has come.
  const isUnderWay = !frame.messages?.length
  const at = closed.length ? closed[0]! - 12 - paperWidth : 868 - 12 - paperWidth
  const by: Hue | undefined
    = own.state === 'new' ? 'etcd' : (own.lines.find(({ by }) => by && by !== 'user')?.by as Hue | undefined)
  if (outcome) {
    scenery.put(
      piece('outcome', { x: at, y: foot - 34, w: paperWidth, h: 20 }, [
        words(at + paperWidth / 2, foot - 19, outcome, { anchor: 'middle', weight: 650, fill: blue }),
      ]),
    )
  }
  if (isUnderWay) {
    scenery.put(
      piece('way', { x: 52, y: top, w: at - 52, h: 130 }, [
        path(`M52 ${top + 17}V${paperY + 39}a9 9 0 0 0 9 9H${at}`, { stroke: edge, width: 2 }),
      ]),
    )
  }
  scenery.put(sheet(own, { x: at, y: paperY, w: paperWidth }, by), { sides: true })
  const acts = frame.messages?.some(({ from }) => from === 'kubectl')
  scenery.put(
    sign(
      'kubectl',
      ['kubectl'],
      { x: 0, y: top - 17, w: signWidth(['kubectl']), h: 34 },
      { state: acts ? 'writes' : 'pale', boxed: true },
    ),
  )
  if (frame.refusal)
    scenery.put(refusal(frame.refusal, 154, foot - 19))
  return scenery
}
