/** Chooses the rows of a panel, or the cards of etcd, that fit. */
import { sum } from '#compiler/sum'

/** What stays longest comes first. Within a rank, the latest does. */
export const PRIORITY = {
  caption: 0,
  /** Another sentence of the last caption is about it. */
  mentioned: 1,
  essential: 2,
  /** A panel's first state, or its last. */
  state: 3,
  /** An object's last change by a command. */
  outcome: 4,
  terminating: 5,
  change: 6,
  context: 7,
  /** Always folded. */
  routine: 8,
}

interface Foldable {
  priority: number
  /** In any unit, as are `room` and `foldSize`. */
  size: number
}

/** An item, or consecutive ones that are left out. */
type Folded<Item> = Item | Item[]

export function groupHidden<Item>(items: readonly Item[], shown: readonly Item[]): Folded<Item>[] {
  const folded: Folded<Item>[] = []

  for (const item of items) {
    const last = folded.at(-1)
    if (shown.includes(item)) folded.push(item)
    else if (Array.isArray(last)) last.push(item)
    else folded.push([item])
  }

  return folded
}

/** The most important item is always shown. */
export function foldItems<Item extends Foldable>(items: readonly Item[], room: number, foldSize = 0): Folded<Item>[] {
  const ranked = items.toReversed().sort((a, b) => a.priority - b.priority)
  const candidates = ranked.filter(({ priority }, index) => priority < PRIORITY.routine || index === 0)
  const measure = (entry: Folded<Item>) => (Array.isArray(entry) ? foldSize : entry.size)
  const fits = (shown: readonly Item[]) => sum(groupHidden(items, shown).map(measure)) <= room
  const shown = fits(candidates) ? candidates : candidates.slice(0, 1)

  // An item that replaces a fold can make room for one that didn't fit before.
  while (true) {
    const next = candidates.find(item => !shown.includes(item) && fits([...shown, item]))
    if (!next) return groupHidden(items, shown)
    shown.push(next)
  }
}
