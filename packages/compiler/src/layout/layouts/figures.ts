/** Large numbers. */
import type { PhrasingContent } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import type { FlatList, Item } from './items.ts'
import { createText, mergeTextNodes, toPlainText } from '../../model/nodes.ts'
import { measureDisplayWidths } from '../../text/measure/display-text.ts'
import { columns } from '../../text/measure/geometry.ts'
import { RE_HEDGE } from '../../text/word-lists/hedges.ts'
import { isOutlineFigure, isShortFigure } from './figure-names.ts'
import { findFlatList, readBoldItems, writeItems } from './items.ts'
import { findSizes, getFigureHeight, measureText } from './measure.ts'
import { isVersionList } from './versions.ts'

/** The size of a hedge, relative to its number. */
const HEDGE_SCALE = 0.4
/** The same for a word such as "trillion" at its end. Shorter units are measured at full size, as a margin. */
const UNIT_SCALE = 0.5
const RE_LONG_UNIT = /(?<=\d)\s\D{8,}$/

interface Figure extends Item {
  /** Such as "up to ". */
  hedge: string
}

/** Moves the hedge of `up to **40%**` into the bold text. */
export function joinHedge(row: PhrasingContent[]): PhrasingContent[] {
  const [first, second, ...rest] = row
  if (first?.type !== 'text' || second?.type !== 'strong' || first.value.replace(RE_HEDGE, '') !== '') return row
  return [{ ...second, children: mergeTextNodes([first, ...second.children]) }, ...rest]
}

function splitHedge({ name, text }: Item): Figure {
  const [first, ...rest] = name
  const value = first?.type === 'text' ? first.value : ''
  const [hedge = ''] = RE_HEDGE.exec(value) ?? []
  return { hedge, text, name: hedge ? mergeTextNodes([createText(value.slice(hedge.length)), ...rest]) : name }
}

function readFigures(
  flat: FlatList | undefined,
  { isRequested, isVerbatim, language }: SlideSpace,
): Figure[] | undefined {
  if (!flat || ((flat.list.ordered || isVersionList(flat)) && !isRequested)) return undefined
  const items = readBoldItems({ ...flat, rows: flat.rows.map(joinHedge) })?.map(splitHedge)
  const isFigure = isVerbatim ? isOutlineFigure : isShortFigure
  return isRequested || items?.every(({ name }) => isFigure(toPlainText(name), language)) ? items : undefined
}

function toItem({ hedge, name, text }: Figure): Item {
  const small: PhrasingContent = { type: 'emphasis', children: [createText(hedge)], data: { hName: 'small' } }
  return { name: hedge ? [small, ...name] : name, text }
}

function measureFigure({ hedge, name }: Figure, size: number): number {
  const measure = (text: string) => measureDisplayWidths([createText(text)], size).max
  const last = name.at(-1)
  const text = last?.type === 'text' ? last.value : ''
  const [unit = ''] = RE_LONG_UNIT.exec(text) ?? []
  // A range that repeats its unit keeps both large.
  const saved = text.indexOf(unit) === text.lastIndexOf(unit) ? measure(unit) * (1 - UNIT_SCALE) : 0

  return (
    measureDisplayWidths([createText(hedge)], size * HEDGE_SCALE).max + measureDisplayWidths(name, size).max - saved
  )
}

/** Only an outline has the smaller sizes, as a last resort. */
function findFigureSizes({ isVerbatim }: SlideSpace, ...[names, ...rest]: Parameters<typeof findSizes>) {
  return findSizes(names, ...rest) ?? (isVerbatim ? findSizes([88, 72, 56, 44, 38], ...rest) : undefined)
}

const TEXT_WIDTH = 760

export function arrangeFigure(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findFlatList(content, 1, 1)
  const [item] = readFigures(flat, space) ?? []
  if (!flat || !item) return undefined
  const sizes = findFigureSizes(space, [260, 200, 160, 112], [32, 28, 25], (name, text) =>
    measureFigure(item, name) > columns.full
      ? -Infinity
      : getFigureHeight(content, space) - name - measureText(item.text, text, TEXT_WIDTH, 1.28),
  )
  return sizes && { sizes, body: writeItems(content, flat, [toItem(item)]) }
}

const COLUMN_GAP = 48
const MIN_TEXT_WIDTH = 380
const ROW_PADDING = 12

export function arrangeFigures(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findFlatList(content, 2, 4)
  const items = readFigures(flat, space)
  if (!flat || !items) return undefined
  const height = getFigureHeight(content, space) / items.length - ROW_PADDING
  const names = [...(items.length === 2 ? [112] : []), 88, 72, 56]
  const sizes = findFigureSizes(space, names, [32, 28, 25, 22, 20], (name, text) => {
    const width = columns.full - Math.max(...items.map(item => measureFigure(item, name))) - COLUMN_GAP
    if (name > height || width < MIN_TEXT_WIDTH) return -Infinity
    return height - Math.max(...items.map(item => measureText(item.text, text, width, 1.28)))
  })
  return sizes && { sizes, body: writeItems(content, flat, items.map(toItem)) }
}
