import type { Graph, Placement, Size } from '../flowchart/types.ts'
import type { FlowchartOptions } from './place-flowchart.ts'
import { getMarkerSize } from '../convert-state-diagram.ts'
import { STAGE } from '../svg-utils.ts'
import { listLinks } from './list-links.ts'
import { placeFlowcharts } from './place-flowchart.ts'
import { placeGrids } from './place-grid.ts'

/** Best first. Each group is tried in both directions before the next. */
const FONT_SIZES = [[30, 28, 26, 24, 22, 20], [18], [16]]
export const ROTATED = { TB: 'LR', BT: 'RL', LR: 'TB', RL: 'BT' } as const
/** The widths at which labels wrap, in em. */
export const TEXT_WIDTHS = [10, 6.5, 4.5]
/** More than the stage can hold. Trying would only take time. */
const MAX_PARTS = 70

/** The order in which spare room is used, with the most that each step adds in px. */
const GROWTH = [
  ['box', { width: 16, height: 14 }],
  ['gap', { width: 12, height: 12 }],
  ['box', { width: 72, height: 80 }],
  ['gap', { width: 130, height: 56 }],
] as const

export function isTooLargeForStage({ direction, nodes, edges }: Graph): boolean {
  return direction !== undefined && nodes.length + edges.length > MAX_PARTS
}

function listAttempts(heights: number[]): { sizes: number[]; room: Size }[] {
  return FONT_SIZES.flatMap(sizes => heights.map(height => ({ sizes, room: { width: STAGE.width, height } })))
}

/** Returns a `placeFlowcharts` that computes each layout once. */
function createCachedPlacer(series: Graph[]): (options: FlowchartOptions) => Promise<Placement[] | undefined> {
  const known = new Map<string, Promise<Placement[] | undefined>>()

  return options => {
    const key = JSON.stringify(options)
    if (!known.has(key)) known.set(key, placeFlowcharts(series, options))
    return known.get(key)!
  }
}

export function fitsInto(room: Size, placements: Placement[] | undefined): placements is Placement[] {
  return (
    placements !== undefined && placements[0]!.width <= room.width + 0.5 && placements[0]!.height <= room.height + 0.5
  )
}

/** Turns a chain of 5 to 8 nodes, or a ring of 4, 6 or 8, into a grid of two rows. */
function foldChain(series: Graph[]): Graph[] | undefined {
  const { nodes, direction } = series[0]!
  const links = listLinks(series)
  const isRing = links.length === nodes.length
  const isFoldable = isRing ? nodes.length >= 4 && nodes.length % 2 === 0 : nodes.length >= 5
  if (!isFoldable || nodes.length > 8 || links.length > nodes.length || direction === 'RL' || direction === 'BT')
    return undefined
  if (nodes.some(node => node.isGroup || getMarkerSize(node.id, true))) return undefined
  if (series.some(({ edges }) => edges.some(edge => edge.isInvisible))) return undefined
  const path = [(nodes.find(({ id }) => !links.some(({ to }) => to === id)) ?? nodes[0]!).id]
  while (path.length <= links.length) path.push(links.find(({ from }) => from === path.at(-1))?.to ?? '')
  if (!nodes.every(({ id }) => path.includes(id)) || (isRing && path.at(-1) !== path[0])) return undefined
  const columns = Math.ceil(nodes.length / 2)
  const getCell = (i: number) => ({
    column: Math.min(i, 2 * columns - 1 - i),
    row: +(i >= columns),
    span: 1,
    columns,
    rows: 2,
  })
  return series.map(graph => ({
    ...graph,
    nodes: graph.nodes.map(node => ({ ...node, cell: getCell(path.indexOf(node.id)) })),
  }))
}

/** Gives spare room to equal widths, and then to the boxes and gaps. */
export async function fillRoom(
  series: Graph[],
  options: FlowchartOptions,
  placed: Placement[],
  room: Size,
): Promise<Placement[]> {
  async function tryOptions(changes: Partial<FlowchartOptions>): Promise<Placement | undefined> {
    const result = await placeFlowcharts(series, { ...options, ...changes })
    const first = result?.[0]
    if (fitsInto(room, result)) [options, placed] = [{ ...options, ...changes }, result]
    return first
  }
  await tryOptions({ isEven: true })
  for (const [part, growth] of GROWTH) {
    // Wider parts would move to the next row.
    const most = options.rowWidth ? { ...growth, width: 0 } : growth
    const full = await tryOptions({ [part]: most })
    if (!full || full === placed[0]) continue
    // The drawing grows almost linearly with each length.
    const [width, height] = (['width', 'height'] as const).map(side => {
      const now = options[part]?.[side] ?? 0
      const share = (room[side] - placed[0]![side]) / Math.max(0.01, full[side] - placed[0]![side])
      return now + (most[side] - now) * Math.max(0, Math.min(1, share))
    })
    await tryOptions({ [part]: { width, height } })
  }
  return placed
}

/**
 * Finds the largest text at which every graph of a series fits the stage, with each node at one position.
 * @param series flowcharts with the same nodes, or grids
 * @param canTurn whether a flowchart may be rotated or folded
 * @param maxHeight a height in px to try before the stage's
 */
export async function fitGraphs(
  series: Graph[],
  canTurn: boolean,
  maxHeight?: number,
): Promise<Placement[] | undefined> {
  if (isTooLargeForStage(series[0]!)) return undefined

  const wanted = series[0]!.direction
  const grids = wanted ? (canTurn ? foldChain(series) : undefined) : series
  const place = createCachedPlacer(series)
  async function findFlowchart(direction: FlowchartOptions['direction'], fontSize: number, room: Size) {
    for (const ems of fontSize > 24 ? [9] : TEXT_WIDTHS) {
      const options = { direction, fontSize, textWidth: ems * fontSize }
      const placed = await place(options)
      if (fitsInto(room, placed)) return { options, placed }
    }
    return undefined
  }

  const attempts = [...listAttempts(maxHeight ? [maxHeight] : []), ...listAttempts([STAGE.height, STAGE.fullHeight])]
  for (const { sizes, room } of attempts) {
    for (const fontSize of grids ? sizes : []) {
      const placed = placeGrids(grids!, fontSize, room)
      if (fitsInto(room, placed)) return placed
    }
    for (const direction of wanted ? (canTurn ? [wanted, ROTATED[wanted]] : [wanted]) : []) {
      if (!(await findFlowchart(direction, sizes.at(-1)!, room))) continue
      for (const fontSize of sizes) {
        const found = await findFlowchart(direction, fontSize, room)
        if (found) return fillRoom(series, found.options, found.placed, room)
      }
    }
  }
  return undefined
}
