import type { Translate } from '#client/translate'
import type { RequestStagesView } from '../../frames/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Hue } from '../shapes.ts'
import { drawBadge } from '../component-badges.ts'
import { createPiece } from '../drawing-pieces.ts'
import { drawObjectDetail, getObjectDetailHeight, PieceCanvas } from '../internals/piece-canvas.ts'
import {
  apiServerFill,
  createCross,
  createPath,
  createRect,
  createSymbol,
  createText,
  createTick,
  edge,
  getColour,
  paper,
  red,
  soft,
} from '../shapes.ts'
import { drawWrappedStatusError, width, wrapName } from './drawing-helpers.ts'

const [top, gateHeight, pitch] = [92, 48, 62]
/** Room below the last gate for the API server's name and the object. */
const foot = 46
const gate = { x: 12, w: 222 }
const object = { x: 256, w: 166 }
/** Room below a stored object for the arrow to etcd. */
const arrow = 40

/**
 * Draws the API server's request stages as a column of gates. The object sits beside the current one and ends above
 * etcd.
 */
export function drawPortraitRequestStages(
  { gates, paper: stored, outcome }: Localized<RequestStagesView>,
  frame: LocalizedFrame,
  _frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const blue = getColour('kube-apiserver')
  const getGateY = (at: number) => top + 14 + at * pitch
  const bottom = getGateY(gates.length) + foot - 14
  const isStored = frame.messages?.some(({ to }) => to === 'etcd') ?? false
  const onGreen = getColour('etcd', isStored ? 'on' : undefined)
  canvas.add(
    createPiece('etcd', { x: 0, y: bottom, w: width, h: 36 }, [
      createPath(`M0 ${bottom - 14}v38a12 12 0 0 0 12 12h${width - 24}a12 12 0 0 0 12 -12v-38z`, {
        fill: getColour('etcd', isStored ? undefined : 'soft'),
        stroke: getColour('etcd'),
        width: 1.5,
      }),
      createSymbol('etcd', 12, bottom + 9, 18, onGreen),
      createText(36, bottom + 24.5, 'etcd', { fill: onGreen, weight: 650 }),
    ]),
  )
  canvas.add(
    createPiece('api', { x: 0, y: top, w: width, h: bottom - top }, [
      createRect(0, top, width, bottom - top, { r: 12, fill: apiServerFill, stroke: blue, width: 1.5 }),
      createSymbol('kube-apiserver', 14, bottom - 31, 18, blue),
      createText(38, bottom - 16, translate({ key: 'scene.board.name' }), { fill: blue, weight: 650 }),
    ]),
  )
  gates.forEach(({ id, name, state, finds }, at) => {
    const y = getGateY(at)
    const isOpen = state === 'passed' || state === 'now'
    const isBad = state === 'refuses'
    const fill = isBad ? red : state === 'now' ? blue : paper
    const text = isBad
      ? getColour('failure', 'on')
      : state === 'now'
        ? getColour('kube-apiserver', 'on')
        : isOpen
          ? blue
          : soft
    const [x, middle] = [gate.x + gate.w, y + gateHeight / 2]
    canvas.add(
      createPiece(
        id,
        { ...gate, y, h: gateHeight },
        [
          createRect(gate.x, y, gate.w, gateHeight, {
            r: 6,
            fill,
            stroke: isBad ? red : isOpen ? blue : edge,
            width: 1.5,
          }),
          createText(gate.x + 14, middle + (finds ? -3.5 : 6.5), name, { weight: 600, fill: text }),
          ...(finds ? [createText(gate.x + 14, middle + 16, finds, { weight: 650, fill: text })] : []),
          ...(isOpen
            ? [
                createPath(`M${x - 11} ${middle}a11 11 0 1 1 22 0a11 11 0 1 1 -22 0z`, {
                  fill: paper,
                  stroke: blue,
                  width: 2,
                }),
                createTick(x, middle, blue, 10),
              ]
            : isBad
              ? createCross(x, middle)
              : []),
        ],
        apiServerFill,
      ),
      {},
      true,
    )
  })

  const height = getObjectDetailHeight(stored.lines.length)
  const now = gates.findIndex(({ state }) => state === 'now' || state === 'refuses')
  const reached = now < 0 ? gates.findLastIndex(({ state }) => state === 'passed') : now
  const y = Math.min(getGateY(Math.max(0, reached)), bottom - (outcome ? 54 : arrow) - height)
  const by: Hue | undefined =
    stored.state === 'new' ? 'etcd' : (stored.lines.find(({ by }) => by && by !== 'user')?.by as Hue | undefined)
  canvas.add(drawObjectDetail(stored, { ...object, y }, by))
  if (outcome) {
    canvas.add(
      createPiece(
        'outcome',
        { ...object, y: y + height + 6, h: 20 },
        wrapName(outcome).map((line, at) =>
          createText(object.x + object.w / 2, y + height + 22 + at * 20, line, {
            anchor: 'middle',
            weight: 650,
            fill: blue,
          }),
        ),
      ),
    )
  }
  const acts = frame.messages?.some(({ from }) => from === 'kubectl')
  canvas.add(
    drawBadge('kubectl', ['kubectl'], { ...object, y: 0, h: 44 }, { state: acts ? 'writes' : 'pale', boxed: true }),
  )
  if (frame.refusal) canvas.add(drawWrappedStatusError(frame.refusal, bottom + 44))
  return canvas
}
