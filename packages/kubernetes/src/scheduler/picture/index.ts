/**
 * The scheduling chart: the pod's card, the nodes in columns, and below them a row for each rule or score.
 * In all its files, lengths are in px, and times (`…_AT`) in ms from the click.
 */
import type { SchedulingChart } from '../../scenes/chart-types.ts'
import type { ChartCanvas } from '../../view/draw/charts/chart-builder.ts'
import type { LocalizedFrame } from '../../view/draw/drawing-pieces.ts'
import type { Lane, Layout } from './layout.ts'
import type { Table } from './rows.ts'
import { centreLabel, createBox, fillBox } from '../../view/draw/charts/chart-builder.ts'
import { fadeIn, LEAD } from '../../view/draw/charts/motion-presets.ts'
import { getBoundingBox, raised, soft } from '../../view/draw/shapes.ts'
import { findGroupingRule, stripPrefix } from '../script/scheduler-filters.ts'
import { drawHeader } from './header.ts'
import { drawIgnoredNote } from './ignored-note.ts'
import { drawJar } from './jars.ts'
import { planScene } from './plan-scene.ts'
import { drawPodCard, getCardHeight } from './pod-card.ts'
import { drawTable } from './table.ts'
import { pickFittingText } from './text.ts'
import { ACCENT, CANVAS_MARGIN } from './theme.ts'
import { getRowTime } from './timing.ts'

const WINNER_PADDING = 4
const WINNER_STAGES: readonly SchedulingChart['stage'][] = ['total', 'preempt', 'bind', 'next']

export function drawScheduling(canvas: ChartCanvas, chart: SchedulingChart, frames: readonly LocalizedFrame[]): void {
  const { tables, layout, cards, scale } = planScene(canvas, frames)
  const table = tables.get(chart)!
  const content = cards.get(chart)!

  // The first step shows the rules that the author wrote, and what the filters will compare.
  const ruleIds = content.fields.filter(({ isRequest }) => !isRequest).map(({ id }) => id)
  const highlighted = chart.stage === 'pending' ? [...ruleIds, ...table.fields] : table.fields
  const card = drawHeader(canvas, chart, layout.header, getCardHeight(content))
  drawPodCard(canvas, chart, content, highlighted, card)

  if (layout.note) drawIgnoredNote(canvas, chart, layout.note)
  drawGroups(canvas, chart, layout)
  drawSummary(canvas, chart, layout)
  drawTable(canvas, chart, table, layout)

  for (const lane of layout.lanes) {
    const jar = drawJar(canvas, chart, lane, scale, card)
    const hasWon = lane.name === chart.chosen && WINNER_STAGES.includes(chart.stage)
    if (hasWon) drawWinner(canvas, chart, table, layout, lane, jar.y)
  }
}

/** A panel behind the nodes of each topology domain, which counts the pods that the rule matches there. */
function drawGroups(canvas: ChartCanvas, chart: SchedulingChart, { groups }: Layout): void {
  const index = findGroupingRule(chart)

  for (const { name, box, title } of groups) {
    const { topologyKey, selector } = chart.podRules![index]!
    const { domain, pods } = chart.nodes.find(node => node.name === name)!.ruleResults![index]!
    const key = stripPrefix(topologyKey!)
    const count = pods.length
    const texts =
      domain === undefined
        ? [canvas.t('no-label', { name: key }), canvas.t('unlabelled')]
        : [
            canvas.t('domain', { name: `${key}=${domain}`, count, selector: `${selector} ` }),
            canvas.t('domain', { name: `${key}=${domain}`, count, selector: '' }),
            canvas.t('domain', { name: domain, count, selector: '' }),
            `${domain}: ${count}`,
          ]

    const style = { weight: 650, maxWidth: title.w - 4 }
    canvas.add(`group/${name}`, box, [fillBox(box, { fill: raised })])
    canvas.add(`group/${name}/title`, title, [centreLabel(title, pickFittingText(texts, style.maxWidth, style), style)])
  }
}

function drawSummary(canvas: ChartCanvas, { nodes, stage, target }: SchedulingChart, { summary }: Layout): void {
  if (!summary) return

  const others = nodes.filter(node => node.isHidden)
  const rejected = others.filter(node => node.rejection).length
  const isFiltered = !target && stage !== 'pending' && stage !== 'required'
  const text = canvas.t(isFiltered ? 'more-filtered' : 'more-nodes', { count: others.length, rejected })
  canvas.add('summary', summary, [centreLabel(summary, text, { fill: soft })], isFiltered && fadeIn(LEAD))
}

function drawWinner(
  canvas: ChartCanvas,
  chart: SchedulingChart,
  table: Table,
  layout: Layout,
  lane: Lane,
  jarTop: number,
): void {
  const cells = layout.getRowBox(lane.cells, table, 0, table.rows.length)
  const top = Math.max(CANVAS_MARGIN, jarTop - WINNER_PADDING)
  const box = lane.rowLabel
    ? getBoundingBox([lane.rowLabel, cells])
    : createBox(cells.x, top, cells.w, cells.y + cells.h - top)
  const outline = fillBox(box, { r: 10, fill: 'none', stroke: ACCENT, width: 2.5 })
  canvas.add(`${lane.name}/chosen`, box, [outline], fadeIn(getRowTime(chart, table.rows.length)))
}
