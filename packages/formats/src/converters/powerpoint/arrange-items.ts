/** Puts a slide's content in reading order, with its columns and clicks. */
import type { Image, RootContent } from 'mdast'
import type { Box } from '../../pptx/types.ts'
import type { Figure } from './figures/types.ts'
import { groupAdjacent } from '../office/spans-to-markdown.ts'

/** A figure is drawn once all slides are read. */
export type SlideBlock = RootContent | { type: 'figure'; figure: Figure } | { type: 'picture'; image: Image; box: Box }

/** What appears on one click. */
export interface Step {
  click: number
  blocks: SlideBlock[]
}

/** A shape's content, or a figure. */
export interface SlideItem {
  box: Box
  isImage: boolean
  steps: Step[]
}

/** In points. Frames often overlap by their margins. */
const TOLERANCE = 8

export const createRaw = (value: string): RootContent => ({ type: 'html', value })

const getFirstClick = ({ steps }: SlideItem) => steps[0]?.click ?? 0

/** Splits items wherever a gap runs across all of them. */
function splitAtGaps(items: SlideItem[], start: 'x' | 'y', length: 'width' | 'height'): SlideItem[][] {
  const groups: SlideItem[][] = []
  let end = -Infinity
  for (const item of items.toSorted((a, b) => a.box[start] - b.box[start])) {
    if (item.box[start] >= end - TOLERANCE) groups.push([])
    groups.at(-1)!.push(item)
    end = Math.max(end, item.box[start] + item.box[length])
  }
  return groups
}

const splitColumns = (items: SlideItem[]) => splitAtGaps(items, 'x', 'width')
const sortDownwards = (items: SlideItem[]) => items.toSorted((a, b) => a.box.y - b.box.y)

/** Rows that share their two columns, such as headings and the lists below them, are one row. */
function splitRows(items: SlideItem[]): SlideItem[][] {
  const rows: SlideItem[][] = []
  for (const row of splitAtGaps(items, 'y', 'height')) {
    const above = rows.at(-1) ?? []
    const isContinued = [above, row, [...above, ...row]].every(group => splitColumns(group).length === 2)
    if (isContinued) above.push(...row)
    else rows.push(row)
  }
  return rows
}

function arrangeRow(row: SlideItem[]): SlideItem[] {
  const columns = splitColumns(row).map(sortDownwards)
  const clicks = new Set(row.flatMap(({ steps }) => steps.map(({ click }) => click)))

  // A column can't appear on a click, and a layout places an image beside text by itself.
  if (columns.length !== 2 || clicks.size > 1 || row.some(({ isImage }) => isImage)) return columns.flat()

  const panes = columns.flatMap(column => [
    createRaw('::: column'),
    ...column.flatMap(({ steps }) => steps.flatMap(({ blocks }) => blocks)),
    createRaw(':::'),
  ])
  const [first] = row as [SlideItem]
  return [
    {
      ...first,
      steps: [{ click: getFirstClick(first), blocks: [createRaw(':::: columns'), ...panes, createRaw('::::')] }],
    },
  ]
}

/** Joins a list whose items each take a click, if nothing else on the slide could be mistaken for it. */
function joinIncrementalList(item: SlideItem, items: SlideItem[]): SlideItem {
  const blocks = item.steps.flatMap(({ blocks }) => blocks)
  const lists = blocks.filter(block => block.type === 'list')
  const [first] = lists
  const isAlone = items.every(other => other === item || (other.isImage && getFirstClick(other) === 0))
  const isItemByItem = lists.every(({ children, ordered }) => children.length === 1 && ordered === first?.ordered)
  const isOnlyList = lists.length === blocks.length && lists.length === item.steps.length
  if (!first || lists.length < 2 || !isAlone || !isItemByItem || !isOnlyList) return item

  const list = { ...first, children: lists.flatMap(({ children }) => children) }
  return { ...item, steps: [{ click: 0, blocks: [createRaw('<!-- slide: incremental -->'), list] }] }
}

/** The layouts place an image before text or after it, but not in the middle. */
function moveImagesLast(items: SlideItem[]): SlideItem[] {
  const isAboveAll = ({ box }: SlideItem) =>
    items.every(other => other.isImage || other.box.y >= box.y + box.height - TOLERANCE)
  if (items.filter(({ isImage }) => isImage).every(isAboveAll)) return items

  return items.toSorted((a, b) => Number(a.isImage) - Number(b.isImage))
}

export function arrangeItems(items: SlideItem[]): SlideBlock[] {
  const rows = splitRows(items.map(item => joinIncrementalList(item, items)))
  const ordered = moveImagesLast(rows.flatMap(arrangeRow)).toSorted((a, b) => getFirstClick(a) - getFirstClick(b))

  // Nothing can appear before what is above it.
  let latest = 0
  const steps = ordered.flatMap(({ steps }) => steps)
  return groupAdjacent(steps, ({ click }) => (latest = Math.max(latest, click))).flatMap(({ items }, index) => [
    ...(index > 0 ? [createRaw('<!-- slide: pause -->')] : []),
    ...items.flatMap(({ blocks }) => blocks),
  ])
}
