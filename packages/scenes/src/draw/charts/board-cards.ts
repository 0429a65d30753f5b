/** The cards that are pinned on the notice board. */
import type { Point } from '#base/geometry'
import type { Box, Shape } from '../shapes.ts'
import { createPath, edge, faint, getColour, getHexagonPathData, paper, red, served, soft } from '../shapes.ts'
import { centreLabel, createBox, drawPodHexagon, fillBox, getCentre, getSquare } from './chart-builder.ts'
import { drawUnreadyPod } from './unready-pod.ts'

export type PodState = 'ready' | 'unready' | 'lost' | 'pending' | 'terminating'

/** The band at the bottom of a card. */
export interface CardStatus {
  text: string
  colour: string
  isSolid?: boolean
}

export interface CardStyle {
  kind?: string
  status?: CardStatus
  border?: string
}

export const READY: CardStatus = { text: 'Ready', colour: served, isSolid: true }

const OUTLINES = {
  lost: { fill: getColour('failure', 'soft'), stroke: red },
  pending: { fill: paper, stroke: getColour('kubelet') },
  terminating: { stroke: soft },
}

export function drawPod(centre: Point, radius: number, name: string, state: PodState): Shape[] {
  if (state === 'unready') return drawUnreadyPod(centre, radius, name)
  if (state === 'ready')
    return drawPodHexagon(...centre, radius, name, getColour('kubelet'), getColour('kubelet', 'on'))

  const paint = OUTLINES[state]
  return [
    createPath(getHexagonPathData(...centre, radius), { ...paint, width: 2.5, dash: '7 5', cap: 'butt' }),
    centreLabel(getSquare(centre, radius), name, { size: Math.round(radius), weight: 700, fill: paint.stroke }),
  ]
}

const isLarge = ({ h }: Box) => h > 200
const getBandHeight = (box: Box) => (isLarge(box) ? 58 : 36)

/** What a card's name and its band leave free. */
export function getCardFace(box: Box, { kind, status }: CardStyle): Box {
  const top = kind && isLarge(box) ? 48 : 6
  return createBox(box.x, box.y + top, box.w, box.h - top - (status ? getBandHeight(box) : 0))
}

function drawBand(card: Box, { text, colour, isSolid }: CardStatus): Shape[] {
  const h = getBandHeight(card)
  const band = createBox(card.x, card.y + card.h - h, card.w, h)
  const size = Math.round(Math.min(0.11 * card.w + 6, 0.72 * h))

  return [
    isSolid
      ? fillBox(band, { r: 3, fill: colour })
      : createPath(`M${band.x} ${band.y}h${band.w}`, { stroke: faint, width: 1.5 }),
    centreLabel(band, text, { size, weight: 700, fill: isSolid ? paper : colour }),
  ]
}

export function drawPin(centre: Point): Shape {
  return fillBox(getSquare(centre, 7), { r: 7, fill: getColour('kube-apiserver'), stroke: paper, width: 2 })
}

/** A small card has its kind beside its contents. */
export function drawCard(box: Box, { kind, status, border }: CardStyle, contents: readonly Shape[]): Shape[] {
  const title = isLarge(box) ? createBox(box.x, box.y + 14, box.w, 36) : createBox(box.x + 4, box.y + 24, 62, 36)

  return [
    fillBox(box, { r: 5, fill: paper }),
    ...(kind ? [centreLabel(title, kind, { size: isLarge(box) ? 25 : 20, weight: 600, fill: soft })] : []),
    ...contents,
    ...(status ? drawBand(box, status) : []),
    fillBox(box, { r: 5, stroke: border ?? edge, width: border ? 3.5 : 1.5 }),
    drawPin([box.x + box.w / 2, box.y]),
  ]
}

export function drawPodCard(box: Box, name: string, state: PodState, style: CardStyle = {}): Shape[] {
  const face = getCardFace(box, style)
  const radius = Math.round(Math.min(0.45 * face.h, 0.38 * face.w))

  return drawCard(box, style, drawPod(getCentre(face), radius, name, state))
}
