import type { PhrasingContent } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import type { FlatList } from './items.ts'
import { isLinkList, isUnfinishedSentence } from '../../model/blocks.ts'
import { sum } from '../../model/sum.ts'
import { columns } from '../../text/measure/geometry.ts'
import { measureContentWidths, toTextRuns } from '../../text/measure/text-metrics.ts'
import { splitIntoSentences } from './content.ts'
import { findFlatList } from './items.ts'
import { findSideTitleSize, getFigureHeight, getSideFigureHeight, measureText, SIDE } from './measure.ts'
import { deservesPoster, isPoster } from './statement.ts'

/** Whether the rows are the sentences of a passage, and not the author's list. */
function isPassage({ list, rows }: FlatList): boolean {
  return !list.position && rows.some(children => !isUnfinishedSentence({ type: 'paragraph', children }))
}

/** Numbers and links have their own layouts. */
function findBulletList(content: SlideContent, space: SlideSpace, max: number): FlatList | undefined {
  const flat = findFlatList(content, 2, max)
  return flat && !flat.list.ordered && (space.isRequested || !isLinkList(flat.list)) ? flat : undefined
}

function measureRows(heights: number[], gap: number): number {
  return sum(heights) + (heights.length - 1) * gap
}

/** About nine long words, in em. Counting words wouldn't work for Chinese. */
const MAX_SHORT_ITEM = { phrase: 34, sentence: 27 }
const BULLET_WIDTH = 34

function isShortItem(children: PhrasingContent[]): boolean {
  const kind = isUnfinishedSentence({ type: 'paragraph', children }) ? 'phrase' : 'sentence'
  return measureContentWidths(toTextRuns(children, 25)).max <= MAX_SHORT_ITEM[kind] * 25
}

export function arrangeShortList(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findBulletList(content, space, space.isRequested ? 7 : 5)
  if (!flat || !(space.isRequested || (flat.rows.every(isShortItem) && !isPassage(flat)))) return undefined
  const title = findSideTitleSize(content, space)
  const text = [38, 32, 28, 25].find(size => {
    const heights = flat.rows.map(row => measureText(row, size, SIDE.body - BULLET_WIDTH, 1.16, 500))
    return Math.max(...heights) < 3 * size && measureRows(heights, 0.9 * size) <= getSideFigureHeight(content, space)
  })
  return title && text ? { sizes: { title, text } } : undefined
}

/** A few short links look like a short list. */
export function arrangeLinks(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const isLinks = content.figure?.type === 'list' && isLinkList(content.figure)
  return isLinks ? arrangeShortList(content, { ...space, isRequested: true }) : undefined
}

const MAX_ROWS = 6
/** Share of the height that text above the default size may fill. */
const LARGE_TEXT_SHARE = 0.85

function arrangeRows(
  content: SlideContent,
  space: SlideSpace,
  { rows }: Pick<FlatList, 'rows'>,
): Arrangement | undefined {
  const title = findSideTitleSize(content, space, SIDE.title, [38, 32])
  const text = [32, 28, 25, 22].find(size => {
    const heights = rows.map(row => measureText(row, size, SIDE.body, 1.36))
    return measureRows(heights, size) <= getSideFigureHeight(content, space) * (size > 25 ? LARGE_TEXT_SHARE : 1)
  })
  return title && text ? { sizes: { title, text } } : undefined
}

/** The gap between columns and between rows, and a cell's rule with the space below it. */
const GRID = { columnGap: 48, rowGap: 30, rule: 16 }

function arrangeGrid(content: SlideContent, space: SlideSpace, { rows }: FlatList): Arrangement | undefined {
  if (rows.length !== 2 && rows.length !== 4) return undefined
  const text = [28, 25, 22, 20].find(size => {
    const cells = rows.map(row => measureText(row, size, (columns.full - GRID.columnGap) / 2, 1.36) + GRID.rule)
    const heights = [cells.slice(0, 2), cells.slice(2)].flatMap(pair => (pair.length ? Math.max(...pair) : []))
    return measureRows(heights, GRID.rowGap) <= getFigureHeight(content, space) - (size > 20 ? 24 : 0)
  })
  return text ? { sizes: { text }, props: { grid: true } } : undefined
}

/** Sentences without bullets: the author's list, several paragraphs, or one that is too long for a statement. */
export function arrangeLongList(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  if (content.figures.length === 0) return arrangeProse(content, space)
  const flat = findBulletList(content, space, MAX_ROWS)
  if (!flat) return undefined
  if (isPassage(flat)) return arrangeRows(content, space, flat) ?? arrangeGrid(content, space, flat)
  if (flat.rows.length > 4 && !space.isRequested) return undefined
  return flat.rows.length === 4
    ? (arrangeGrid(content, space, flat) ?? arrangeRows(content, space, flat))
    : (arrangeRows(content, space, flat) ?? arrangeGrid(content, space, flat))
}

function arrangeProse({ lead }: SlideContent, space: SlideSpace): Arrangement | undefined {
  const [only, ...others] = lead
  if (!only) return undefined
  const isOneParagraph = others.length === 0
  const isVerse = only.children.some(({ type }) => type === 'break')
  if (isOneParagraph && !space.isRequested && (isVerse || isPoster(only, space))) return undefined
  const body = isOneParagraph ? splitIntoSentences(only, space.language) : lead
  const minRows = space.minRows ?? (deservesPoster(only, space) ? 2 : 1)
  if (body.length < minRows || body.length > MAX_ROWS) return undefined
  const arrangement = arrangeRows({ lead: [], figures: [], closing: [] }, space, {
    rows: body.map(row => row.children),
  })
  return arrangement && { ...arrangement, body }
}
