/** What is written around the jars: their topology domains, the nodes that aren't drawn, and ignored input. */
import type { ChartCanvas } from '#scenes/charts'
import type { SchedulingChart } from '#scenes/frames'
import type { JarLayout } from '#scenes/jars'
import type { Box } from '#scenes/shapes'
import type { Translate } from './text.ts'
import {
  centreLabel,
  centreLines,
  createBox,
  fillBox,
  LINE_HEIGHT,
  pickFittingText,
  wrapFittingText,
} from '#scenes/charts'
import { getBoundingBox, ink, raised, soft } from '#scenes/shapes'
import { findGroupingRule, getDomain, stripPrefix } from '../script/scheduler-filters.ts'
import { isBoundTo } from '../script/scheduler-plugins.ts'
import { listDrawnNodes } from './list-jars.ts'
import { listNameTexts } from './text.ts'

interface Note {
  id: 'summary' | 'ignored'
  texts: string[]
}

export const DOMAIN_TITLE_HEIGHT = 26
const DOMAIN_GAP = 3
const NOTE_STYLES = { summary: { size: 18, fill: soft }, ignored: { size: 18, weight: 650, fill: ink } }
const MAX_NOTE_LINES = { summary: 2, ignored: 3 }

/** Every step has them, so every page of the PDF has them too. */
export function listNotes(t: Translate, { nodes, stage, target, ignored }: SchedulingChart): Note[] {
  const hidden = nodes.filter(node => node.isHidden)
  const isFiltered = !target && stage !== 'pending' && stage !== 'required'
  const params = { count: hidden.length, rejected: hidden.filter(node => node.rejection).length }
  const notes: Note[] = []

  if (hidden.length > 0) notes.push({ id: 'summary', texts: [t(isFiltered ? 'more-filtered' : 'more-nodes', params)] })
  if (ignored) {
    const effect = t(ignored.includes('schedulingGates') ? 'would-wait' : 'may-differ')
    notes.push({ id: 'ignored', texts: listNameTexts(ignored).map(names => `${t('ignored', { names })}. ${effect}`) })
  }

  return notes
}

function wrapNotes(t: Translate, chart: SchedulingChart, width: number): (Note & { lines: string[] })[] {
  return listNotes(t, chart).map(note => ({
    ...note,
    lines: wrapFittingText(note.texts, width, MAX_NOTE_LINES[note.id], NOTE_STYLES[note.id]),
  }))
}

export function measureNotes(t: Translate, chart: SchedulingChart, width: number): number {
  return wrapNotes(t, chart, width).flatMap(({ lines }) => lines).length * LINE_HEIGHT
}

export function drawNotes(canvas: ChartCanvas, chart: SchedulingChart, area: Box): void {
  let top = area.y

  for (const { id, lines } of wrapNotes(canvas.t, chart, area.w)) {
    const box = createBox(area.x, top, area.w, lines.length * LINE_HEIGHT)
    canvas.add(id, box, centreLines(box, lines, NOTE_STYLES[id]))
    top += box.h
  }
}

/** Counts the pods that the rule matched in a domain when the scheduler decided. */
function listDomainTitles(t: Translate, chart: SchedulingChart, nodeName: string): string[] {
  const index = findGroupingRule(chart)
  const { topologyKey, selector } = chart.podRules![index]!
  const { domain, pods } = chart.nodes.find(node => node.name === nodeName)!.ruleResults![index]!
  const key = stripPrefix(topologyKey!)
  if (domain === undefined) return [t('no-label', { name: key }), t('unlabelled')]

  const count = pods.length
  const hasPod = chart.nodes.some(node => isBoundTo(chart, node) && getDomain(chart, node) === domain)
  const message = hasPod ? 'bound-domain' : 'domain'

  return [
    t(message, { name: `${key}=${domain}`, count, selector: `${selector} ` }),
    t(message, { name: `${key}=${domain}`, count, selector: '' }),
    t(message, { name: domain, count, selector: '' }),
    `${domain}: ${count}`,
  ]
}

/** A panel behind the jars of each domain. On a phone, it continues in the next row. */
export function drawDomains(canvas: ChartCanvas, chart: SchedulingChart, { places }: JarLayout): void {
  if (findGroupingRule(chart) < 0) return

  const columns = listDrawnNodes(chart).map(node => {
    const { column } = places.get(node.name)!
    return { name: node.name, column, group: `${column.y}/${getDomain(chart, node)}` }
  })

  for (const group of new Set(columns.map(column => column.group))) {
    const members = columns.filter(column => column.group === group)
    const { name } = members[0]!
    const { x, y, w, h } = getBoundingBox(members.map(({ column }) => column))
    const panel = createBox(x + DOMAIN_GAP, y - DOMAIN_TITLE_HEIGHT, w - 2 * DOMAIN_GAP, h + DOMAIN_TITLE_HEIGHT - 2)
    const title = { ...panel, h: DOMAIN_TITLE_HEIGHT }
    const style = { weight: 650, maxWidth: title.w - 2 * DOMAIN_GAP }
    const text = pickFittingText(listDomainTitles(canvas.t, chart, name), style.maxWidth, style)

    canvas.add(`group/${name}`, panel, [fillBox(panel, { r: 12, fill: raised })])
    canvas.add(`group/${name}/title`, title, [centreLabel(title, text, style)])
  }
}
