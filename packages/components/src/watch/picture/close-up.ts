/** One watch from close up: what its client means, and the HTTP response that stays open. */
import type { Box, Shape } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { CloseUp, TokenEvent } from './read-chart.ts'
import { centreLabel, createBox, createLabel, fadeIn, fillBox, HIGHLIGHT, measureLabel, TRIP } from '#scenes/charts'
import { createPath, getColour, raised, TERMINAL } from '#scenes/shapes'
import { getBottom } from './layout.ts'

const INDENT = 12
const BUBBLE = { h: 60, tail: 22, tailWidth: 30 }
const RESPONSE = { h: 160, padding: 16, baseline: 35, ruleTop: 48, lineHeight: 33, firstLineTop: 52 }
const CURSOR = { w: 11, h: 22, gap: 22 }
const CODE_STYLE = { mono: true, weight: 700, size: 23, fill: TERMINAL.text }

function drawSpeech({ canvas, layout: { area } }: WatchContext, speaker: Box, text: string, time: number): void {
  const box = createBox(area.x + INDENT, area.y, area.w - INDENT, BUBBLE.h)
  const paint = { fill: getColour('kube-scheduler', 'soft'), stroke: getColour('kube-scheduler'), width: 2 }
  const half = BUBBLE.tailWidth / 2
  const tail = `M${speaker.x + speaker.w / 2 - half} ${getBottom(box) - 1.2}l${half} ${BUBBLE.tail}l${half} ${-BUBBLE.tail}`
  const label = centreLabel(box, text, { size: 23, weight: 700, fill: paint.stroke })

  const shapes = [fillBox(box, { ...paint, r: 10 }), createPath(tail, { ...paint, cap: 'butt' }), label]
  canvas.add('speech', { ...box, h: box.h + BUBBLE.tail }, shapes, time > 0 && fadeIn(time))
}

function drawRequest(panel: Box, stream: Box, request: string): Shape[] {
  const [path = '', query = ''] = request.split(/(?<=\?)/)
  const left = panel.x + RESPONSE.padding
  const queryLeft = left + measureLabel(path, CODE_STYLE)
  const baseline = panel.y + RESPONSE.baseline
  const beam = `M${stream.x + stream.w / 4} ${getBottom(stream) + 2}h${stream.w / 4}L${panel.x + panel.w - INDENT} ${panel.y}H${left}z`
  const rule = `M${left} ${panel.y + RESPONSE.ruleTop}h${panel.w - 2 * RESPONSE.padding}`

  return [
    createPath(beam, { fill: raised }),
    fillBox(panel, { r: 10, fill: TERMINAL.fill }),
    createLabel(queryLeft, baseline, path, { ...CODE_STYLE, anchor: 'end' }),
    createLabel(queryLeft, baseline, query, { ...CODE_STYLE, fill: HIGHLIGHT.fill }),
    createPath(rule, { stroke: TERMINAL.text, width: 1, opacity: 0.4 }),
  ]
}

function drawEventLine(left: number, baseline: number, { type, pod }: TokenEvent): Shape[] {
  const text = `${type} pod/${pod}`
  const marker = createBox(left - 6, baseline - CODE_STYLE.size, measureLabel(text, CODE_STYLE) + 12, 30)

  return [
    fillBox(marker, { r: 5, fill: getColour('kube-apiserver', 'soft') }),
    createLabel(left, baseline, text, { ...CODE_STYLE, fill: getColour('kube-apiserver') }),
  ]
}

function drawResponse(panel: Box, { status, remark }: CloseUp, event: TokenEvent | undefined): Shape[] {
  const left = panel.x + RESPONSE.padding
  const getBaseline = (row: number) => panel.y + RESPONSE.firstLineTop + row * RESPONSE.lineHeight + CODE_STYLE.size
  const end = getBaseline(event ? 2 : 1)
  const remarkStyle = { size: 22, fill: HIGHLIGHT.fill, maxWidth: panel.w - 2 * RESPONSE.padding - CURSOR.gap }

  return [
    createLabel(left, getBaseline(0), status, { ...CODE_STYLE, weight: 400 }),
    ...(event ? drawEventLine(left, getBaseline(1), event) : []),
    fillBox(createBox(left, end - CURSOR.h + 3, CURSOR.w, CURSOR.h), { r: 0, fill: HIGHLIGHT.fill }),
    createLabel(left + CURSOR.gap, end, remark, remarkStyle),
  ]
}

export function drawCloseUp(context: WatchContext, closeUp: CloseUp): void {
  const { canvas, step, layout, times } = context
  const index = step.watchers.findIndex(({ id }) => id === closeUp.watcher)
  const { event } = step.watchers[index]!
  const { stream, watcher } = layout.rows[index]!
  const answeredAt = event ? times.getDeparture(canvas.messages.at(-1)) + TRIP : times.requested

  const { area } = layout
  const top = getBottom(area) - RESPONSE.h
  const panel = createBox(area.x + INDENT, top, area.w - INDENT, RESPONSE.h)
  const panelWithBeam = { ...panel, y: getBottom(stream), h: getBottom(panel) - getBottom(stream) }

  drawSpeech(context, watcher, closeUp.speech, event ? answeredAt : 0)
  canvas.add('http', panelWithBeam, drawRequest(panel, stream, closeUp.request))
  canvas.add('http/response', panel, drawResponse(panel, closeUp, event), fadeIn(answeredAt))
}
