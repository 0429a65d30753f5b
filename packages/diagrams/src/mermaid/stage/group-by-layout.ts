import type { Graph, PlacedNode, Placement } from '../flowchart/types.ts'
import { isTooLargeForStage } from './fit-graphs.ts'
import { placeFlowcharts } from './place-flowchart.ts'

/** Text size changes the distances between nodes, not their ranks, so one size stands for all. */
const TRIAL_SIZES = { fontSize: 20, textWidth: 200, isEven: true }

/** Equal for any two grids, and for flowcharts with the same nodes in the same groups. */
function describeNodes({ nodes, direction }: Graph): string {
  const places = nodes.map(node => [node.id, node.parent, node.direction])
  return direction ? JSON.stringify([direction, places.sort()]) : 'grid'
}

function hasArrow({ edges }: Graph, id: string): boolean {
  return edges.some(({ from, to }) => from === id || to === id)
}

/** For each axis: -1 if the first node is before the second, 1 if it is after it, and 0 if they are level. */
function compareNodes({ nodes }: Placement, ids: string[]): number[] {
  const [first, second] = ids.map(id => nodes.find(node => node.id === id)) as [PlacedNode, PlacedNode]
  const getSide = (distance: number, size: number): number => (Math.abs(distance) < size / 2 ? 0 : Math.sign(distance))

  return [
    getSide(first.x - second.x, Math.max(first.width, second.width)),
    getSide(first.y - second.y, Math.max(first.height, second.height)),
  ]
}

/** Whether two nodes keep their order on one axis, and don't swap on the other. */
function keepsOrder(pair: string[], alone: Placement, shared: Placement): boolean {
  const before = compareNodes(alone, pair)
  const agreements = compareNodes(shared, pair).map((side, axis) => side * before[axis]!)
  return agreements.includes(1) && !agreements.includes(-1)
}

/** A node whose arrows are all on other slides, such as a failed server, has no order among the connected ones. */
function listOrderedPairs(graph: Graph, series: Graph[]): string[][] {
  const ids = graph.nodes.filter(node => !node.isGroup).map(node => node.id)
  const detached = new Set(ids.filter(id => !hasArrow(graph, id) && series.some(other => hasArrow(other, id))))

  return ids
    .flatMap((id, index) => ids.slice(index + 1).map(other => [id, other]))
    .filter(pair => !(pair.some(id => detached.has(id)) && pair.some(id => hasArrow(graph, id))))
}

async function canShareLayout(series: Graph[]): Promise<boolean> {
  if (new Set(series.map(describeNodes)).size > 1 || series.some(isTooLargeForStage)) return false

  const { direction } = series[0]!
  // The source of a grid places its cells.
  if (!direction) return true

  const options = { ...TRIAL_SIZES, direction }
  const shared = await placeFlowcharts(series, options)
  if (!shared) return false

  for (const [index, graph] of series.entries()) {
    const [alone] = (await placeFlowcharts([graph], options)) ?? []
    if (!alone || !listOrderedPairs(graph, series).every(pair => keepsOrder(pair, alone, shared[index]!))) return false
  }
  return true
}

async function findGroup(groups: Graph[][], graph: Graph): Promise<Graph[] | undefined> {
  for (const group of groups) {
    if (await canShareLayout([...group, graph])) return group
  }
  return undefined
}

/** Groups the graphs that one layout can serve: grids, or flowcharts whose nodes keep the order that they have alone. */
export async function groupByLayout(series: Graph[]): Promise<Graph[][]> {
  const groups: Graph[][] = []
  for (const graph of series) {
    const group = await findGroup(groups, graph)
    if (group) group.push(graph)
    else groups.push([graph])
  }
  return groups
}
