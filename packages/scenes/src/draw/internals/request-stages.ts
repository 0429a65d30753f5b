import type { Translate } from '#client/translate'
import type { RequestStagesView } from '../../frames/detail-views.ts'
import type { LocalizedFrame } from '../drawing-pieces.ts'
import type { Localized } from '../localize.ts'
import type { Hue } from '../shapes.ts'
import { drawBadge, getBadgeWidth } from '../component-badges.ts'
import { createPiece } from '../drawing-pieces.ts'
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
  splitInTwoLines,
} from '../shapes.ts'
import { measureText } from '../text-metrics.ts'
import { drawObjectDetail, drawStatusError, PieceCanvas } from './piece-canvas.ts'

const [top, foot, gateY, paperY, paperWidth] = [34, 320, 46, 114, 160]

/** Draws the API server's request stages as a row of gates. The object waits before the next closed one. */
export function drawRequestStages(
  { gates, paper: object, outcome }: Localized<RequestStagesView>,
  frame: LocalizedFrame,
  _frames: readonly LocalizedFrame[],
  translate: Translate,
): PieceCanvas {
  const canvas = new PieceCanvas()
  const blue = getColour('kube-apiserver')
  const isStored = frame.messages?.some(({ to }) => to === 'etcd') ?? false
  const onGreen = getColour('etcd', isStored ? 'on' : undefined)
  canvas.add(
    createPiece('etcd', { x: 0, y: foot, w: 868, h: 34 }, [
      createPath(`M0 ${foot - 14}v36a12 12 0 0 0 12 12h844a12 12 0 0 0 12 -12v-36z`, {
        fill: getColour('etcd', isStored ? undefined : 'soft'),
        stroke: getColour('etcd'),
        width: 1.5,
      }),
      createSymbol('etcd', 12, foot + 8, 18, onGreen),
      createText(36, foot + 23, 'etcd', { fill: onGreen, weight: 650 }),
    ]),
  )
  canvas.add(
    createPiece('api', { x: 0, y: top, w: 868, h: foot - top }, [
      createRect(0, top, 868, foot - top, { r: 12, fill: apiServerFill, stroke: blue, width: 1.5 }),
      createSymbol('kube-apiserver', 12, foot - 34, 18, blue),
      createText(34, foot - 19, translate({ key: 'scene.board.name' }), { fill: blue, weight: 650 }),
    ]),
  )

  let x = 110
  const closed: number[] = []
  for (const { id, name, state, finds } of gates) {
    const lines = measureText(name) > 130 ? splitInTwoLines(name) : [name]
    const w = Math.ceil(Math.max(...lines.map(line => measureText(line, 18, 600)))) + 16
    const middle = x + w / 2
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
    if (!isOpen) closed.push(middle)
    canvas.add(
      createPiece(
        id,
        { x, y: gateY, w, h: 232 },
        [
          ...(isOpen
            ? []
            : [
                createPath(`M${middle} ${gateY + 48}V${foot - 44}`, {
                  stroke: isBad ? red : edge,
                  width: isBad ? 8 : 3,
                  cap: 'butt',
                }),
              ]),
          createRect(x, gateY, w, 48, { r: 6, fill, stroke: isBad ? red : isOpen ? blue : edge, width: 1.5 }),
          ...lines.map((line, at) =>
            createText(middle, gateY + 30 + (at - (lines.length - 1) / 2) * 18.5, line, {
              anchor: 'middle',
              weight: 600,
              fill: text,
            }),
          ),
          ...(isOpen
            ? [
                createPath(`M${middle - 11} ${gateY + 54}a11 11 0 1 1 22 0a11 11 0 1 1 -22 0z`, {
                  fill: paper,
                  stroke: blue,
                  width: 2,
                }),
                createTick(middle, gateY + 54, blue, 10),
              ]
            : isBad
              ? createCross(middle, gateY + 54)
              : []),
          ...(finds
            ? splitInTwoLines(finds).map((line, at) =>
                createText(middle, gateY + 86 + at * 19, line, { anchor: 'middle', weight: 650, fill: blue }),
              )
            : []),
        ],
        apiServerFill,
      ),
    )
    canvas.obstacles.push({ x, y: gateY, w, h: 66 })
    x += w + 4
  }
  // In steps without messages, show the object's path so far.
  const isUnderWay = !frame.messages?.length
  const at = closed.length ? closed[0]! - 12 - paperWidth : 868 - 12 - paperWidth
  const by: Hue | undefined =
    object.state === 'new' ? 'etcd' : (object.lines.find(({ by }) => by && by !== 'user')?.by as Hue | undefined)
  if (outcome) {
    canvas.add(
      createPiece('outcome', { x: at, y: foot - 34, w: paperWidth, h: 20 }, [
        createText(at + paperWidth / 2, foot - 19, outcome, { anchor: 'middle', weight: 650, fill: blue }),
      ]),
    )
  }
  if (isUnderWay) {
    canvas.add(
      createPiece('way', { x: 52, y: top, w: at - 52, h: 130 }, [
        createPath(`M52 ${top + 17}V${paperY + 39}a9 9 0 0 0 9 9H${at}`, { stroke: edge, width: 2 }),
      ]),
    )
  }
  canvas.add(drawObjectDetail(object, { x: at, y: paperY, w: paperWidth }, by), { sides: true })
  const acts = frame.messages?.some(({ from }) => from === 'kubectl')
  canvas.add(
    drawBadge(
      'kubectl',
      ['kubectl'],
      { x: 0, y: top - 17, w: getBadgeWidth(['kubectl']), h: 34 },
      { state: acts ? 'writes' : 'pale', boxed: true },
    ),
  )
  if (frame.refusal) canvas.add(drawStatusError(frame.refusal, 154, foot - 19))
  return canvas
}
