/** A watch is a pipe that stays open, and an event is an envelope that travels through it. */
import type { Point } from '#base/geometry'
import type { Box, Motion, RenderedPart, Shape, Tween } from '#scenes/shapes'
import type { Lane } from './layout.ts'
import type { Span } from './timing.ts'
import { createBox, createOverlay, drawArrow, drawPod, fillBox, getCentre, wipe } from '#scenes/charts'
import { createPath, getColour, paper, round } from '#scenes/shapes'
import { getDirection, getLaneBox, listEnds } from './layout.ts'
import { getDuration } from './timing.ts'

export const PIPE_HEIGHT = 28
export const API_COLOUR = getColour('kube-apiserver')

const FLOW = { shaftWidth: PIPE_HEIGHT + 2, headLength: 22, headHalfWidth: 25 }
const ENVELOPE = { w: 72, h: 52, gap: 6, flapDepth: 28, sealRadius: 20, sealDrop: 2 }
/** An envelope's scale as it leaves or enters a card. */
const FOLDED = 0.3

export function drawWalls({ x, y, w, h }: Box): Shape {
  return createPath(`M${x} ${y}h${w}m0 ${h}h${-w}`, { stroke: API_COLOUR, width: 2, cap: 'butt' })
}

export function drawPipe(lane: Lane): Shape[] {
  const box = getLaneBox(lane, PIPE_HEIGHT)
  return [fillBox(box, { r: 0, fill: getColour('kube-apiserver', 'soft') }), drawWalls(box)]
}

/** The x coordinate at this distance before a lane's end. */
const getInset = ({ from, to }: Lane, distance: number) => to - Math.sign(to - from) * distance

/** The arrow that fills a pipe behind an envelope. */
export function drawFlow(lane: Lane, span: Span): [box: Box, shapes: Shape[], motion: Motion] {
  // The pipe's walls would show on both sides of the arrow's tip.
  const mask = getLaneBox({ ...lane, from: getInset(lane, FLOW.headLength) }, FLOW.shaftWidth + 2)
  const shapes = [fillBox(mask, { r: 0, fill: paper }), ...drawArrow(listEnds(lane), API_COLOUR, undefined, FLOW)]

  return [getLaneBox(lane, 2 * FLOW.headHalfWidth), shapes, wipe(getDirection(lane), span[0], getDuration(span))]
}

export function getEnvelopeBox([x, y]: Point): Box {
  return createBox(x - ENVELOPE.w / 2, y - ENVELOPE.h / 2, ENVELOPE.w, ENVELOPE.h)
}

/** Where an envelope comes to rest, just behind the arrowhead. */
export function getRestingPoint(lane: Lane): Point {
  return [getInset(lane, FLOW.headLength + ENVELOPE.gap + ENVELOPE.w / 2), lane.y]
}

/** The pod is its seal. */
export function drawEnvelope(box: Box, pod: string): Shape[] {
  const [x, y] = getCentre(box)
  const flap = `M${box.x + 2} ${box.y + 2}L${x} ${box.y + ENVELOPE.flapDepth}L${box.x + box.w - 2} ${box.y + 2}`

  return [
    fillBox(box, { r: 6, fill: paper, stroke: API_COLOUR, width: 3 }),
    createPath(flap, { stroke: API_COLOUR, width: 2.5 }),
    ...drawPod([x, y + ENVELOPE.sealDrop], ENVELOPE.sealRadius, pod, 'pending'),
  ]
}

/** The transform that puts a box's centre on a point. */
export function moveTo(box: Box, [x, y]: Point, scale = 1): string {
  const [centreX, centreY] = getCentre(box)
  return `translate(${round(x - centreX)}px, ${round(y - centreY)}px) scale(${scale})`
}

/** Shows a box at the start of a span, and moves it from a transform to its resting place. */
export function travelFrom(origin: string, [start, end]: Span): { tweens: Tween[] } {
  return {
    tweens: [
      ['opacity', '0', '1', start, start],
      ['transform', origin, 'none', start, end],
    ],
  }
}

/** The transform of an envelope that is still inside a card, or already. */
export const foldInto = (envelope: Box, card: Box): string => moveTo(envelope, getCentre(card), FOLDED)

/** An envelope that unfolds from a card and moves to a point. With a target, it goes on and folds into that. */
export function animateEnvelope(pod: string, source: Box, point: Point, span: Span, target?: Box): RenderedPart {
  const box = getEnvelopeBox(point)
  const [start, end] = span
  const arrival = target ? start + getDuration(span) / 2 : end

  const tweens: Tween[] = [['transform', foldInto(box, source), 'none', start, arrival]]
  if (target) tweens.push(['transform', 'none', foldInto(box, target), arrival, end])

  return createOverlay(box, drawEnvelope(box, pod), span, tweens)
}
