import type { Translate } from '../../../../locales/translate.ts'
import type { Gates } from '../../../../scenes/inside.ts'
import type { Frame } from '../drawing.ts'
import type { Said } from '../said.ts'
import type { Hue } from '../shapes.ts'
import { piece } from '../drawing.ts'
import { Scenery, sheet, sheetHeight } from '../inside/parts.ts'
import { boardFill, box, cross, edge, hueOf, paper, path, red, soft, symbol, tick, words } from '../shapes.ts'
import { sign } from '../signs.ts'
import { linesOf, refusalBelow, width } from './uprightParts.ts'

const [top, gateHeight, pitch] = [92, 48, 62]
/** Below the last gate: the API server's name, beside which the object has room as well. */
const foot = 46
const gate = { x: 12, w: 222 }
const object = { x: 256, w: 166 }
/** Below an object that is stored: the arrow into etcd. */
const arrow = 40

/** The API server's gates as a column; the object stands beside the one that looks at it, and in the end above etcd. */
export function gates(
  { gates, paper: own, outcome }: Said<Gates>,
  frame: Frame,
  _frames: readonly Frame[],
  translate: Translate,
): Scenery {
  const scenery = new Scenery()
  const blue = hueOf('kube-apiserver')
  const gateY = (at: number) => top + 14 + at * pitch
  const bottom = gateY(gates.length) + foot - 14
  const isStored = frame.messages?.some(({ to }) => to === 'etcd') ?? false
  const onGreen = hueOf('etcd', isStored ? 'on' : undefined)
  scenery.put(piece('etcd', { x: 0, y: bottom, w: width, h: 36 }, [
    path(`M0 ${bottom - 14}v38a12 12 0 0 0 12 12h${width - 24}a12 12 0 0 0 12 -12v-38z`, {
      fill: hueOf('etcd', isStored ? undefined : 'soft'),
      stroke: hueOf('etcd'),
      width: 1.5,
    }),
    symbol('etcd', 12, bottom + 9, 18, onGreen),
    words(36, bottom + 24.5, 'etcd', { fill: onGreen, weight: 650 }),
  ]))
  scenery.put(piece('api', { x: 0, y: top, w: width, h: bottom - top }, [
    box(0, top, width, bottom - top, { r: 12, fill: boardFill, stroke: blue, width: 1.5 }),
    symbol('kube-apiserver', 14, bottom - 31, 18, blue),
    words(38, bottom - 16, translate({ key: 'scene.board.name' }), { fill: blue, weight: 650 }),
  ]))
  gates.forEach(({ id, name, state, finds }, at) => {
    const y = gateY(at)
    const isOpen = state === 'passed' || state === 'now'
    const isBad = state === 'refuses'
    const fill = isBad ? red : state === 'now' ? blue : paper
    const text = isBad ? hueOf('failure', 'on') : state === 'now' ? hueOf('kube-apiserver', 'on') : isOpen ? blue : soft
    const [x, middle] = [gate.x + gate.w, y + gateHeight / 2]
    scenery.put(piece(id, { ...gate, y, h: gateHeight }, [
      box(gate.x, y, gate.w, gateHeight, { r: 6, fill, stroke: isBad ? red : isOpen ? blue : edge, width: 1.5 }),
      words(gate.x + 14, middle + (finds ? -3.5 : 6.5), name, { weight: 600, fill: text }),
      ...(finds ? [words(gate.x + 14, middle + 16, finds, { weight: 650, fill: text })] : []),
      ...(isOpen
        ? [
            path(`M${x - 11} ${middle}a11 11 0 1 1 22 0a11 11 0 1 1 -22 0z`, { fill: paper, stroke: blue, width: 2 }),
            tick(x, middle, blue, 10),
          ]
        : isBad
          ? cross(x, middle)
          : []),
    ], boardFill), {}, true)
  })

  const height = sheetHeight(own.lines.length)
  const now = gates.findIndex(({ state }) => state === 'now' || state === 'refuses')
  const reached = now < 0 ? gates.findLastIndex(({ state }) => state === 'passed') : now
  const y = Math.min(gateY(Math.max(0, reached)), bottom - (outcome ? 54 : arrow) - height)
  const by: Hue | undefined
    = own.state === 'new' ? 'etcd' : (own.lines.find(({ by }) => by && by !== 'user')?.by as Hue | undefined)
  scenery.put(sheet(own, { ...object, y }, by))
  if (outcome) {
    scenery.put(
      piece(
        'outcome',
        { ...object, y: y + height + 6, h: 20 },
        linesOf(outcome).map((line, at) =>
          words(object.x + object.w / 2, y + height + 22 + at * 20, line, {
            anchor: 'middle',
            weight: 650,
            fill: blue,
          })),
      ),
    )
  }
  const acts = frame.messages?.some(({ from }) => from === 'kubectl')
  scenery.put(
    sign('kubectl', ['kubectl'], { ...object, y: 0, h: 44 }, { state: acts ? 'writes' : 'pale', boxed: true }),
  )
  if (frame.refusal)
    scenery.put(refusalBelow(frame.refusal, bottom + 44))
  return scenery
}
