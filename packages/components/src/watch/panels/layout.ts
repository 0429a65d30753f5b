/** The layout of each step, in px. On a slide, etcd, the API server and the panels are side by side. A phone stacks them. */
import type { Localized } from '#scenes/draw'
import type { WatchPanelsChart } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import type { TableLayout } from './table-layout.ts'
import { sum } from '#compiler/sum'
import { createBox, wrapOutput } from '#scenes/charts'
import { VIEW_SIZE } from '#scenes/size'
import { isRequiredCard, measureCardsHeight, measureCardWidth } from './draw-etcd.ts'
import { listOpenPanels } from './open-panel.ts'
import {
  BANNER_HEIGHT,
  GAP,
  MARGIN,
  measureBody,
  measureCommands,
  measureOutput,
  measureTitle,
  MIN_ROW_HEIGHT,
  PANEL_PADDING,
  TITLE_HEIGHT,
} from './sizes.ts'
import { chooseStyle, countPhoneLines, INDENT, layOutTable, measureTable } from './table-layout.ts'
import { countLines as countTextLines } from './text.ts'

export type PanelsChart = Localized<WatchPanelsChart>
export type Panel = PanelsChart['panels'][number]
export type Row = Panel['rows'][number]
export type Card = PanelsChart['cards'][number]

export interface PanelLayout {
  box: Box
  titleHeight: number
  lineHeight: number
  table: TableLayout
  /** On a phone, it may show only its title. */
  isClosed?: boolean
}

export interface PanelsLayout {
  command: Box
  /** Below the command. It has no height if there is none. */
  output: Box
  banner: Box
  etcd: Box
  /** For a watch on etcd, it is only the space for the arrows. */
  api: Box
  panels: PanelLayout[]
}

const ETCD_WIDTH = { min: 205, preferred: 250, max: 310 }
const API = { w: 76, absentWidth: 30, gap: 10 }
/** Beyond `maxHeight`, a short phone would scale the text under 13 px. */
const PHONE = { gutter: 24, apiHeight: 26, gap: 10, lineHeight: MIN_ROW_HEIGHT, bannerLines: 3, maxHeight: 520 }
/** If there are more, a phone opens one at a time. */
const MAX_OPEN_PANELS = 2
const MAX_ROW_HEIGHT = 34
/** A panel with taller lines has larger type. */
const LARGE_ROW_HEIGHT = 25

const countLines = ({ headers, rowLines }: Panel) => rowLines + Math.min(headers.length, 1)
const listVersions = (charts: readonly PanelsChart[], index: number) => charts.map(({ panels }) => panels[index]!)

const listAllVersions = (charts: readonly PanelsChart[]) =>
  charts[0]!.panels.map((_, index) => listVersions(charts, index))

/** etcd gets the width that its cards need, unless the tables need it more. */
function measureEtcdWidth(charts: readonly PanelsChart[], available: number): number {
  const cards = Math.max(ETCD_WIDTH.min, ...charts.flatMap(chart => chart.cards.map(measureCardWidth)))
  const tables = listAllVersions(charts).map(measureTable)
  const getRest = (width: 'preferred' | 'min') => available - Math.max(...tables.map(table => table[width]))
  const narrowest = Math.min(Math.max(getRest('min') - 1, ETCD_WIDTH.min), ETCD_WIDTH.preferred)

  return Math.floor(Math.min(cards + 1, ETCD_WIDTH.max, Math.max(getRest('preferred'), narrowest)))
}

function stackPanels(charts: readonly PanelsChart[], { panels }: PanelsChart, area: Box): PanelLayout[] {
  const frames = sum(panels.map(({ titleLines }) => measureTitle(titleLines) + 2 * PANEL_PADDING + GAP)) - GAP
  const lines = sum(panels.map(countLines))
  const lineHeight = Math.min(Math.max((area.h - frames) / lines, MIN_ROW_HEIGHT), MAX_ROW_HEIGHT)
  const extra = (area.h - frames - lines * lineHeight) / panels.length

  const style = chooseStyle(listAllVersions(charts), area.w, lineHeight >= LARGE_ROW_HEIGHT)

  let y = area.y
  return panels.map((panel, index) => {
    const titleHeight = measureTitle(panel.titleLines)
    const box = createBox(area.x, y, area.w, titleHeight + 2 * PANEL_PADDING + countLines(panel) * lineHeight + extra)
    const table = layOutTable(listVersions(charts, index), area.w, style)

    y += box.h + GAP
    return { box, titleHeight, lineHeight, table }
  })
}

/** An output takes its height from etcd and the panels. */
function layOutSlide(charts: readonly PanelsChart[], chart: PanelsChart): PanelsLayout {
  const { width, height } = VIEW_SIZE
  const { banner, apiServer } = charts[0]!
  const commands = charts.map(({ command }) => command)
  const commandHeight = measureCommands(commands)
  const outputHeight = measureOutput(chart.output?.lines)
  const top = commandHeight + outputHeight
  const bodyHeight = measureBody(commands, banner !== undefined) - outputHeight

  const apiWidth = apiServer ? API.w : API.absentWidth
  const available = width - 2 * MARGIN - apiWidth - 2 * API.gap
  const etcd = createBox(MARGIN, top, measureEtcdWidth(charts, available), bodyHeight)
  const api = createBox(etcd.x + etcd.w + API.gap, top, apiWidth, bodyHeight)

  return {
    command: createBox(0, 0, width, commandHeight - GAP),
    output: createBox(0, commandHeight, width, Math.max(outputHeight - GAP, 0)),
    banner: createBox(MARGIN, height - MARGIN - BANNER_HEIGHT + GAP, width - 2 * MARGIN, BANNER_HEIGHT - GAP),
    etcd,
    api,
    panels: stackPanels(charts, chart, createBox(api.x + api.w + API.gap, top, available - etcd.w, bodyHeight)),
  }
}

/** The watches go below the name if both don't fit beside a short count of folded rows. */
function countPhoneTitleLines({ name, watches }: Panel, width: number): number {
  const fitsOneLine = countTextLines(`${name} … 10 ${watches}`, width, { weight: 700 }) === 1
  return fitsOneLine ? 1 : 1 + countTextLines(watches, width)
}

/** The cards get the height that the panels leave, but at least what the required ones need. */
function measurePhoneEtcd(charts: readonly PanelsChart[], width: number, available: number): number {
  const all = charts.map(({ cards }) => measureCardsHeight(cards, width))
  const required = charts.map(({ cards }) => measureCardsHeight(cards.filter(isRequiredCard), width))

  return Math.max(...required, Math.min(Math.max(...all), available))
}

function layOutPhone(charts: readonly PanelsChart[], width: number): PanelsLayout[] {
  const { gutter, gap, lineHeight } = PHONE
  const { banner, apiServer, panels } = charts[0]!
  const commands = charts.map(({ command }) => command)
  const commandHeight = measureCommands(commands, width)
  const outputHeights = charts.map(({ output }) => measureOutput(output && wrapOutput(output.lines, width)))
  const top = commandHeight + Math.max(...outputHeights)
  const innerWidth = width - 2 * gutter
  const style = chooseStyle(listAllVersions(charts), innerWidth)

  const sizes = panels.map((panel, index) => {
    const versions = listVersions(charts, index)
    const table = layOutTable(versions, innerWidth, style, true)
    const lines = Math.max(...versions.map(version => countPhoneLines(version, table)))
    const titleHeight = measureTitle(countPhoneTitleLines(panel, innerWidth - 2 * INDENT))

    return { table, titleHeight, height: titleHeight + 2 * PANEL_PADDING + lines * lineHeight }
  })

  const opensOne = panels.length > MAX_OPEN_PANELS
  const heights = sizes.map(({ height }) => height)
  const openHeight = Math.max(...heights)
  const panelsHeight = (opensOne ? openHeight + (panels.length - 1) * TITLE_HEIGHT : sum(heights)) + panels.length * GAP

  const apiSpace = apiServer ? PHONE.apiHeight + 2 * gap : gap
  const bannerHeight = banner ? PHONE.bannerLines * MIN_ROW_HEIGHT : 0
  const available = PHONE.maxHeight - top - apiSpace - bannerHeight - panelsHeight
  const etcd = createBox(gutter, top, innerWidth, measurePhoneEtcd(charts, innerWidth, available))
  const panelsTop = etcd.y + etcd.h + apiSpace

  function stackPhonePanels(openPanel: number): PanelLayout[] {
    let y = panelsTop

    return sizes.map(({ table, titleHeight, height }, index) => {
      const isClosed = opensOne && index !== openPanel
      const fullHeight = opensOne ? openHeight : height
      const box = createBox(gutter, y, innerWidth, isClosed ? TITLE_HEIGHT : fullHeight)

      y += box.h + GAP
      return { box, titleHeight, lineHeight, table, isClosed }
    })
  }

  return listOpenPanels(charts).map((openPanel, step) => ({
    command: createBox(0, top - commandHeight - outputHeights[step]!, width, commandHeight - GAP),
    output: createBox(0, top - outputHeights[step]!, width, Math.max(outputHeights[step]! - GAP, 0)),
    banner: createBox(MARGIN, panelsTop + panelsHeight, width - 2 * MARGIN, bannerHeight),
    etcd,
    api: createBox(MARGIN, etcd.y + etcd.h + gap, width - 2 * MARGIN, apiServer ? PHONE.apiHeight : 0),
    panels: stackPhonePanels(openPanel),
  }))
}

/** Nothing moves between steps, except to make room for an output, and the panels that a phone opens and closes. */
export function layOutPanels(charts: readonly PanelsChart[], width: number): PanelsLayout[] {
  if (width < VIEW_SIZE.width) return layOutPhone(charts, width)

  const layouts = new Map<number, PanelsLayout>()
  return charts.map(chart => {
    const lines = chart.output?.lines.length ?? 0
    if (!layouts.has(lines)) layouts.set(lines, layOutSlide(charts, chart))
    return layouts.get(lines)!
  })
}
