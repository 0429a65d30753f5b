import type { Row } from './read.ts'

/**
 * Deals the rows of a long sequence out to as few drawings as can be, as even as can be. A note stays with what it
 * follows, a frame's name with what it frames; a frame that is cut is closed and opened again.
 * @param rows all rows
 * @param heightOf px of a row
 * @param room px that each drawing has for its rows
 */
export function partsOf(rows: Row[], heightOf: (row: Row) => number, room: number): Row[][] {
  const fewest = cutAt(rows, heightOf, room)
  const total = rows.reduce((sum, row) => sum + heightOf(row), 0)
  let [low, high] = [total / fewest.length, room]
  while (high - low > 2) {
    const middle = (low + high) / 2
    if (cutAt(rows, heightOf, middle).length > fewest.length)
      low = middle
    else
      high = middle
  }
  return cutAt(rows, heightOf, high)
}

/** Parts of at most such a height, each as long as can be. */
function cutAt(rows: Row[], heightOf: (row: Row) => number, most: number): Row[][] {
  const parts: Row[][] = []
  let from = 0
  while (from < rows.length) {
    const again = openAt(rows, from)
    let height = again.reduce((sum, row) => sum + heightOf(row), 0)
    let to = from
    let end = from
    while (to < rows.length && height + heightOf(rows[to]!) <= most) {
      height += heightOf(rows[to]!)
      to++
      if (mayEnd(rows, to))
        end = to
    }
    end = Math.max(end === from ? to : end, from + 1)
    parts.push([...again, ...rows.slice(from, end), ...closing(openAt(rows, end))])
    from = end
  }
  return parts
}

/** Whether a drawing may end before this row. */
function mayEnd(rows: Row[], at: number): boolean {
  const [last, next] = [rows[at - 1], rows[at]]
  return next === undefined
    || !(last?.kind === 'opens' || last?.kind === 'goes-on' || ['note', 'ends', 'busy', 'idle'].includes(next.kind))
}

/** The frames that are open before a row, under their latest condition, and who is at work. */
function openAt(rows: Row[], at: number): Row[] {
  const frames: Row[] = []
  const busy: Row[] = []
  for (const row of rows.slice(0, at)) {
    const last = frames.at(-1)
    if (row.kind === 'opens')
      frames.push(row)
    else if (row.kind === 'goes-on' && last?.kind === 'opens')
      frames.splice(-1, 1, { ...last, text: row.text })
    else if (row.kind === 'ends')
      frames.pop()
    else if (row.kind === 'busy')
      busy.push(row)
    else if (row.kind === 'idle')
      busy.splice(busy.findLastIndex(open => open.kind === 'busy' && open.who === row.who), 1)
  }
  return [...frames, ...busy]
}

function closing(open: Row[]): Row[] {
  return open.toReversed().map((row): Row => row.kind === 'busy' ? { kind: 'idle', who: row.who } : { kind: 'ends' })
}
