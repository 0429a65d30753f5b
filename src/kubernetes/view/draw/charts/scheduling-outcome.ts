/** What the scheduler writes once it has decided: a Binding, or a FailedScheduling message. */
import type { SchedulingChart } from '../../../scenes/chart-types.ts'
import type { Box, Hue, Shape } from '../shapes.ts'
import type { ChartCanvas } from './chart-builder.ts'
import { createPath, getColour, paper, soft } from '../shapes.ts'
import { centreLabel, createBox, createLabel, fillBox, wrapText } from './chart-builder.ts'
import { CHANGE, fadeIn, slideIn, TRIP } from './motion-presets.ts'
import { getNodeArea, getPanelBox } from './scheduling-theme.ts'
import { PANEL_AT, WRITTEN_AT } from './scheduling-timing.ts'

interface CodeBlock {
  hue: Hue
  title: string
  lines: readonly string[]
  fontSize?: number
}

const FONT_SIZE = 23
const SMALL_FONT_SIZE = 18
const CORNER_RADIUS = 10
const SLIDE_DISTANCE = 20
const MARGIN = { top: 8, side: 2 }
const TITLE_BAR = { height: 46, baseline: 31 }
const CODE = { paddingLeft: 16, paddingRight: 12, paddingY: 11, baseline: 80, lineGap: 9, spaceWidth: 13 }
const BINDING = { indent: 10, height: 166 }
const NOTE = { marginTop: 12, height: 28 }
const FAILURE = { textMargin: 17, maxLargeLines: 5 }

export function drawBinding(canvas: ChartCanvas, { pod, chosen }: SchedulingChart): void {
  const panel = getPanelBox(canvas)
  const width = panel.w - BINDING.indent - MARGIN.side
  const box = createBox(panel.x + BINDING.indent, panel.y + MARGIN.top, width, BINDING.height)

  const request = createCodeBlock(box, {
    hue: 'kube-scheduler',
    title: `POST pods/${pod.name}/binding`,
    lines: ['kind: Binding', 'target:', `  name: ${chosen}`],
  })
  canvas.add('binding', box, request, slideIn(0, SLIDE_DISTANCE, PANEL_AT))

  const noteBox = createBox(box.x, box.y + box.h + NOTE.marginTop, box.w, NOTE.height)
  const note = centreLabel(noteBox, canvas.t('nothing-runs'), { size: 22, fill: soft })
  canvas.add('binding/note', noteBox, [note], fadeIn(WRITTEN_AT + TRIP))
}

export function drawFailure(canvas: ChartCanvas, { failure }: SchedulingChart): void {
  const wrapMessage = (size: number) => wrapText(failure!, canvas.width - 2 * FAILURE.textMargin, { mono: true, size })
  const needsSmallFont = canvas.isPortrait || wrapMessage(FONT_SIZE).length > FAILURE.maxLargeLines
  const fontSize = needsSmallFont ? SMALL_FONT_SIZE : FONT_SIZE
  const lines = wrapMessage(fontSize)

  const height = TITLE_BAR.height + 2 * CODE.paddingY + lines.length * (fontSize + CODE.lineGap)
  const box = createBox(MARGIN.side, getNodeArea(canvas).top + MARGIN.top, canvas.width - 2 * MARGIN.side, height)

  const message = createCodeBlock(box, { hue: 'failure', title: 'FailedScheduling', lines, fontSize })
  canvas.add('failure', box, message, slideIn(0, SLIDE_DISTANCE, WRITTEN_AT - CHANGE))
}

function createCodeBlock(box: Box, { hue, title, lines, fontSize = FONT_SIZE }: CodeBlock): Shape[] {
  const left = box.x + CODE.paddingLeft
  const style = { mono: true, size: fontSize, maxWidth: box.w - CODE.paddingLeft - CODE.paddingRight }

  // SVG text drops leading spaces, so they become an offset.
  const code = lines.map((line, row) => {
    const text = line.trimStart()
    const indent = (line.length - text.length) * CODE.spaceWidth
    const baseline = box.y + CODE.baseline + row * (fontSize + CODE.lineGap)
    return createLabel(left + indent, baseline, text, { ...style, maxWidth: style.maxWidth - indent })
  })

  return [
    fillBox(box, { r: CORNER_RADIUS, fill: paper, stroke: getColour(hue), width: 3 }),
    createPath(getTitleBarPathData(box), { fill: getColour(hue) }),
    createLabel(left, box.y + TITLE_BAR.baseline, title, { ...style, weight: 700, fill: getColour(hue, 'on') }),
    ...code,
  ]
}

/** A rectangle with rounded top corners. */
function getTitleBarPathData({ x, y, w }: Box): string {
  const r = CORNER_RADIUS
  const side = TITLE_BAR.height - r
  return `M${x} ${y + TITLE_BAR.height}v-${side}q0-${r} ${r}-${r}h${w - 2 * r}q${r} 0 ${r} ${r}v${side}z`
}
