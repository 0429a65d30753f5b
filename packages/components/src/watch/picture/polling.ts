/** What if the scheduler had no watch? It would ask again and again. */
import type { Box, RenderedPart, Shape, Tween } from '#scenes/shapes'
import type { WatchContext } from './context.ts'
import type { Lane } from './layout.ts'
import type { Span } from './timing.ts'
import {
  centreLabel,
  createBox,
  createOverlay,
  drawArrow,
  drawComponentBox,
  drawRobot,
  fillBox,
  getCentre,
  getSquare,
  LEAD,
  popIn,
  wipe,
} from '#scenes/charts'
import { createSymbol, getColour, soft } from '#scenes/shapes'
import { getLaneBox, listEnds } from './layout.ts'
import { API_COLOUR, moveTo } from './pipes.ts'
import { getDuration } from './timing.ts'

const SCHEDULER = 'kube-scheduler'
/** One for each row. Earlier questions are fainter, but stay legible. */
const OPACITIES = [0.7, 0.8, 0.9, 1]
/** In ms. Each question takes `speedUp` times as long as the one before, down to `fastest`. */
const PACE = { first: 800, speedUp: 0.78, fastest: 110, rounds: 5 }

/** `top` is measured from the top of the scheduler. */
const ROW = { top: 42, pitch: 80, gap: 8, labelRise: 22, h: 68 }
const ANSWER = { w: 120, h: 36, size: 30, portraitSize: 22 }
const ROBOT = { size: 124, drop: 22, nameHeight: 64 }
const WHAT_IF = { w: 179, h: 28 }
const DOT_RADIUS = 9

function planQuestions(): Span[] {
  let time = LEAD

  return Array.from({ length: PACE.rounds * OPACITIES.length }, (_, index) => {
    const start = time
    time += Math.max(PACE.fastest, Math.round(PACE.first * PACE.speedUp ** index))
    return [start, time]
  })
}

function drawPoller({ canvas, layout: { poller } }: WatchContext): void {
  const { shape, colour } = drawComponentBox(SCHEDULER, poller, true)
  const [x, y] = getCentre(poller)
  const { shapes, face } = drawRobot([x, y + ROBOT.drop], ROBOT.size, colour)
  const nameBox: Box = { ...poller, y: y + ROBOT.drop, h: ROBOT.nameHeight }

  canvas.add(SCHEDULER, poller, [
    shape,
    shapes,
    createSymbol(SCHEDULER, face.x, face.y, face.w, getColour(SCHEDULER)),
    centreLabel(nameBox, canvas.t('pipes.scheduler'), { size: 26, weight: 700, fill: colour }),
  ])
}

/** A later question runs along an arrow that is already there. */
function animateRepeat({ from, to, y }: Lane, span: Span): RenderedPart {
  const box = getSquare([from, y], DOT_RADIUS)
  const trip: Tween = ['transform', 'none', moveTo(box, [to, y]), ...span, 'linear']

  return createOverlay(box, [fillBox(box, { r: DOT_RADIUS, fill: getColour(SCHEDULER) })], span, [trip])
}

function drawExchange({ canvas, layout }: WatchContext, row: number, [first, ...repeats]: readonly Span[]): void {
  const { poller, pipes, answer } = layout
  const fade = (shapes: Shape[]) => shapes.map(shape => ({ ...shape, opacity: OPACITIES[row] }))
  const lane = { from: poller.x - ROW.gap, to: pipes[0]!.from + ROW.gap, y: poller.y + ROW.top + row * ROW.pitch }
  const colour = getColour(SCHEDULER)

  const labelBox = getLaneBox({ ...lane, y: lane.y - ROW.labelRise }, ANSWER.h)
  const label = centreLabel(labelBox, canvas.t('pipes.question'), { size: 23, weight: 700, fill: colour })
  const question = fade([label, ...drawArrow(listEnds(lane), colour)])
  const overlays = repeats.map(span => animateRepeat(lane, span))
  const asking = { ...wipe('left', first![0], getDuration(first!)), overlays }
  canvas.add(`question/${row}`, getLaneBox(lane, ROW.h), question, asking)

  const box = createBox(answer.x - ANSWER.w / 2, lane.y + answer.drop - ANSWER.h / 2, ANSWER.w, ANSWER.h)
  const size = canvas.isPortrait ? ANSWER.portraitSize : ANSWER.size
  const no = centreLabel(box, canvas.t('pipes.answer'), { size, weight: 700, fill: API_COLOUR })
  canvas.add(`answer/${row}`, box, fade([no]), popIn(first![1]))
}

export function drawPolling(context: WatchContext): void {
  const { canvas, layout } = context
  const [x, y] = layout.whatIf
  const box = createBox(x - WHAT_IF.w / 2, y - WHAT_IF.h / 2, WHAT_IF.w, WHAT_IF.h)
  canvas.add('what-if', box, [centreLabel(box, canvas.t('pipes.what-if'), { size: 22, weight: 700, fill: soft })])

  drawPoller(context)

  const spans = planQuestions()
  for (const row of OPACITIES.keys()) {
    const rowSpans = spans.filter((_, index) => index % OPACITIES.length === row)
    drawExchange(context, row, rowSpans)
  }
}
