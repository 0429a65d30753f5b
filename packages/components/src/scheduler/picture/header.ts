/** The scheduling chart's header: the API server around the pod's card, and below it the scheduler with its phases. */
import type { Point } from '#base/geometry'
import type { ChartCanvas } from '#scenes/charts'
import type { SchedulingChart, Writer } from '#scenes/frames'
import type { Box, Shape } from '#scenes/shapes'
import { centreLabel, createBox, createLabel, drawArrow, drawComponentBox, LEAD, wipe } from '#scenes/charts'
import { createPath, createSymbol, getActorId, getColour } from '#scenes/shapes'
import { isAdmission } from '../script/scheduler-filters.ts'
import { drawPluginNames } from './plugin-names.ts'
import { ACCENT } from './theme.ts'
import { WRITE_SENT_AT } from './timing.ts'

const NAME = { height: 25, baseline: 19, symbolSize: 20, symbolTop: 3, padding: 8, indent: 33, width: 190 }
const CARD_MARGIN = 3
const SCHEDULER_GAP = 3
const PHASES_HEIGHT = 26
const CHEVRON = { tip: 9, overlap: 6, padding: 5 }
const ARROW = { inset: 42, width: 24 }
const WATCH_DASH = '0.1 9'

/** What the header takes besides the card. */
export const HEADER_SPACE = { w: 2 * CARD_MARGIN, h: 2 * NAME.height + CARD_MARGIN + SCHEDULER_GAP + PHASES_HEIGHT }

/** Returns the box of the pod's card. */
export function drawHeader(canvas: ChartCanvas, chart: SchedulingChart, area: Box, cardHeight: number): Box {
  const apiServer = { ...area, h: NAME.height + cardHeight + CARD_MARGIN }
  const scheduler = createBox(area.x, apiServer.y + apiServer.h + SCHEDULER_GAP, NAME.width, NAME.height)
  const phases = createBox(area.x, scheduler.y + scheduler.h, area.w, PHASES_HEIGHT)

  canvas.add('api', apiServer, [
    drawComponentBox('kube-apiserver', apiServer, false).shape,
    createName('kube-apiserver', apiServer),
  ])

  const program = isAdmission(chart) ? 'kubelet' : 'kube-scheduler'
  canvas.add(program, scheduler, createName(program, scheduler))
  drawPhases(canvas, chart, program, phases)
  drawPluginNames(canvas, chart, createBox(area.x, phases.y + phases.h, area.w, area.h - HEADER_SPACE.h - cardHeight))
  drawMessage(
    canvas,
    createBox(area.x + area.w - ARROW.inset, apiServer.y + apiServer.h, ARROW.width, SCHEDULER_GAP + NAME.height),
  )

  return createBox(area.x + CARD_MARGIN, area.y + NAME.height, area.w - HEADER_SPACE.w, cardHeight)
}

function createName(program: Writer, { x, y }: Box): Shape[] {
  const fill = getColour(program)

  return [
    createSymbol(getActorId(program), x + NAME.padding, y + NAME.symbolTop, NAME.symbolSize, fill),
    createLabel(x + NAME.indent, y + NAME.baseline, program, { weight: 700, fill }),
  ]
}

/** A further replica goes through the phases in one step, which ends with the last one that it reaches. */
function getPhase({ stage, chosen }: SchedulingChart): string {
  if (stage === 'next') return chosen ? 'bind' : 'filter'
  if (stage === 'required' || stage === 'unschedulable') return 'filter'
  return stage === 'preferred' || stage === 'total' ? 'score' : stage
}

function drawPhases(canvas: ChartCanvas, chart: SchedulingChart, program: Writer, area: Box): void {
  const middle = chart.nodes.some(node => node.victims) ? 'preempt' : 'score'
  const phases = program === 'kubelet' ? ['filter', 'bind'] : ['filter', middle, 'bind']
  const colour = getColour(program)
  const spacing = (area.w - CHEVRON.overlap) / phases.length

  for (const [index, name] of phases.entries()) {
    const isCurrent = name === getPhase(chart)
    const box = createBox(area.x + index * spacing, area.y, spacing + CHEVRON.overlap, area.h)
    const labelStyle = {
      weight: 650,
      fill: isCurrent ? getColour(program, 'on') : colour,
      maxWidth: box.w - 2 * CHEVRON.padding,
    }

    canvas.add(`stage/${name}`, box, [
      createPath(getChevronPathData(box, index > 0), { fill: isCurrent ? colour : getColour(program, 'soft') }),
      centreLabel(box, canvas.t(`${program === 'kubelet' ? 'kubelet-stage' : 'stage'}.${name}`), labelStyle),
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
  const [message] = canvas.messages
  if (!message) return

  const apiServer: Point = [box.x + box.w / 2, box.y]
  const scheduler: Point = [box.x + box.w / 2, box.y + box.h]

  if (message.kind === 'writes') {
    const arrow = drawArrow([scheduler, apiServer], ACCENT)
    canvas.addMessage(message, box, { y: scheduler[1] }, arrow, wipe('up', WRITE_SENT_AT))
  } else {
    const arrow = drawArrow([apiServer, scheduler], getColour('kube-apiserver'), WATCH_DASH)
    canvas.addMessage(message, box, { y: apiServer[1] }, arrow, wipe('down', LEAD))
  }
}
