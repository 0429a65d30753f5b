import type { LabelStyle } from '#scenes/charts'
import type { EventCount, Writer } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
/** The shapes of watch events, which travel as pointed boxes called tokens, and of the streams that carry them. */
import type { Events } from './read-chart.ts'
import { centreLabel, createBox, createLabel, drawArrow, drawPodHexagon, fillBox, measureLabel } from '#scenes/charts'
import { createPath, edge, getColour, ink, paper, raised } from '#scenes/shapes'
import { findFitting, MIN_SIZE } from './text.ts'

type TokenText = [title: string, detail: string]
type TokenColours = Record<'fill' | 'title' | 'detail', string>

export const TOKEN = { w: 164, h: 56, tip: 16 }
const BARRIER = { w: 10, overhang: 4 }
/** The box of an arrow with a label below it. */
export const ARROW_BOX = { halfWidth: 12, heightWithLabel: 46 }

const RADIUS = 8
const INSET = 4
const TITLE = { padding: 6, minGap: 6 }
/** Sizes, and baselines from the middle of a token. */
const LINES = {
  regular: { title: { size: 23, baseline: -3 }, detail: { size: 20, baseline: 19 } },
  compact: { title: { size: 19, baseline: -3 }, detail: { size: 18, baseline: 14 } },
}
const POD = { radius: 20, inset: 19, typePadding: 7 }
const CHEVRON = { w: 8, halfHeight: 7 }

function getTokenColours(program: Writer, isSolid: boolean): TokenColours {
  const colour = getColour(program)
  const contrast = getColour(program, 'on')
  return isSolid ? { fill: colour, title: contrast, detail: contrast } : { fill: paper, title: colour, detail: ink }
}

const getLines = ({ h }: Box) => (h < TOKEN.h ? LINES.compact : LINES.regular)

function drawTokenText(box: Box, [title, detail]: TokenText, colours: TokenColours, isDetailCode = true): Shape[] {
  const lines = getLines(box)
  const style = { anchor: 'middle', maxWidth: box.w - INSET } as const
  const drawLine = (text: string, { size, baseline }: typeof lines.title, lineStyle: LabelStyle) =>
    createLabel(box.x + box.w / 2, box.y + box.h / 2 + baseline, text, { ...style, size, ...lineStyle })

  return [
    ...(title ? [drawLine(title, lines.title, { mono: true, weight: 800, fill: colours.title })] : []),
    drawLine(detail, lines.detail, { mono: isDetailCode, fill: colours.detail }),
  ]
}

const formatCount = ({ type, count }: EventCount) => (count === 1 ? type : `${type} ×${count}`)

/** An event's type on the left, and its revision on the right. */
function drawTitleWithRevision(box: Box, type: string, revision: number, colours: TokenColours): Shape[] {
  const baseline = box.y + box.h / 2 + getLines(box).title.baseline
  const typeStyle = { size: MIN_SIZE, mono: true, weight: 800, fill: colours.title }
  const room = box.w - 2 * TITLE.padding - TITLE.minGap - measureLabel(type, typeStyle)
  const text = findFitting([`rv ${revision}`], room) ?? String(revision)

  return [
    createLabel(box.x + TITLE.padding, baseline, type, typeStyle),
    createLabel(box.x + box.w - TITLE.padding, baseline, text, { size: MIN_SIZE, anchor: 'end', fill: colours.detail }),
  ]
}

/** The type is above the object and its revision. A long name needs the whole line, and so does a second type. */
function drawEventText(box: Box, { counts, revision, labels }: Events, colours: TokenColours): Shape[] {
  const [title, secondType] = counts.map(formatCount) as [string, string?]
  if (secondType) {
    const titleLine = LINES.compact.title
    const style = { anchor: 'middle', mono: true, weight: 800, size: titleLine.size, fill: colours.title } as const
    const drawType = (text: string, baseline: number) =>
      createLabel(box.x + box.w / 2, box.y + box.h / 2 + baseline, text, { ...style, maxWidth: box.w - INSET })
    return [drawType(title, titleLine.baseline), drawType(secondType, titleLine.baseline + titleLine.size)]
  }

  const width = box.w - INSET
  const code = findFitting([revision === undefined ? labels[0] : `${labels[0]} rv ${revision}`], width, { mono: true })
  if (code) return drawTokenText(box, [title, code], colours)

  const label = findFitting(labels, width) ?? labels.at(-1)!
  if (revision === undefined) return drawTokenText(box, [title, label], colours, false)
  return [...drawTitleWithRevision(box, title, revision, colours), ...drawTokenText(box, ['', label], colours, false)]
}

function getTokenOutline({ x, y, w, h }: Box): string {
  const edgeLength = w - TOKEN.tip - RADIUS
  const tip = `l${TOKEN.tip} ${h / 2}l${-TOKEN.tip} ${h / 2}`
  const roundedBack = `q-${RADIUS} 0-${RADIUS}-${RADIUS}v${2 * RADIUS - h}q0-${RADIUS} ${RADIUS}-${RADIUS}`

  return `M${x + RADIUS} ${y}h${edgeLength}${tip}h${-edgeLength}${roundedBack}z`
}

/** A message that points in its direction of travel. */
function drawTokenShape(box: Box, sender: Writer, fill: string): Shape[] {
  const { x, y, w, h } = box
  const stroke = getColour(sender)

  return [
    // The stretch of the stream that the token covers.
    createPath(`M${x + INSET} ${y + h / 2}h${w - 2 * INSET}`, { stroke, width: 2 }),
    createPath(getTokenOutline(box), { fill, stroke, width: 3 }),
  ]
}

const getTextBox = (token: Box): Box => ({ ...token, w: token.w - TOKEN.tip + INSET })

/** The talk's pod, on a solid or a plain background. */
export function drawPodMark(x: number, y: number, radius: number, letter: string, isOnSolid: boolean): Shape[] {
  const colour = getColour('kubelet')
  return drawPodHexagon(x, y, radius, letter, isOnSolid ? paper : colour, isOnSolid ? colour : paper)
}

function drawPodEvent(box: Box, type: string, pod: string, colours: TokenColours): Shape[] {
  const podX = box.x + box.w - POD.inset
  const typeBox = createBox(box.x + POD.typePadding, box.y, podX - POD.radius - box.x - POD.typePadding, box.h)
  const isSolid = colours.fill !== paper

  return [
    centreLabel(typeBox, type, { mono: true, weight: 800, size: isSolid ? 26 : 20, fill: colours.title }),
    ...drawPodMark(podX, box.y + box.h / 2, POD.radius, pod, isSolid),
  ]
}

/** ADDED is solid and other types are outlined, so that the audience can tell them apart from a distance. */
function getEventColours({ counts }: Events): TokenColours {
  return getTokenColours(
    'kube-apiserver',
    counts.every(({ type }) => type === 'ADDED'),
  )
}

export function drawEventToken(box: Box, events: Events): Shape[] {
  const colours = getEventColours(events)
  const text = events.pod
    ? drawPodEvent(getTextBox(box), events.counts[0]!.type, events.pod, colours)
    : drawEventText(getTextBox(box), events, colours)

  return [...drawTokenShape(box, 'kube-apiserver', colours.fill), ...text]
}

/** An open watch. It is grey without a sender, as behind a shut gate. */
export function drawStream(box: Box, sender?: Writer): Shape[] {
  const { x, y, w, h } = box
  const fill = sender ? getColour(sender, 'soft') : raised
  const border = sender ? { stroke: getColour(sender), width: 2 } : { stroke: edge, width: 1.5 }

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
