/** Lays out what a lane knows in one column: its objects, a line of status, and the pods that it doesn't count. */
import type { TimelineCache, TimelineCacheItem } from '#scenes/frames'
import type { Box } from '#scenes/shapes'
import type { TimelineContext } from './layout-types.ts'
import type { TextBlock, TextBox } from './text-block.ts'
import { fillLines } from '#base/lines'
import { sum } from '#compiler/sum'
import { formatCacheStatus, toBold } from './labels.ts'
import { fitText, getLineHeight, TEXT_PADDING } from './text-block.ts'

/** The same in all of a lane's columns. */
export interface CacheRows {
  lineCount: number
  hasStatus: boolean
  /** Without this row, the pods that aren't counted are among the others. */
  hasUncounted: boolean
}

/** An object, or without `item`, a note such as "+2". */
interface Token {
  item?: TimelineCacheItem
  text: TextBlock
  w: number
}

export interface CacheLayout extends Box {
  tokens: (Token & Box)[]
  status?: TextBox & { isAlert: boolean }
}

export const CACHE_FONT_SIZE = 18
/** In px. */
export const POD_WIDTH = 28
export const CACHE_LINE_HEIGHT = 30
export const TOKEN_GAP = 2

const STATUS_HEIGHT = getLineHeight(CACHE_FONT_SIZE)
const UNCOUNTED_HEIGHT = 2 * STATUS_HEIGHT
const NOTE_WIDTH = 90
const MAX_STRIP_LINES = 2
/** A column grows to the first for several objects, and to the second for one. */
const WANTED_WIDTH = { several: 92, one: 230 }

/** A longer name is beside its hexagon. */
export const fitsInPod = (name: string): boolean => name.length <= 1

export function getCacheHeight({ lineCount, hasStatus, hasUncounted }: CacheRows): number {
  return lineCount * CACHE_LINE_HEIGHT + (hasStatus ? STATUS_HEIGHT : 0) + (hasUncounted ? UNCOUNTED_HEIGHT : 0)
}

const sortByRank = (items: readonly TimelineCacheItem[]) => items.toSorted((a, b) => a.rank - b.rank)

function createToken(item: TimelineCacheItem, maxWidth = Infinity): Token {
  const isPod = item.appearance !== undefined
  if (isPod && fitsInPod(item.name)) return { item, text: fitText([], CACHE_FONT_SIZE), w: POD_WIDTH }

  const indent = isPod ? POD_WIDTH - TEXT_PADDING : 0
  const text = fitText([[{ text: item.name, weight: 600 }]], CACHE_FONT_SIZE, maxWidth - indent, 1)
  return { item, text, w: indent + text.w }
}

function createNote(note: string, maxWidth?: number): Token {
  const text = fitText([[{ text: note }]], CACHE_FONT_SIZE, maxWidth, 2)
  return { text, w: text.w - 2 * TEXT_PADDING + 2 * TOKEN_GAP }
}

const createCounter = (count: number): Token[] => (count > 0 ? [createNote(`+${count}`)] : [])
const measureLine = (tokens: readonly Token[]) => sum(tokens.map(({ w }) => w + TOKEN_GAP)) - TOKEN_GAP

function wrapTokens(tokens: readonly Token[], width: number): Token[][] {
  return fillLines(tokens, line => measureLine(line) <= width)
}

/** Shows the items that changed last, and counts the rest. Only the first of them may be cut. */
function fitItems({ items, size }: TimelineCache, width: number, maxLines: number): Token[][] {
  const ranked = sortByRank(items)
  const firstWidth = maxLines === 1 && size > 1 ? width - measureLine(createCounter(size - 1)) - TOKEN_GAP : width
  const tokens = items.map(item => createToken(item, item === ranked[0] ? firstWidth : Infinity))

  const wrap = (shown: readonly TimelineCacheItem[]) =>
    wrapTokens([...tokens.filter(({ item }) => shown.includes(item!)), ...createCounter(size - shown.length)], width)
  const fits = (lines: readonly Token[][]) =>
    lines.length <= maxLines && lines.every(line => measureLine(line) <= width)
  if (fits(wrap(items))) return wrap(items)

  const shown: TimelineCacheItem[] = []
  for (const item of ranked) if (fits(wrap([...shown, item]))) shown.push(item)
  return wrap(shown)
}

function splitCache(
  cache: TimelineCache,
  { hasUncounted }: CacheRows,
): [counted: TimelineCache, uncounted: TimelineCache] {
  const uncounted = cache.items.filter(({ isUncounted }) => isUncounted && hasUncounted)
  const counted = cache.items.filter(item => !uncounted.includes(item))
  const uncountedSize = hasUncounted ? (cache.replicas?.uncounted ?? 0) : 0

  return [
    { items: counted, size: cache.size - uncountedSize },
    { items: uncounted, size: uncountedSize },
  ]
}

const createUncountedNote = ({ translate }: TimelineContext) =>
  createNote(translate({ key: 'scene.timeline.not-counted' }), NOTE_WIDTH)
const createEmptyNote = ({ translate }: TimelineContext) => createNote(translate({ key: 'scene.timeline.empty' }))

function measureItems({ items, size }: TimelineCache): number {
  const first = sortByRank(items)
    .slice(0, 1)
    .map(item => createToken(item, WANTED_WIDTH.one))
  return measureLine([...first, ...createCounter(size - first.length)])
}

function measureStatus(context: TimelineContext, cache: TimelineCache): number {
  return fitText(toBold(formatCacheStatus(context, cache)), CACHE_FONT_SIZE).w - TEXT_PADDING
}

/** The width that a column needs for it. */
export function measureCache(context: TimelineContext, cache: TimelineCache, rows: CacheRows): number {
  const [counted, uncounted] = splitCache(cache, rows)
  const allWidth = measureLine(counted.items.map(item => createToken(item)))

  return Math.max(
    measureItems(counted),
    Math.min(allWidth, WANTED_WIDTH.several),
    measureStatus(context, cache),
    uncounted.size > 0 ? measureItems(uncounted) + TOKEN_GAP + createUncountedNote(context).w : 0,
  )
}

/** How many of its lines the objects fill. */
export function countCacheLines(cache: TimelineCache, rows: CacheRows, width: number): number {
  return fitItems(splitCache(cache, rows)[0], width, rows.lineCount).length
}

/** Centres it in `area`. */
function layOutStatus(context: TimelineContext, cache: TimelineCache, area: Box): CacheLayout['status'] {
  const text = fitText(toBold(formatCacheStatus(context, cache)), CACHE_FONT_SIZE)
  if (text.lines.length === 0) return undefined

  const isAlert = Boolean(cache.isStale) || cache.replicas?.current !== cache.replicas?.desired
  return { ...area, text, isAlert }
}

/** Centres each line in `area`, as far as `minX` allows. */
export function layOutCache(
  context: TimelineContext,
  cache: TimelineCache,
  rows: CacheRows,
  area: Omit<Box, 'h'>,
  minX = area.x,
): CacheLayout {
  const width = area.x + area.w - minX
  const getLeft = (w: number) => Math.max(minX, area.x + (area.w - w) / 2)

  function placeLine(line: readonly Token[], y: number, h: number): CacheLayout['tokens'] {
    const left = getLeft(measureLine(line))
    return line.map((token, index) => ({ ...token, x: left + measureLine(line.slice(0, index)) + TOKEN_GAP, y, h }))
  }

  const [counted, uncounted] = splitCache(cache, rows)
  const lines = cache.size === 0 ? [[createEmptyNote(context)]] : fitItems(counted, width, rows.lineCount)
  const tokens = lines.flatMap((line, row) => placeLine(line, area.y + row * CACHE_LINE_HEIGHT, CACHE_LINE_HEIGHT))

  const statusTop = area.y + rows.lineCount * CACHE_LINE_HEIGHT
  const statusWidth = measureStatus(context, cache)
  const statusArea = { x: getLeft(statusWidth), y: statusTop, w: statusWidth, h: STATUS_HEIGHT }
  const status = rows.hasStatus ? layOutStatus(context, cache, statusArea) : undefined

  if (uncounted.size > 0) {
    const note = createUncountedNote(context)
    const pods = fitItems(uncounted, width - note.w - TOKEN_GAP, 1).flat()
    tokens.push(...placeLine([...pods, note], statusTop + STATUS_HEIGHT, UNCOUNTED_HEIGHT))
  }

  return { ...area, h: getCacheHeight(rows), tokens, status }
}

/** On a phone, height is scarce, so the status is at the right of the objects. The title is at their left, if any. */
export function layOutCacheStrip(
  context: TimelineContext,
  cache: TimelineCache,
  area: Omit<Box, 'h'>,
  title?: string,
): CacheLayout {
  const titles = title ? [{ ...createNote(title), x: area.x + TEXT_PADDING, y: area.y, h: CACHE_LINE_HEIGHT }] : []
  const statusWidth = measureStatus(context, cache) + TOKEN_GAP
  const left = titles[0] ? titles[0].w + TEXT_PADDING : 0
  const right = Math.max(left, statusWidth)
  const inner = { ...area, x: area.x + left, w: area.w - left - right }

  const rows = { lineCount: MAX_STRIP_LINES, hasStatus: false, hasUncounted: false }
  const lineCount = Math.max(1, countCacheLines(cache, rows, inner.w))
  const { tokens, h } = layOutCache(context, cache, { ...rows, lineCount }, inner)
  const status = layOutStatus(context, cache, { x: area.x + area.w - statusWidth, y: area.y, w: statusWidth, h })

  return { ...area, h, tokens: [...titles, ...tokens], status }
}
