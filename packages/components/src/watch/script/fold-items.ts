/** Chooses the rows of a panel, or the cards of etcd, that fit. The others are counted in folds. */
import { sum } from '#compiler/sum'

/** What stays longest comes first. Within a rank, the latest does. Routine items are always folded. */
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
  /** How many of the folds take room. The others are counted with those. */
  maxFolds?: number
}

export function groupHidden<Item>(items: readonly Item[], shown: ReadonlySet<Item>): Folded<Item>[] {
  const folded: Folded<Item>[] = []

  for (const item of items) {
    const last = folded.at(-1)
    if (shown.has(item)) folded.push(item)
    else if (Array.isArray(last)) last.push(item)
    else folded.push([item])
  }

  return folded
}

export function measureFolded(
  folded: readonly Folded<Foldable>[],
  { foldSize, maxFolds = Infinity }: Omit<FoldOptions, 'room'>,
): number {
  const folds = folded.filter(entry => Array.isArray(entry))
  return sum(folded.map(entry => (Array.isArray(entry) ? 0 : entry.size))) + Math.min(folds.length, maxFolds) * foldSize
}

/** The most important item is always shown. */
export function foldItems<Item extends Foldable>(items: readonly Item[], options: FoldOptions): Folded<Item>[] {
  const ranked = items.toReversed().sort((a, b) => a.priority - b.priority)
  const candidates = ranked.filter(({ priority }, index) => priority < PRIORITY.routine || index === 0)
  const fits = (shown: readonly Item[]) => measureFolded(groupHidden(items, new Set(shown)), options) <= options.room
  const shown = fits(candidates) ? candidates : candidates.slice(0, 1)

  // An item that replaces a fold can make room for one that didn't fit before.
  while (true) {
    const next = candidates.find(item => !shown.includes(item) && fits([...shown, item]))
    if (!next) return groupHidden(items, new Set(shown))
    shown.push(next)
  }
}
