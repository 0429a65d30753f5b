import type { SequenceRow } from './parse.ts'

/**
 * Splits a long sequence into as few pages as possible, evenly. A note stays with the previous row and a frame label
 * with the next. A frame that is cut is closed and reopened.
 * @param rows all rows
 * @param getHeight a row's height in px
 * @param room the height available per page, in px
 */
export function paginateRows(
  rows: SequenceRow[],
  getHeight: (row: SequenceRow) => number,
  room: number,
): SequenceRow[][] {
  const fewest = splitAtHeight(rows, getHeight, room)
  const total = rows.reduce((sum, row) => sum + getHeight(row), 0)
  let [low, high] = [total / fewest.length, room]
  while (high - low > 2) {
    const middle = (low + high) / 2
    if (splitAtHeight(rows, getHeight, middle).length > fewest.length) low = middle
    else high = middle
  }
  return splitAtHeight(rows, getHeight, high)
}

/** Fills each page greedily up to `maxHeight`. */
function splitAtHeight(
  rows: SequenceRow[],
  getHeight: (row: SequenceRow) => number,
  maxHeight: number,
): SequenceRow[][] {
  const pages: SequenceRow[][] = []
  let from = 0
  while (from < rows.length) {
    const reopened = listOpenBlocks(rows, from)
    let height = reopened.reduce((sum, row) => sum + getHeight(row), 0)
    let to = from
    let end = from
    while (to < rows.length && height + getHeight(rows[to]!) <= maxHeight) {
      height += getHeight(rows[to]!)
      to++
      if (canBreakBefore(rows, to)) end = to
    }
    end = Math.max(end === from ? to : end, from + 1)
    pages.push([...reopened, ...rows.slice(from, end), ...createClosingRows(listOpenBlocks(rows, end))])
    from = end
  }
  return pages
}

function canBreakBefore(rows: SequenceRow[], at: number): boolean {
  const [last, next] = [rows[at - 1], rows[at]]
  return (
    next === undefined ||
    !(last?.kind === 'opens' || last?.kind === 'goes-on' || ['note', 'ends', 'busy', 'idle'].includes(next.kind))
  )
}

/** The frames, with their latest condition, and the activations that are open before a row. */
function listOpenBlocks(rows: SequenceRow[], at: number): SequenceRow[] {
  const frames: SequenceRow[] = []
  const activations: SequenceRow[] = []
  for (const row of rows.slice(0, at)) {
    const last = frames.at(-1)
    if (row.kind === 'opens') frames.push(row)
    else if (row.kind === 'goes-on' && last?.kind === 'opens') frames.splice(-1, 1, { ...last, text: row.text })
    else if (row.kind === 'ends') frames.pop()
    else if (row.kind === 'busy') activations.push(row)
    else if (row.kind === 'idle')
      activations.splice(
        activations.findLastIndex(open => open.kind === 'busy' && open.who === row.who),
        1,
      )
  }
  return [...frames, ...activations]
}

function createClosingRows(open: SequenceRow[]): SequenceRow[] {
  return open
    .toReversed()
    .map((row): SequenceRow => (row.kind === 'busy' ? { kind: 'idle', who: row.who } : { kind: 'ends' }))
}
