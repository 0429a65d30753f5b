/** The shapes of watch events, which travel as pointed boxes called tokens, and of the streams that carry them. */
import type { PodEvent } from '../../../../scenes/chart-types.ts'
import type { Writer } from '../../../../scenes/program-by-writer.ts'
import type { Box, Shape } from '../../shapes.ts'
import { createPath, edge, getColour, ink, paper, raised } from '../../shapes.ts'
import { createBox, createLabel, drawArrow, fillBox } from '../chart-builder.ts'

type TokenText = [title: string, detail: string]
type TokenColours = Record<'fill' | 'title' | 'detail', string>

export const TOKEN = { w: 164, h: 56, tip: 16 }
export const BARRIER = { w: 10, overhang: 4 }
/** The box of an arrow with a label below it. */
export const ARROW_BOX = { halfWidth: 12, heightWithLabel: 46 }

const RADIUS = 8
const INSET = 4
/** From the middle of a token. */
const BASELINE = { title: -3, detail: 19 }
const CHEVRON = { w: 8, halfHeight: 7 }

function getTokenColours(program: Writer, isSolid: boolean): TokenColours {
  const colour = getColour(program)
  const contrast = getColour(program, 'on')
  return isSolid ? { fill: colour, title: contrast, detail: contrast } : { fill: paper, title: colour, detail: ink }
}

function drawTokenText({ x, y, w, h }: Box, [title, detail]: TokenText, colours: TokenColours): Shape[] {
  const centreX = x + w / 2
  const centreY = y + h / 2
  const style = { anchor: 'middle', mono: true, maxWidth: w - INSET } as const

  return [
    createLabel(centreX, centreY + BASELINE.title, title, { ...style, size: 23, weight: 800, fill: colours.title }),
    createLabel(centreX, centreY + BASELINE.detail, detail, { ...style, fill: colours.detail }),
  ]
}

export function getTokenOutline({ x, y, w, h }: Box): string {
  const edgeLength = w - TOKEN.tip - RADIUS
  const tip = `l${TOKEN.tip} ${h / 2}l${-TOKEN.tip} ${h / 2}`
  const roundedBack = `q-${RADIUS} 0-${RADIUS}-${RADIUS}v${2 * RADIUS - h}q0-${RADIUS} ${RADIUS}-${RADIUS}`

  return `M${x + RADIUS} ${y}h${edgeLength}${tip}h${-edgeLength}${roundedBack}z`
}

/** A message that points in its direction of travel. */
export function drawToken(box: Box, text: TokenText, sender: Writer, isSolid: boolean): Shape[] {
  const { x, y, w, h } = box
  const stroke = getColour(sender)
  const colours = getTokenColours(sender, isSolid)

  return [
    // The stretch of the stream that the token covers.
    createPath(`M${x + INSET} ${y + h / 2}h${w - 2 * INSET}`, { stroke, width: 2 }),
    createPath(getTokenOutline(box), { fill: colours.fill, stroke, width: 3 }),
    ...drawTokenText({ ...box, w: w - TOKEN.tip + INSET }, text, colours),
  ]
}

function describeEvent(pod: string, { type, revision }: PodEvent): TokenText {
  return [type, `pod/${pod} rv ${revision}`]
}

/** ADDED is solid and other types are outlined, so that the audience can tell them apart from a distance. */
function isSolidEvent({ type }: PodEvent): boolean {
  return type === 'ADDED'
}

export function drawEventToken(box: Box, pod: string, event: PodEvent): Shape[] {
  return drawToken(box, describeEvent(pod, event), 'kube-apiserver', isSolidEvent(event))
}

/** The latest event has the colours of its token, and older ones are dimmed. */
export function drawCachedEvent(box: Box, pod: string, event: PodEvent, isLatest: boolean): Shape[] {
  const colour = getColour('kube-apiserver')
  const dimmed = { fill: getColour('kube-apiserver', 'soft'), title: colour, detail: colour }
  const colours = isLatest ? getTokenColours('kube-apiserver', isSolidEvent(event)) : dimmed
  const border = isLatest ? { stroke: colour, width: 3 } : {}

  return [fillBox(box, { fill: colours.fill, ...border }), ...drawTokenText(box, describeEvent(pod, event), colours)]
}

/** An open watch. It takes the sender's colour while it carries events. */
export function drawStream(box: Box, sender?: Writer): Shape[] {
  const { x, y, w, h } = box
  const fill = sender ? getColour(sender, 'soft') : raised
  const border = sender ? { stroke: getColour(sender), width: 3 } : { stroke: edge, width: 1.5 }

  return [fillBox(box, { r: 0, fill }), createPath(`M${x} ${y}h${w}m0 ${h}h${-w}`, { ...border, cap: 'butt' })]
}

/** Closes a stream whose selector doesn't match. */
export function drawBarrier({ x, y, h }: Box): Shape {
  return fillBox(createBox(x, y - BARRIER.overhang, BARRIER.w, h + 2 * BARRIER.overhang), { r: 3, fill: ink })
}

/** Three chevrons in the middle of a stream, which show its direction. */
export function drawChevrons(stream: Box, pitch: number, stroke: string): Shape {
  const { w, halfHeight } = CHEVRON
  const left = stream.x + stream.w / 2 - w / 2
  const top = stream.y + stream.h / 2 - halfHeight
  const chevrons = [left - pitch, left, left + pitch].map(x => `M${x} ${top}l${w} ${halfHeight}l${-w} ${halfHeight}`)

  return createPath(chevrons.join(''), { stroke, width: 3 })
}

export function drawHorizontalArrow({ from, to, y }: Record<'from' | 'to' | 'y', number>, colour: string): Shape[] {
  const tail = [from, y] as const
  const head = [to, y] as const
  return drawArrow([tail, head], colour)
}
