/** The text around the scheduling chart's table: a legend, the headings, and a note on the scores that are left out. */
import type { SchedulingChart } from '../../../../scenes/chart-types.ts'
import type { ChartCanvas } from '../chart-builder.ts'
import type { Table } from './table-layout.ts'
import { getMaxPoints, isEqualOnAllNodes } from '../../../../scenes/scheduler-plugins.ts'
import { soft } from '../../shapes.ts'
import { centreLabel, createBox, createLabel, measureLabel } from '../chart-builder.ts'
import { fadeIn, LEAD } from '../motion-presets.ts'
import { HEADING_STYLE, showsFreeShares } from './table-layout.ts'
import { pickFittingText, wrapAnywhere } from './text.ts'
import { ACCENT, CANVAS_MARGIN, DETAIL_STYLE } from './theme.ts'
import { getColumnTime, HEADINGS_AT } from './timing.ts'

/** Beside the phases, or below them on a phone. */
const LANDSCAPE_LEGEND = createBox(CANVAS_MARGIN, 72, 556, 27)
const PORTRAIT_LEGEND = createBox(CANVAS_MARGIN, 156, 428, 27)
const BASELINE = 20
const TEXT_GAP = 10
const NOTE = { marginTop: 6, lineHeight: 26 }

/** The binding request, or else the plugin that decided and the question that it asks. */
export function drawLegend(canvas: ChartCanvas, { stage, pod }: SchedulingChart, plugin: string | undefined): void {
  const box = canvas.isPortrait ? PORTRAIT_LEGEND : LANDSCAPE_LEGEND
  const style = { weight: 700, fill: ACCENT, maxWidth: box.w }

  if (stage === 'bind') {
    const request = createLabel(box.x, box.y + BASELINE, `POST pods/${pod.name}/binding`, { ...style, mono: true })
    canvas.add('binding', box, [request], fadeIn(HEADINGS_AT))
  } else if (plugin) {
    const question = canvas.t('plugin', { name: plugin })
    const indent = measureLabel(question, style) + TEXT_GAP
    const name = pickFittingText([plugin, ''], box.w - indent)

    const labels = [
      createLabel(box.x, box.y + BASELINE, question, style),
      name ? createLabel(box.x + indent, box.y + BASELINE, name, { fill: ACCENT, maxWidth: box.w - indent }) : [],
    ]
    canvas.add('deciding', box, labels, fadeIn(HEADINGS_AT))
  }
}

export function drawHeadings(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  table: Table,
  decidingPlugin: string | undefined,
): void {
  const { y, h } = table.headings

  for (const { id, headings, x, width } of table.columns) {
    const style = id === decidingPlugin && chart.stage !== 'bind' ? { ...HEADING_STYLE, fill: ACCENT } : { fill: soft }
    const label = createLabel(x, y + BASELINE, pickFittingText(headings, width, style), { ...style, maxWidth: width })
    canvas.add(`heading/${id}`, createBox(x, y, width, h), [label], fadeIn(LEAD))
  }

  if (canvas.isPortrait || chart.plugins.length === 0) return

  const box = { ...table.rows[0]!.total, y, h }
  const heading = centreLabel(box, showsFreeShares(chart) ? 'score' : 'Total', { fill: soft })
  canvas.add('heading/total', box, [heading], fadeIn(LEAD))
}

/** Accounts for the difference between a row's bars and its total. */
export function drawNote(canvas: ChartCanvas, chart: SchedulingChart, { rows, columns }: Table): void {
  const sharesNote = chart.pod.requests ? 'mean-score' : 'default-requests'
  const text = showsFreeShares(chart) ? canvas.t(sharesNote) : formatEqualScores(canvas, chart)
  if (!text) return

  const { cells } = rows.at(-1)!
  const width = canvas.width - 2 * CANVAS_MARGIN
  const lines = canvas.isPortrait ? wrapAnywhere(text, width, DETAIL_STYLE) : [text]
  const box = createBox(CANVAS_MARGIN, cells.y + cells.h + NOTE.marginTop, width, lines.length * NOTE.lineHeight)

  const style = canvas.isPortrait ? DETAIL_STYLE : { fill: soft, maxWidth: width }
  const labels = lines.map((line, row) => createLabel(box.x, box.y + BASELINE + row * NOTE.lineHeight, line, style))
  canvas.add('note', box, labels, fadeIn(chart.stage === 'next' ? HEADINGS_AT : getColumnTime(columns.length)))
}

function formatEqualScores(canvas: ChartCanvas, { plugins, nodes }: SchedulingChart): string | undefined {
  const scores = plugins
    .filter(({ name }) => isEqualOnAllNodes(nodes, name))
    .map(({ name }) => `${canvas.t('plugin-heading', { name })}\u00A0${getMaxPoints(nodes, name)}`)

  return scores.length > 0 ? canvas.t('equal-scores', { scores: scores.join(' + ') }) : undefined
}
