/**
 * Breaks a horizontal flowchart into rows, like a line of text. ELK's own wrapping takes no width, and leaves a chart
 * with labels or groups too large for a slide.
 */
import type { Position } from '#base/geometry'
import type { Box, Placement } from '../flowchart/types.ts'

/** From a row to the arrows that turn beside it and run below it, and between those arrows, in px. */
const TURN_GAP = 34
const ROW_GAP = 22
const LANE_GAP = 14
/** What an empty row, and one that starts with a label or a bend, count as in px of height. */
const EMPTY_ROW_COST = 160
const LOOSE_START_COST = 40

/** A part of the chart that has only straight lines on either side. */
interface Slice {
  left: number
  right: number
  top: number
  bottom: number
  startsWithNode: boolean
  /** The y of each line at its left and right, from the top. */
  entries: number[]
  exits: number[]
}

interface Row extends Slice {
  offset: Position
}

function listLanes(placements: Placement[], x: number): number[] {
  const crossings = placements
    .flatMap(({ edges }) => edges)
    .flatMap(({ points }) => points.slice(1).filter((end, i) => (end.x - x) * (points[i]!.x - x) < 0))

  return [...new Set(crossings.map(({ y }) => Math.round(y)))].sort((a, b) => a - b)
}

function joinSlices(first: Slice, second: Slice): Slice {
  return {
    ...first,
    right: Math.max(first.right, second.right),
    top: Math.min(first.top, second.top),
    bottom: Math.max(first.bottom, second.bottom),
    exits: second.right > first.right ? second.exits : first.exits,
  }
}

/** Lists the smallest slices, from the left. */
function listSlices(placements: Placement[]): Slice[] {
  const nodes: Box[] = placements.flatMap(({ nodes }) => nodes)
  const edges = placements.flatMap(({ edges }) => edges)
  const labels = edges.flatMap(({ text }) => text ?? [])
  const bends = edges.flatMap(({ points }) => points.slice(1, -1)).map(point => ({ ...point, width: 0, height: 0 }))

  function createSlice(box: Box): Slice {
    const left = box.x - box.width / 2
    const right = box.x + box.width / 2
    const entries = listLanes(placements, left - LANE_GAP / 2)
    const exits = listLanes(placements, right + LANE_GAP / 2)
    const ys = [box.y - box.height / 2, box.y + box.height / 2, ...entries, ...exits]
    const startsWithNode = nodes.includes(box)
    return { left, right, top: Math.min(...ys), bottom: Math.max(...ys), startsWithNode, entries, exits }
  }

  const slices: Slice[] = []
  for (const slice of [...nodes, ...labels, ...bends].map(createSlice).sort((a, b) => a.left - b.left)) {
    const isApart = slices.length === 0 || slice.left > slices.at(-1)!.right + LANE_GAP
    slices.push(isApart ? slice : joinSlices(slices.pop()!, slice))
  }
  return slices
}

function measureLanes(lanes: number[]): number {
  return Math.max(0, lanes.length - 1) * LANE_GAP
}

function measureWidth({ left, right, entries, exits }: Slice): number {
  return right - left + 2 * TURN_GAP + measureLanes(entries) + measureLanes(exits)
}

/** Includes the gap below the row. */
function measureHeight({ top, bottom, exits }: Slice, gap: number): number {
  return bottom - top + 2 * gap + measureLanes(exits)
}

/** Finds the lowest and most even rows. Returns undefined if a slice is too wide. */
function chooseRows(slices: Slice[], maxWidth: number): Slice[] | undefined {
  // The best rows for the first 0, 1, 2 … slices.
  const best = [{ cost: 0, rows: [] as Slice[] }]

  for (let end = 1; end <= slices.length; end++) {
    const candidates = best.flatMap(({ cost, rows }, start) => {
      const row = slices.slice(start, end).reduce(joinSlices)
      const emptyShare = 1 - measureWidth(row) / maxWidth
      if (emptyShare < 0) return []

      const unevenness = EMPTY_ROW_COST * emptyShare ** 2 * (end === slices.length ? 0.9 : 1)
      const rowCost = measureHeight(row, ROW_GAP) + unevenness + (row.startsWithNode ? 0 : LOOSE_START_COST)
      return { cost: cost + rowCost, rows: [...rows, row] }
    })
    if (candidates.length === 0) return undefined
    best.push(candidates.sort((a, b) => a.cost - b.cost)[0]!)
  }
  return best.at(-1)!.rows
}

function stackRows(slices: Slice[], gap: number): Row[] {
  let top = 0
  return slices.map(slice => {
    const offset = { x: TURN_GAP + measureLanes(slice.entries) - slice.left, y: top - slice.top }
    top += measureHeight(slice, gap)
    return { ...slice, offset }
  })
}

/** Leads the line at `y` from the end of a row to the start of the next. The turns are nested, so none cross. */
function routeTurn(above: Row, below: Row, y: number, gap: number): Position[] {
  const fromTop = above.exits.indexOf(Math.round(y)) * LANE_GAP
  const fromBottom = measureLanes(above.exits) - fromTop
  const right = above.right + above.offset.x + TURN_GAP + fromBottom
  const left = below.left + below.offset.x - TURN_GAP - fromTop
  const between = above.bottom + above.offset.y + gap + fromBottom

  return [
    { x: right, y: y + above.offset.y },
    { x: right, y: between },
    { x: left, y: between },
    { x: left, y: y + below.offset.y },
  ]
}

function moveParts(
  placement: Placement,
  move: (point: Position) => Position,
  listTurns?: (start: Position, end: Position) => Position[],
): Placement {
  const nodes = placement.nodes.map(node => ({
    ...node,
    ...move(node),
    text: node.isGroup ? { ...node.text, ...move(node.text as Position) } : node.text,
  }))
  const edges = placement.edges.map(({ points, text, ...edge }) => ({
    ...edge,
    points: points.flatMap((point, i) => [...(listTurns?.(points[i - 1] ?? point, point) ?? []), move(point)]),
    text: text && { ...text, ...move(text) },
  }))
  return { ...placement, nodes, edges }
}

function moveIntoRows(placement: Placement, rows: Row[], gap: number): Placement {
  const findRow = ({ x }: Position): number => rows.findIndex(({ right }) => x < right + LANE_GAP / 2)

  function move(point: Position): Position {
    const { offset } = rows[findRow(point)]!
    return { x: point.x + offset.x, y: point.y + offset.y }
  }

  function listTurns(start: Position, end: Position): Position[] {
    const ends = [start, end].map(findRow)
    const passed = rows.slice(Math.min(...ends), Math.max(...ends) + 1)
    const turns = passed.slice(1).flatMap((row, i) => routeTurn(passed[i]!, row, end.y, gap))
    return start.x < end.x ? turns : turns.toReversed()
  }

  const { bottom, offset } = rows.at(-1)!
  const width = Math.max(...rows.map(measureWidth))
  return { ...moveParts(placement, move, listTurns), width, height: bottom + offset.y }
}

function mirror(placement: Placement): Placement {
  return moveParts(placement, ({ x, y }) => ({ x: placement.width - x, y }))
}

/**
 * Breaks all charts of a series at the same places.
 * @returns undefined if a group is wider than a row
 */
export function wrapRows(
  placements: Placement[],
  { maxWidth, extraGap, isRightToLeft }: { maxWidth: number; extraGap: number; isRightToLeft?: boolean },
): Placement[] | undefined {
  if (isRightToLeft) return wrapRows(placements.map(mirror), { maxWidth, extraGap })?.map(mirror)

  const slices = chooseRows(listSlices(placements), maxWidth)
  if (!slices) return undefined

  const gap = ROW_GAP + extraGap / 2
  const rows = stackRows(slices, gap)
  return placements.map(placement => moveIntoRows(placement, rows, gap))
}
