/**
 * Cuts nested lists without changing what an item belongs to: every slice repeats the parents of its items, and the
 * paragraph that introduces their sublist.
 */
import type { List, ListItem } from 'mdast'
import type { FlowBlock } from '../../model/slide.ts'
import { withData } from '../../model/nodes.ts'
import { findPartitionPoint } from '../../text/partition-point.ts'

/** Content that can be cut into `count` pieces. Range ends are exclusive. */
export interface Sliceable<T> {
  count: number
  slice: (from: number, to: number) => T
}

/** Marks a block as a repetition of one that an earlier slide shows. */
export function repeatBlock<T extends FlowBlock>(block: T): T {
  return withData(block, { excerpt: true })
}

/** Returns a function that slices those parts that a range of their pieces touches, and gives each part's index. */
export function createPartSlicer<T>(parts: Sliceable<T>[]): Sliceable<{ index: number; value: T }[]>['slice'] {
  let total = 0
  const placed = parts
    .map((part, index) => ({ ...part, index, start: (total += part.count) - part.count }))
    .filter(({ count }) => count > 0)

  return (from, to) => {
    const first = findPartitionPoint(placed, ({ start, count }) => start + count <= from)
    const end = findPartitionPoint(placed, ({ start }) => start < to)

    return placed.slice(first, end).map(({ index, start, count, slice }) => ({
      index,
      value: slice(Math.max(from - start, 0), Math.min(to - start, count)),
    }))
  }
}

function countPieces(parts: Sliceable<unknown>[]): number {
  return parts.reduce((sum, { count }) => sum + count, 0)
}

/** Joins a list's items. A slice of a numbered list keeps its numbers. */
export function toSliceableList(list: List, items: Sliceable<ListItem>[]): Sliceable<List> {
  const sliceItems = createPartSlicer(items)
  return {
    count: countPieces(items),
    slice(from, to) {
      const slices = sliceItems(from, to)
      const start = list.ordered ? (list.start ?? 1) + (slices[0]?.index ?? 0) : undefined
      return { ...list, start, children: slices.map(({ value }) => value) }
    },
  }
}

/** An item that `fits` is one piece. Any other is cut between its sublists' items, and never directly after a parent. */
export function toSliceableItem(item: ListItem, fits: (item: ListItem) => boolean): Sliceable<ListItem> {
  const blocks = item.children
  if (!blocks.some(block => block.type === 'list') || fits(item)) return { count: 1, slice: () => item }
  /** The indices of the blocks that are shown wherever a piece of block `at` is. */
  const getContext = (at: number) =>
    [0, blocks[at]?.type === 'list' ? at - 1 : 0].filter(index => blocks[index] && blocks[index].type !== 'list')
  const parts = blocks.map((block, at): Sliceable<FlowBlock> => {
    if (block.type !== 'list') return { count: at === 0 || blocks[at + 1]?.type === 'list' ? 0 : 1, slice: () => block }
    const context = blocks.filter((_, index) => getContext(at).includes(index))
    const fitsBelowParents = (child: ListItem) =>
      fits({ ...item, children: [...context, { ...block, children: [child] }] })
    return toSliceableList(
      block,
      block.children.map(child => toSliceableItem(child, fitsBelowParents)),
    )
  })
  const sliceParts = createPartSlicer(parts)
  return {
    count: countPieces(parts),
    slice(from, to) {
      const shown = new Map(sliceParts(from, to).map(({ index, value }) => [index, value]))
      const context = new Set([...shown.keys()].flatMap(getContext))
      const isRepeated = (at: number) => countPieces(parts.slice(0, at)) < from
      const children = blocks.flatMap(
        (block, at) => shown.get(at) ?? (context.has(at) ? (isRepeated(at) ? repeatBlock(block) : block) : []),
      )
      return { ...item, children, position: getOwnPosition(children) ?? item.position }
    },
  }
}

/** The source range of the blocks, without repeated parents. */
function getOwnPosition(blocks: FlowBlock[]): ListItem['position'] {
  const own = blocks
    .filter(block => !block.data?.excerpt)
    .flatMap((block): (FlowBlock | ListItem)[] => (block.type === 'list' ? block.children : [block]))
  const [start, end] = [own[0]?.position?.start, own.at(-1)?.position?.end]
  return start && end && { start, end }
}
