/** Puts a slide's content in reading order, with its columns and clicks. */
import type { RootContent } from 'mdast'
import type { Box } from '../../pptx/types.ts'
import type { Figure } from './figures/types.ts'
import { groupAdjacent } from '../office/spans-to-markdown.ts'

/** A figure is drawn once all slides are read. */
export type SlideBlock = RootContent | { type: 'figure'; figure: Figure }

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

export function arrangeItems(items: SlideItem[]): SlideBlock[] {
  const ordered = splitRows(items)
    .flatMap(arrangeRow)
    .toSorted((a, b) => getFirstClick(a) - getFirstClick(b))

  // Nothing can appear before what is above it.
  let latest = 0
  const steps = ordered.flatMap(({ steps }) => steps)
  return groupAdjacent(steps, ({ click }) => (latest = Math.max(latest, click))).flatMap(({ items }, index) => [
    ...(index > 0 ? [createRaw('<!-- slide: pause -->')] : []),
    ...items.flatMap(({ blocks }) => blocks),
  ])
}
