/** ELK straightens an arrow from the end of one row to the start of the next by shifting that row, which makes stairs. */
import type { ElkExtendedEdge, ElkNode } from 'elkjs/lib/elk-api.js'
import type { Box } from '../flowchart/types.ts'
import type { ElkLayout } from './run-elk.ts'
import { placeLabel } from './geometry.ts'
import { createPort, getDirection, listNodes, listPortIds, runElk } from './run-elk.ts'

/** Bent arrows are worth it if the chart shrinks to this share of its area. */
const MAX_AREA_SHARE = 0.9
/** From a group to the arrows that run along it, in px. Has room for one line of a label. */
const LABEL_ROOM = 32

/** Joins the middles of consecutive groups with unseen arrows, which ELK keeps straight instead. */
function addGuides(original: ElkNode, ids: string[], { boxes }: ElkLayout): ElkNode {
  const graph = structuredClone(original)
  const isVertical = /DOWN|UP/.test(getDirection(graph))
  const [axis, size] = isVertical ? (['y', 'height'] as const) : (['x', 'width'] as const)
  const sign = /DOWN|RIGHT/.test(getDirection(graph)) ? 1 : -1
  const getBox = (id: string): Box => boxes.get(id)!

  function addPort(id: string, towards: number): string[] {
    const position = { x: getBox(id).width / 2, y: getBox(id).height / 2 }
    position[axis] *= 1 + towards

    const side = (isVertical ? ['NORTH', 'SOUTH'] : ['WEST', 'EAST'])[towards > 0 ? 1 : 0]!
    const port = createPort(`guide ${side} ${id}`, side, position)
    const group = listNodes(graph).find(node => node.id === id)!
    group.ports!.push(port)
    return [port.id]
  }

  const sorted = ids.toSorted((a, b) => sign * (getBox(a)[axis] - getBox(b)[axis]))
  for (const [index, id] of sorted.slice(1).entries()) {
    const before = sorted[index]!
    const isLevel = Math.abs(getBox(id)[axis] - getBox(before)[axis]) < (getBox(id)[size] + getBox(before)[size]) / 2
    if (isLevel) continue

    const layoutOptions = { 'layered.priority.straightness': '10' }
    graph.edges!.push({ id: `guide ${id}`, sources: addPort(before, sign), targets: addPort(id, -sign), layoutOptions })
  }
  return graph
}

async function layOutGuided(graph: ElkNode): Promise<ElkLayout | undefined> {
  const layout = await runElk(graph)
  return layout && { ...layout, routes: new Map([...layout.routes].filter(([id]) => !id.startsWith('guide'))) }
}

/** Lists the labelled arrows from one group to another that share no part of their line. */
function listLoneArrows(graph: ElkNode, ids: string[]): ElkExtendedEdge[] {
  const groupPorts = listNodes(graph).flatMap(({ id, ports }) => (ids.includes(id) ? ports!.map(port => port.id) : []))
  const uses = graph.edges!.flatMap(listPortIds)
  const isLone = (port: string): boolean => groupPorts.includes(port) && uses.indexOf(port) === uses.lastIndexOf(port)

  return graph.edges!.filter(edge => edge.labels?.length && listPortIds(edge).every(isLone))
}

/** ELK gives labels a rank of their own, with more bends. This puts them beside their arrows afterwards. */
async function layOutWithLooseLabels(graph: ElkNode, arrows: ElkExtendedEdge[]): Promise<ElkLayout | undefined> {
  const layout = await layOutGuided({
    ...graph,
    layoutOptions: { ...graph.layoutOptions, 'layered.spacing.edgeNodeBetweenLayers': `${LABEL_ROOM}` },
    edges: graph.edges!.map(edge => (arrows.includes(edge) ? { ...edge, labels: [] } : edge)),
  })
  if (!layout) return undefined

  const routes = [...layout.routes.values()]
  const nodes = listNodes(graph).flatMap(({ id, children }) => (children ? [] : layout.boxes.get(id)!))
  for (const { id, labels } of arrows) {
    const route = layout.routes.get(id)!
    const text = { width: labels![0]!.width!, height: labels![0]!.height!, lines: [] }
    const boxes = [...nodes, ...routes.flatMap(({ label }) => label ?? [])]
    const obstacles = { boxes, lines: routes.map(({ points }) => points), area: layout }

    const segments = route.points.slice(1).map((end, i) => [route.points[i]!, end])
    const middle = segments.length > 2 ? segments.slice(1, -1) : segments
    route.label = middle.map(line => placeLabel(line, text, obstacles)).find(Boolean)
    if (!route.label) return undefined
  }
  return layout
}

/**
 * Returns a layout in which the groups are in line, if that is much smaller.
 * @param graph ELK's input
 * @param ids the boxes that stand for turned groups
 * @param layout ELK's own result
 */
export async function alignGroups(graph: ElkNode, ids: string[], layout: ElkLayout): Promise<ElkLayout> {
  const guided = addGuides(graph, ids, layout)
  if (guided.edges!.length === graph.edges!.length) return layout

  const arrows = listLoneArrows(guided, ids)
  const loose = arrows.length > 0 ? await layOutWithLooseLabels(guided, arrows) : undefined
  const aligned = loose ?? (await layOutGuided(guided))
  return aligned && aligned.width * aligned.height <= MAX_AREA_SHARE * layout.width * layout.height ? aligned : layout
}
