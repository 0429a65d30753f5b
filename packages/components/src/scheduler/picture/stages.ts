/** The stages of a decision, as chevrons beside the pod's card. */
import type { Point } from '#base/geometry'
import type { ChartCanvas } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import { centreLabel, createBox, drawArrow, wipe } from '#scenes/charts'
import { createPath, getColour } from '#scenes/shapes'
import { isAdmission } from '../script/scheduler-filters.ts'
import { getCurrentStage } from '../script/scheduler-plugins.ts'
import { ACCENT } from './theme.ts'
import { getWriteTime } from './timing.ts'

const CHEVRON = { tip: 13, overlap: 9, padding: 10 }
const ARROW = { shaftWidth: 5, headLength: 14, headHalfWidth: 9 }

function getChevronPathData({ x, y, w, h }: Box, hasNotch: boolean): string {
  const { tip } = CHEVRON
  const notch = hasNotch ? `l${tip} ${-h / 2}` : ''
  return `M${x} ${y}h${w - tip}l${tip} ${h / 2}l${-tip} ${h / 2}h${tip - w}${notch}z`
}

/** The scheduler's binding goes from the last chevron to the pod. */
function drawBinding(canvas: ChartCanvas, chart: SchedulingChart, area: Box, card: Box): void {
  const message = canvas.messages.find(({ kind }) => kind === 'writes')
  if (!message) return

  const { headHalfWidth } = ARROW
  const start: Point = canvas.isPortrait
    ? [area.x + (area.w * 5) / 6, area.y + area.h]
    : [area.x + area.w, area.y + area.h / 2]
  const [x, y] = start

  if (canvas.isPortrait) {
    const box = createBox(x - headHalfWidth, y, 2 * headHalfWidth, card.y - y)
    const arrow = drawArrow([start, [x, card.y]], ACCENT, undefined, ARROW)
    canvas.addMessage(message, box, { y }, arrow, wipe('down', getWriteTime(chart)))
  } else {
    const box = createBox(x, y - headHalfWidth, card.x - x, 2 * headHalfWidth)
    const arrow = drawArrow([start, [card.x, y]], ACCENT, undefined, ARROW)
    canvas.addMessage(message, box, { x }, arrow, wipe('right', getWriteTime(chart)))
  }
}

/** A pod with `nodeName` has the kubelet's stages instead. */
export function drawStages(canvas: ChartCanvas, chart: SchedulingChart, area: Box, card: Box): void {
  const program = isAdmission(chart) ? 'kubelet' : 'kube-scheduler'
  const middle = chart.nodes.some(node => node.victims) ? 'preempt' : 'score'
  const stages = program === 'kubelet' ? ['filter', 'bind'] : ['filter', middle, 'bind']
  const current = getCurrentStage(chart)
  const colour = getColour(program)
  const spacing = (area.w - CHEVRON.overlap) / stages.length

  for (const [index, name] of stages.entries()) {
    const box = createBox(area.x + index * spacing, area.y, spacing + CHEVRON.overlap, area.h)
    const fill = name === current ? getColour(program, 'on') : colour
    const label = canvas.t(`${program === 'kubelet' ? 'kubelet-stage' : 'stage'}.${name}`)

    canvas.add(`stage/${name}`, box, [
      createPath(getChevronPathData(box, index > 0), { fill: name === current ? colour : getColour(program, 'soft') }),
      centreLabel({ ...box, x: box.x + 2 }, label, {
        size: 22,
        weight: 700,
        fill,
        maxWidth: box.w - 2 * CHEVRON.padding,
      }),
    ])
  }

  if (current === 'bind') drawBinding(canvas, chart, area, card)
}
