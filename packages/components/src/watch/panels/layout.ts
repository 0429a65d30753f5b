/** One layout for all steps, in px. On a slide, etcd, the API server and the panels are side by side. A phone stacks them. */
import type { Localized } from '#scenes/draw'
import type { WatchPanelsChart } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import type { TableLayout } from './table-layout.ts'
import { sum } from '#compiler/sum'
import { createBox } from '#scenes/charts'
import { VIEW_SIZE } from '#scenes/size'
import { countLines as countTextLines } from '../picture/text.ts'
import { measureCardsHeight, measureCardWidth } from './draw-etcd.ts'
import {
  BANNER_HEIGHT,
  GAP,
  MARGIN,
  measureBody,
  measureCommands,
  measureTitle,
  MIN_ROW_HEIGHT,
  PANEL_PADDING,
} from './sizes.ts'
import { chooseStyle, countPhoneLines, INDENT, layOutTable, measureTable } from './table-layout.ts'

export type PanelsChart = Localized<WatchPanelsChart>
export type Panel = PanelsChart['panels'][number]
export type Row = Panel['rows'][number]
export type Card = PanelsChart['cards'][number]

export interface PanelLayout {
  box: Box
  titleHeight: number
  lineHeight: number
  table: TableLayout
}

export interface PanelsLayout {
  command: Box
  banner: Box
  etcd: Box
  /** For a watch on etcd, it is only the space for the arrows. */
  api: Box
  panels: PanelLayout[]
}

const ETCD_WIDTH = { min: 205, preferred: 250, max: 310 }
const API = { w: 76, absentWidth: 30, gap: 10 }
const PHONE = { gutter: 24, apiHeight: 30, gap: 16, lineHeight: 26, bannerLines: 3 }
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

function stackPanels(charts: readonly PanelsChart[], area: Box): PanelLayout[] {
  const { panels } = charts[0]!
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

function layOutSlide(charts: readonly PanelsChart[]): PanelsLayout {
  const { width, height } = VIEW_SIZE
  const { banner, apiServer } = charts[0]!
  const commands = charts.map(({ command }) => command)
  const top = measureCommands(commands)
  const bodyHeight = measureBody(commands, banner !== undefined)

  const apiWidth = apiServer ? API.w : API.absentWidth
  const available = width - 2 * MARGIN - apiWidth - 2 * API.gap
  const etcd = createBox(MARGIN, top, measureEtcdWidth(charts, available), bodyHeight)
  const api = createBox(etcd.x + etcd.w + API.gap, top, apiWidth, bodyHeight)

  return {
    command: createBox(0, 0, width, top - GAP),
    banner: createBox(MARGIN, height - MARGIN - BANNER_HEIGHT + GAP, width - 2 * MARGIN, BANNER_HEIGHT - GAP),
    etcd,
    api,
    panels: stackPanels(charts, createBox(api.x + api.w + API.gap, top, available - etcd.w, bodyHeight)),
  }
}

function layOutPhone(charts: readonly PanelsChart[], width: number): PanelsLayout {
  const { gutter, gap, lineHeight } = PHONE
  const { banner, apiServer, panels } = charts[0]!
  const commands = charts.map(({ command }) => command)
  const top = measureCommands(commands, width)
  const innerWidth = width - 2 * gutter

  const etcd = createBox(
    gutter,
    top,
    innerWidth,
    Math.max(...charts.map(chart => measureCardsHeight(chart, innerWidth))),
  )
  const api = createBox(MARGIN, etcd.y + etcd.h + gap, width - 2 * MARGIN, apiServer ? PHONE.apiHeight : 0)

  const style = chooseStyle(listAllVersions(charts), innerWidth)

  let y = api.y + (apiServer ? api.h + gap : 0)
  const layouts = panels.map((_, index) => {
    const versions = listVersions(charts, index)
    const table = layOutTable(versions, innerWidth, style, true)
    const lines = Math.max(...versions.map(panel => countPhoneLines(panel, table)))
    const titleHeight = measureTitle(1 + countTextLines(panels[index]!.watches, innerWidth - 2 * INDENT))
    const box = createBox(gutter, y, innerWidth, titleHeight + 2 * PANEL_PADDING + lines * lineHeight)

    y += box.h + 2 * GAP
    return { box, titleHeight, lineHeight, table }
  })

  return {
    command: createBox(0, 0, width, top - GAP),
    banner: createBox(MARGIN, y, width - 2 * MARGIN, banner ? PHONE.bannerLines * MIN_ROW_HEIGHT : 0),
    etcd,
    api,
    panels: layouts,
  }
}

export function layOutPanels(charts: readonly PanelsChart[], width: number): PanelsLayout {
  return width < VIEW_SIZE.width ? layOutPhone(charts, width) : layOutSlide(charts)
}
