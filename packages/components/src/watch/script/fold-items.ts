/** Chooses the rows of a panel, or the cards of etcd, that fit. The others are counted in folds. */
import { sum } from '#compiler/sum'

/** What stays longest comes first. Within a rank, the latest does. */
export const PRIORITY = { caption: 0, essential: 1, outcome: 2, change: 3, context: 4, routine: 5 }

export interface Foldable {
  priority: number
  /** In any unit, as are the room and the size of a fold. */
  size: number
}

/** An item, or consecutive ones that are left out. */
export type Folded<Item> = Item | Item[]

interface FoldOptions {
  room: number
  foldSize: number
  /** The folds that take no room, because they are counted elsewhere. */
  freeFolds?: 'first' | 'all'
}

function groupHidden<Item>(items: readonly Item[], shown: ReadonlySet<Item>): Folded<Item>[] {
  const folded: Folded<Item>[] = []

  for (const item of items) {
    const last = folded.at(-1)
    if (shown.has(item)) folded.push(item)
    else if (Array.isArray(last)) last.push(item)
    else folded.push([item])
  }

  return folded
}

function measure(folded: readonly Folded<Foldable>[], { foldSize, freeFolds }: FoldOptions): number {
  const isFree = (index: number) => freeFolds === 'all' || (freeFolds === 'first' && index === 0)
  return sum(folded.map((entry, index) => (Array.isArray(entry) ? Number(!isFree(index)) * foldSize : entry.size)))
}

/** The most important item is always shown. */
export function foldItems<Item extends Foldable>(items: readonly Item[], options: FoldOptions): Folded<Item>[] {
  if (measure(items, options) <= options.room) return [...items]

  const candidates = items.toReversed().sort((a, b) => a.priority - b.priority)
  const shown = new Set(candidates.slice(0, 1))
  const measureWith = (item: Item) => measure(groupHidden(items, new Set([...shown, item])), options)

  // A routine item says no more than a fold does.
  const isWorthShowing = (item: Item) =>
    item.priority < PRIORITY.routine || measureWith(item) <= measure(groupHidden(items, shown), options)

  // An item that replaces a fold can make room for one that didn't fit before.
  while (true) {
    const next = candidates.find(item => !shown.has(item) && measureWith(item) <= options.room && isWorthShowing(item))
    if (!next) return groupHidden(items, shown)
    shown.add(next)
  }
}
