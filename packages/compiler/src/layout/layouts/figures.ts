/** Large numbers. */
import type { PhrasingContent } from 'mdast'
import type { Arrangement, SlideContent, SlideSpace } from './definition.ts'
import type { FlatList, Item } from './items.ts'
import { createText, mergeTextNodes, toPlainText } from '../../model/nodes.ts'
import { measureDisplayWidths } from '../../text/measure/display-text.ts'
import { columns } from '../../text/measure/geometry.ts'
import { RE_HEDGE } from '../../text/word-lists/hedges.ts'
import { findFlatList, readBoldItems, writeItems } from './items.ts'
import { findSizes, getFigureHeight, measureText } from './measure.ts'
import { isDate } from './timeline.ts'
import { isVersionList } from './versions.ts'

/** A number, with a sign or currency before it and a short unit after it: `−3.5 %`, `$1.2M`, `18 min`, `3 of 4`. */
const RE_FIGURE =
  /^[~≈<>≤≥+−±×x-]?\s?\p{Sc}?\s?\p{Nd}(?:[\p{Nd}.,'’/–-]|\s(?=\p{Nd}))*(?:\s?[^\s\p{Nd}]{1,8}(?:\s\p{Nd}+)?)?$/u
const MAX_FIGURE_LENGTH = 12
/** "1. Setup" and "2FA" are names. */
const RE_NUMBERED_NAME = /^\d+[.)]\s|^\d(?:FA|D|G)$/

/** The size of a hedge, relative to its number. */
const HEDGE_SCALE = 0.4

interface Figure extends Item {
  /** Such as "up to ". */
  hedge: string
}

/** Moves the hedge of `up to **40%**` into the bold text. */
function joinHedge(row: PhrasingContent[]): PhrasingContent[] {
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

function readFigures(flat: FlatList | undefined, { isRequested, language }: SlideSpace): Figure[] | undefined {
  if (!flat || ((flat.list.ordered || isVersionList(flat)) && !isRequested)) return undefined
  const items = readBoldItems({ ...flat, rows: flat.rows.map(joinHedge) })?.map(splitHedge)
  const isFigure = (name: string) =>
    name.length <= MAX_FIGURE_LENGTH && RE_FIGURE.test(name) && !RE_NUMBERED_NAME.test(name) && !isDate(name, language)
  return isRequested || items?.every(({ name }) => isFigure(toPlainText(name))) ? items : undefined
}

function toItem({ hedge, name, text }: Figure): Item {
  const small: PhrasingContent = { type: 'emphasis', children: [createText(hedge)], data: { hName: 'small' } }
  return { name: hedge ? [small, ...name] : name, text }
}

function measureWidest(figures: Figure[], size: number): number {
  return Math.max(
    ...figures.map(
      ({ hedge, name }) =>
        measureDisplayWidths([createText(hedge)], size * HEDGE_SCALE).max + measureDisplayWidths(name, size).max,
    ),
  )
}

const TEXT_WIDTH = 760

export function arrangeFigure(content: SlideContent, space: SlideSpace): Arrangement | undefined {
  const flat = findFlatList(content, 1, 1)
  const [item] = readFigures(flat, space) ?? []
  if (!flat || !item) return undefined
  const sizes = findSizes([260, 200, 160, 112], [32, 28, 25], (name, text) =>
    measureWidest([item], name) > columns.full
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
  const sizes = findSizes([...(items.length === 2 ? [112] : []), 88, 72, 56], [32, 28, 25, 22, 20], (name, text) => {
    const width = columns.full - measureWidest(items, name) - COLUMN_GAP
    if (name > height || width < MIN_TEXT_WIDTH) return -Infinity
    return height - Math.max(...items.map(item => measureText(item.text, text, width, 1.28)))
  })
  return sizes && { sizes, body: writeItems(content, flat, items.map(toItem)) }
}
