/** The scheduling chart's header: the pod in the API server, the scheduler, and its three phases. */
import type { SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { Box } from '../../shapes.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import { createPath, getColour } from '../../shapes.ts'
import { centreLabel, createBox, createLabel, drawArrow, drawComponentBox, drawStackedName } from '../chart-builder.ts'
import { LEAD, wipe } from '../motion-presets.ts'
import { drawPodCard } from './pod-card.ts'
import { ACCENT, ACCENT_TINT, ON_ACCENT } from './theme.ts'
import { WRITE_SENT_AT } from './timing.ts'

type HeaderLayout = Record<'apiServer' | 'podCard' | 'arrow' | 'scheduler' | 'phases', Box>
type Point = [x: number, y: number]

const LANDSCAPE: HeaderLayout = {
  apiServer: { x: 1, y: 1, w: 638, h: 66 },
  podCard: { x: 170, y: 5, w: 464, h: 58 },
  arrow: { x: 642, y: 22, w: 51, h: 24 },
  scheduler: { x: 695, y: 1, w: 172, h: 66 },
  phases: { x: 567, y: 72, w: 300, h: 27 },
}

const PORTRAIT: HeaderLayout = {
  apiServer: { x: 1, y: 1, w: 428, h: 88 },
  podCard: { x: 6, y: 26, w: 418, h: 58 },
  arrow: { x: 72, y: 91, w: 24, h: 25 },
  scheduler: { x: 1, y: 118, w: 166, h: 32 },
  phases: { x: 172, y: 119, w: 257, h: 30 },
}

const PHASES: readonly { name: string; stages: SchedulingChart['stage'][] }[] = [
  { name: 'filter', stages: ['required', 'filter', 'preempt', 'unschedulable'] },
  { name: 'score', stages: ['score', 'preferred', 'total'] },
  { name: 'bind', stages: ['bind'] },
]

const PORTRAIT_TITLE = { x: 12, y: 20 }
const CHEVRON = { tip: 10, overlap: 7, padding: 9 }
const WATCH_DASH = '0.1 11'

export function drawHeader(canvas: ChartCanvas, chart: SchedulingChart): void {
  const layout = canvas.isPortrait ? PORTRAIT : LANDSCAPE

  drawApiServer(canvas, layout)
  drawPodCard(canvas, chart, layout.podCard)
  drawScheduler(canvas, layout.scheduler)
  drawPhases(canvas, chart, layout.phases)
  drawMessage(canvas, layout.arrow)
}

function drawApiServer(canvas: ChartCanvas, { apiServer, podCard }: HeaderLayout): void {
  const { shape, colour } = drawComponentBox('kube-apiserver', apiServer, false)
  const name = canvas.isPortrait
    ? createLabel(PORTRAIT_TITLE.x, PORTRAIT_TITLE.y, 'kube-apiserver', { size: 18, weight: 700, fill: colour })
    : drawStackedName('kube-apiserver', { ...apiServer, w: podCard.x - apiServer.x }, colour)

  canvas.add('api', apiServer, [shape, name])
}

function drawScheduler(canvas: ChartCanvas, box: Box): void {
  const { shape, colour } = drawComponentBox('kube-scheduler', box, true)
  const name = canvas.isPortrait
    ? centreLabel(box, 'kube-scheduler', { weight: 700, fill: colour })
    : drawStackedName('kube-scheduler', box, colour)

  canvas.add('kube-scheduler', box, [shape, name])
}

function drawPhases(canvas: ChartCanvas, chart: SchedulingChart, area: Box): void {
  // A further replica goes through the phases in one step, which ends with the last one that it reaches.
  const lastStage = chart.chosen ? 'bind' : 'filter'
  const stage = chart.stage === 'next' ? lastStage : chart.stage
  const spacing = (area.w - CHEVRON.tip) / PHASES.length

  for (const [index, { name, stages }] of PHASES.entries()) {
    const isCurrent = stages.includes(stage)
    const box = createBox(area.x + index * spacing, area.y, spacing + CHEVRON.overlap, area.h)
    const labelStyle = { weight: 700, fill: isCurrent ? ON_ACCENT : ACCENT, maxWidth: box.w - 2 * CHEVRON.padding }

    canvas.add(`stage/${name}`, box, [
      createPath(getChevronPathData(box, index > 0), { fill: isCurrent ? ACCENT : ACCENT_TINT }),
      centreLabel(box, canvas.t(`stage.${name}`), labelStyle),
    ])
  }
}

function getChevronPathData({ x, y, w, h }: Box, hasNotch: boolean): string {
  const { tip } = CHEVRON
  const notch = hasNotch ? `l${tip} ${-h / 2}` : ''
  return `M${x} ${y}h${w - tip}l${tip} ${h / 2}l${-tip} ${h / 2}h${tip - w}${notch}z`
}

/** The scheduler's write, or the watch event that starts its work. */
function drawMessage(canvas: ChartCanvas, box: Box): void {
  const { isPortrait, messages } = canvas
  const [message] = messages
  if (!message) return

  const { apiServer, scheduler } = getArrowEnds(canvas, box)
  const toOrigin = ([x, y]: Point) => (isPortrait ? { y } : { x })

  if (message.kind === 'writes') {
    const arrow = drawArrow([scheduler, apiServer], ACCENT)
    canvas.addMessage(message, box, toOrigin(scheduler), arrow, wipe(isPortrait ? 'up' : 'left', WRITE_SENT_AT))
  } else {
    const arrow = drawArrow([apiServer, scheduler], getColour('kube-apiserver'), WATCH_DASH)
    canvas.addMessage(message, box, toOrigin(apiServer), arrow, wipe(isPortrait ? 'down' : 'right', LEAD))
  }
}

function getArrowEnds({ isPortrait }: ChartCanvas, { x, y, w, h }: Box): { apiServer: Point; scheduler: Point } {
  return isPortrait
    ? { apiServer: [x + w / 2, y], scheduler: [x + w / 2, y + h] }
    : { apiServer: [x, y + h / 2], scheduler: [x + w, y + h / 2] }
}
