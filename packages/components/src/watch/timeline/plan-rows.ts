/** Shares a slide's height between the command, the cards and the lanes, in px. */
import type { CacheRows } from './cache-layout.ts'
import type { LocalizedTimeline } from './layout-types.ts'
import type { TextBlock } from './text-block.ts'
import { sum } from '#compiler/sum'
import { VIEW_SIZE } from '#scenes/size'
import { getCacheHeight } from './cache-layout.ts'
import { formatCommand, listLaneNames } from './labels.ts'
import { fitText, getLineHeight, shareLines } from './text-block.ts'

/** The choices from which the rest of the layout follows. */
export interface TimelineSizes {
  fontSize: number
  headerWidth: number
  cardLines: number
  /** The API server's row has one more, for the verb. */
  writerLines: number
}

interface Row {
  y: number
  h: number
}

export interface TimelineRows {
  commandLines: number
  etcd: Row
  api?: Row
  lanes: (Row & { text: TextBlock; cache?: CacheRows & { padding: number } })[]
  /** Without an API server, the writers are below the lanes. */
  writer?: Row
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
const MAX_CACHE_LINES = 3
/** Each grows from its minimum to its maximum with the height that the text leaves. */
const SPACING = {
  belowCommand: [3, 12],
  etcdPadding: [10, 28],
  aboveApi: [13, 28],
  apiPadding: [5, 16],
  aboveLanes: [3, 16],
  aboveLane: [3, 14],
  lanePadding: [3, 16],
  cachePadding: [0, 12],
  aboveWriter: [0, 12],
  writerPadding: [3, 8],
} as const

export function getCommandTop({ banner }: LocalizedTimeline): number {
  return banner ? BANNER_HEIGHT + 2 : 0
}

type LaneCaches = readonly (CacheRows | undefined)[]

/** `slack` goes from 0, the tightest spacing, to 1. */
function stackRows(
  chart: LocalizedTimeline,
  sizes: TimelineSizes,
  caches: LaneCaches,
  lineCounts: readonly number[],
  slack: number,
) {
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
  const api = chart.server === 'api' ? addRow('aboveApi', sizes.writerLines + 1, 'apiPadding') : undefined
  bottom += getSpace(SPACING.aboveLanes)
  const lanes = laneLines.map((count, lane) => {
    const row = addRow('aboveLane', count, 'lanePadding')
    const cache = caches[lane]
    const cachePadding = getSpace(SPACING.cachePadding)
    if (cache) bottom += getCacheHeight(cache) + cachePadding

    return { ...row, cache: cache && { ...cache, padding: cachePadding } }
  })
  const writer = api ? undefined : addRow('aboveWriter', sizes.writerLines, 'writerPadding')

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

function findSmallestCache({ columns }: LocalizedTimeline, lane: number): CacheRows | undefined {
  const caches = columns.flatMap(({ cells }) => cells[lane]!.cache ?? [])
  const hasStatus = caches.some(({ isStale, replicas, revision }) => isStale || replicas || revision !== undefined)

  return caches.length > 0 ? { lineCount: 1, hasStatus, hasUncounted: false } : undefined
}

/** Spare height goes to the rows of pods that aren't counted, and then to further lines. */
function growCaches(
  { columns }: LocalizedTimeline,
  smallest: LaneCaches,
  maxLines: readonly number[],
  fits: (caches: LaneCaches) => boolean,
): LaneCaches {
  let caches = smallest

  function tryToChange(lane: number, change: Partial<CacheRows>): void {
    const changed = caches.with(lane, caches[lane] && { ...caches[lane], ...change })
    if (fits(changed)) caches = changed
  }

  for (const lane of caches.keys())
    tryToChange(lane, { hasUncounted: columns.some(({ cells }) => cells[lane]!.cache?.replicas?.uncounted) })
  for (let lineCount = 2; lineCount <= MAX_CACHE_LINES; lineCount++)
    for (const lane of caches.keys()) if (lineCount <= (maxLines[lane] ?? lineCount)) tryToChange(lane, { lineCount })

  return caches
}

/**
 * Returns undefined if the cards leave the lanes too little room. The caches are left out rather than cut a name.
 * `maxCacheLines` is by lane.
 */
export function planRows(
  charts: readonly LocalizedTimeline[],
  sizes: TimelineSizes,
  maxCacheLines: readonly number[] = [],
): TimelineRows | undefined {
  const chart = charts[0]!
  const { fontSize, headerWidth } = sizes
  const getSpareHeight = (caches: LaneCaches, lineCounts: readonly number[], slack = 0) =>
    stackRows(chart, sizes, caches, lineCounts, slack).spareHeight

  const commands = charts.map(({ command }) => fitText(formatCommand(command), COMMAND_SIZE, VIEW_SIZE.width))
  const commandLines = Math.min(Math.max(1, ...commands.map(({ lines }) => lines.length)), MAX_COMMAND_LINES)
  const minima = [1, ...chart.lanes.map(({ watches }) => 1 + watches.length)]

  const wanted = chart.lanes.map((_, lane) => findSmallestCache(chart, lane))
  const shortestNames = chooseLaneNames(chart, sizes, 0).lineCounts
  const smallest = getSpareHeight(wanted, [commandLines, ...shortestNames]) >= 0 ? wanted : []
  const spareLines = Math.floor(getSpareHeight(smallest, minima) / getLineHeight(fontSize))
  if (spareLines < 0) return undefined

  const maxLines = sum(minima) + spareLines
  const { form, names, lineCounts } = chooseLaneNames(chart, sizes, maxLines - commandLines)
  const counts = shareLines([commandLines, ...lineCounts], maxLines, minima)
  const caches = growCaches(chart, smallest, maxCacheLines, grown => getSpareHeight(grown, counts) >= 0)

  const tight = getSpareHeight(caches, counts)
  const loose = getSpareHeight(caches, counts, 1)
  const rows = stackRows(chart, sizes, caches, counts, Math.min(1, tight / (tight - loose)))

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
