/**
 * The scheduling chart: the pod's card, the nodes in columns, and below them a row for each rule or score.
 * In all its files, lengths are in px, and times (`…_AT`) in ms from the click.
 */
import type { ChartCanvas } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { LocalizedFrame } from '#scenes/shapes'
import type { Layout } from './layout.ts'
import type { Table } from './rows.ts'
import { centreLabel, fadeIn, fillBox, LEAD } from '#scenes/charts'
import { getBoundingBox, raised, soft } from '#scenes/shapes'
import { findGroupingRule, getDomain, stripPrefix } from '../script/scheduler-filters.ts'
import { isBoundTo } from '../script/scheduler-plugins.ts'
import { drawHeader } from './header.ts'
import { drawIgnoredNote } from './ignored-note.ts'
import { drawJar } from './jars.ts'
import { planScene } from './plan-scene.ts'
import { drawPodCard, getCardHeight } from './pod-card.ts'
import { drawTable } from './table.ts'
import { pickFittingText } from './text.ts'
import { ACCENT_TINT } from './theme.ts'
import { getRowTime } from './timing.ts'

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
  drawWinner(canvas, chart, table, layout)
  drawTable(canvas, chart, table, layout)
  for (const lane of layout.lanes)
    drawJar(canvas, chart, table.rows.length > 0 ? lane : { ...lane, rowLabel: undefined }, scale, card)
}

/** A panel behind the nodes of each topology domain, which counts the pods that the rule matches there. */
function drawGroups(canvas: ChartCanvas, chart: SchedulingChart, { groups }: Layout): void {
  const index = findGroupingRule(chart)

  for (const { name, box, title } of groups) {
    const { topologyKey, selector } = chart.podRules![index]!
    const { domain, pods } = chart.nodes.find(node => node.name === name)!.ruleResults![index]!
    const key = stripPrefix(topologyKey!)
    const count = pods.length
    const hasPod = chart.nodes.some(node => isBoundTo(chart, node) && getDomain(chart, node) === domain)
    const message = hasPod ? 'bound-domain' : 'domain'
    const texts =
      domain === undefined
        ? [canvas.t('no-label', { name: key }), canvas.t('unlabelled')]
        : [
            canvas.t(message, { name: `${key}=${domain}`, count, selector: `${selector} ` }),
            canvas.t(message, { name: `${key}=${domain}`, count, selector: '' }),
            canvas.t(message, { name: domain, count, selector: '' }),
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

/** Tints the winner's column, or on a phone its row. */
function drawWinner(canvas: ChartCanvas, chart: SchedulingChart, table: Table, layout: Layout): void {
  const lane = layout.lanes.find(({ name }) => name === chart.chosen)
  if (!lane || !WINNER_STAGES.includes(chart.stage)) return

  const cells = layout.getRowBox(lane.cells, table, 0, table.rows.length)
  const box = getBoundingBox([lane.rowLabel ?? lane.jar, cells])
  const tint = fillBox(box, { r: 10, fill: ACCENT_TINT })
  canvas.add(`${lane.name}/chosen`, box, [tint], fadeIn(getRowTime(chart, table.rows.length)))
}
