/** Shares a slide's height between the command, the cards and the lanes, in px. */
import type { LocalizedTimeline } from './layout-types.ts'
import type { TextBlock } from './text-block.ts'
import { VIEW_SIZE } from '#scenes/size'
import { formatCommand, listLaneNames } from './labels.ts'
import { fitText, getLineHeight, shareLines, sum } from './text-block.ts'

/** The choices from which the rest of the layout follows. */
export interface TimelineSizes {
  fontSize: number
  headerWidth: number
  cardLines: number
  writerLines: number
  /** Columns are narrower where an event's arrow can end on top of its label. */
  isCompact: boolean
}

interface Row {
  y: number
  h: number
}

export interface TimelineRows {
  commandLines: number
  etcd: Row
  api?: Row
  lanes: (Row & { text: TextBlock })[]
  writer: Row
  /** How far the lanes' names are abridged, from 0. */
  nameForm: number
  /** How many lines of the command and of the lanes' names don't fit. */
  cutCount: number
}

export const COMMAND_SIZE = 18
/** Four lanes leave no more room than this. */
export const BANNER_HEIGHT = 23
/** Every lane is high enough for this many. */
export const CELL_LINES = 2

const MAX_COMMAND_LINES = 3
/** Each grows from its minimum to its maximum with the height that the text leaves. */
const SPACING = {
  belowCommand: [3, 12],
  etcdPadding: [10, 28],
  aboveApi: [13, 28],
  apiPadding: [5, 16],
  aboveLanes: [3, 16],
  aboveLane: [3, 14],
  lanePadding: [3, 16],
  aboveWriter: [0, 12],
  writerPadding: [3, 8],
} as const

export function getCommandTop({ banner }: LocalizedTimeline): number {
  return banner ? BANNER_HEIGHT + 2 : 0
}

/** `slack` goes from 0, the tightest spacing, to 1. */
function stackRows(chart: LocalizedTimeline, sizes: TimelineSizes, lineCounts: readonly number[], slack: number) {
  const [commandLines = 0, ...laneLines] = lineCounts
  const lineHeight = getLineHeight(sizes.fontSize)
  const getSpace = ([min, max]: readonly [number, number]) => Math.floor(min + (max - min) * slack)
  let bottom = getCommandTop(chart) + commandLines * getLineHeight(COMMAND_SIZE)

  function addRow(margin: keyof typeof SPACING, lineCount: number, padding: keyof typeof SPACING): Row {
    const row = { y: bottom + getSpace(SPACING[margin]), h: lineCount * lineHeight + getSpace(SPACING[padding]) }
    bottom = row.y + row.h
    return row
  }

  const etcd = addRow('belowCommand', sizes.cardLines, 'etcdPadding')
  const api = chart.server === 'api' ? addRow('aboveApi', 1, 'apiPadding') : undefined
  bottom += getSpace(SPACING.aboveLanes)
  const lanes = laneLines.map(count => addRow('aboveLane', count, 'lanePadding'))
  const writer = addRow('aboveWriter', sizes.writerLines, 'writerPadding')

  return { commandLines, etcd, api, lanes, writer, spareHeight: VIEW_SIZE.height - bottom }
}

/** All lanes have the same form: the clearest that fits, or else the shortest. */
function chooseLaneNames({ lanes }: LocalizedTimeline, { fontSize, headerWidth }: TimelineSizes, maxLines: number) {
  const formsByLane = lanes.map(listLaneNames)
  const choices = formsByLane[0]!.map((_, form) => {
    const names = formsByLane.map(forms => forms[form]!)
    const lineCounts = names.map(name => Math.max(fitText(name, fontSize, headerWidth).lines.length, CELL_LINES))
    return { form, names, lineCounts }
  })

  return choices.find(({ lineCounts }) => sum(lineCounts) <= maxLines) ?? choices.at(-1)!
}

/** Returns undefined if the cards leave the lanes too little room. */
export function planRows(charts: readonly LocalizedTimeline[], sizes: TimelineSizes): TimelineRows | undefined {
  const chart = charts[0]!
  const { fontSize, headerWidth } = sizes

  const commands = charts.map(({ command }) => fitText(formatCommand(command), COMMAND_SIZE, VIEW_SIZE.width))
  const commandLines = Math.min(Math.max(1, ...commands.map(({ lines }) => lines.length)), MAX_COMMAND_LINES)
  const minima = [1, ...chart.lanes.map(({ watches }) => 1 + watches.length)]

  const spareLines = Math.floor(stackRows(chart, sizes, minima, 0).spareHeight / getLineHeight(fontSize))
  if (spareLines < 0) return undefined

  const maxLines = sum(minima) + spareLines
  const { form, names, lineCounts } = chooseLaneNames(chart, sizes, maxLines - commandLines)
  const counts = shareLines([commandLines, ...lineCounts], maxLines, minima)

  const tight = stackRows(chart, sizes, counts, 0).spareHeight
  const loose = stackRows(chart, sizes, counts, 1).spareHeight
  const rows = stackRows(chart, sizes, counts, Math.min(1, tight / (tight - loose)))

  const lanes = rows.lanes.map((row, index) => ({
    ...row,
    text: fitText(names[index]!, fontSize, headerWidth, counts[index + 1]),
  }))
  return {
    ...rows,
    lanes,
    nameForm: form,
    cutCount: commandLines - rows.commandLines + sum(lanes.map(({ text }) => text.cutCount)),
  }
}
