/**
 * ELK gives a group its own direction only if no arrow crosses its border. So each turned group is laid out alone, and
 * then takes part in the outer layout as one box, with a port wherever an arrow leaves it.
 */
import type { ElkExtendedEdge, ElkNode, ElkPort } from 'elkjs/lib/elk-api.js'
import type { Position } from '#base/geometry'
import type { Box } from '../flowchart/types.ts'
import type { Exit, Side } from './route-exit.ts'
import type { ElkLayout } from './run-elk.ts'
import { alignGroups } from './align-groups.ts'
import { routeExit } from './route-exit.ts'
import { createPort, getDirection, listNodes, listPortIds, runElk } from './run-elk.ts'

interface TurnedGroup {
  node: ElkNode
  layout: ElkLayout
  /** The ports of its own arrows. */
  innerPorts: Set<string>
  /** By the ID of the port at which each starts. */
  exits: Map<string, Exit>
}

function getSide({ layoutOptions }: ElkPort): Side {
  return layoutOptions!['port.side'] as Side
}

/** Lists the outermost groups that have another direction. */
function listTurnedGroups(parent: ElkNode): ElkNode[] {
  const groups = parent.children!.filter(node => node.children)
  return groups.flatMap(group => (getDirection(group) === getDirection(parent) ? listTurnedGroups(group) : group))
}

function keepPorts(node: ElkNode, ids: Set<string>): ElkNode {
  const ports = node.ports!.filter(({ id }) => ids.has(id))
  return { ...node, ports, children: node.children?.map(child => keepPorts(child, ids)) }
}

async function layOutGroup(node: ElkNode, graph: ElkNode): Promise<TurnedGroup | undefined> {
  const portIds = new Set(listNodes(node).flatMap(({ ports }) => ports!.map(({ id }) => id)))
  const edges = graph.edges!.filter(edge => listPortIds(edge).every(id => portIds.has(id)))
  const innerPorts = new Set(edges.flatMap(listPortIds))

  const layoutOptions = { ...graph.layoutOptions, 'elk.direction': getDirection(node) }
  const layout = await layOutGroups({ id: graph.id, layoutOptions, children: [keepPorts(node, innerPorts)], edges })
  return layout && { node, layout, innerPorts, exits: new Map() }
}

/** How far the other end of a port's arrow is from the middle of its own group, along the port's side. */
function locateOtherEnd(port: ElkPort, edges: ElkExtendedEdge[], groups: TurnedGroup[]): number {
  const ends = edges.map(listPortIds).find(ids => ids.includes(port.id))!
  const hasOtherEnd = ({ ports }: ElkNode): boolean => ports!.some(({ id }) => id !== port.id && ends.includes(id))
  const axis = /NORTH|SOUTH/.test(getSide(port)) ? 'x' : 'y'

  for (const { node, layout } of groups) {
    const other = listNodes(node).find(hasOtherEnd)
    if (other) return layout.boxes.get(other.id)![axis] - layout.boxes.get(node.id)![axis]
  }
  return 0
}

/** Leads the ports of the outer arrows to the group's border. Returns false if one has no way out. */
function addExits({ node: group, layout, innerPorts, exits }: TurnedGroup, locate: (port: ElkPort) => number): boolean {
  const nodes = listNodes(group)
  const routes = [...layout.routes.values()]
  const labels = routes.flatMap(({ label }) => (label && label.width > 1 ? label : []))
  const lines = routes.map(({ points }) => points)
  const getBox = ({ id }: ElkNode): Box => layout.boxes.get(id)!

  for (const node of nodes) {
    const ports = node.ports!.filter(({ id }) => !innerPorts.has(id)).sort((a, b) => locate(a) - locate(b))
    const boxes = [...nodes.filter(other => !listNodes(other).includes(node)).map(getBox), ...labels]

    for (const port of ports) {
      const peers = ports.filter(other => getSide(other) === getSide(port))
      const offset = (peers.indexOf(port) + 1) / (peers.length + 1) - 0.5
      const exit = routeExit(getBox(node), getSide(port), offset, { group: getBox(group), boxes, lines })
      if (!exit) return false

      exits.set(port.id, exit)
      lines.push(exit.points)
    }
  }
  return true
}

/** Replaces each turned group with a box. */
function collapseGroups(node: ElkNode, groups: TurnedGroup[]): ElkNode {
  const group = groups.find(turned => turned.node === node)
  if (!group) return { ...node, children: node.children?.map(child => collapseGroups(child, groups)) }

  const { width, height } = group.layout
  const ports = Array.from(group.exits, ([id, { points, side }]) => createPort(id, side, points.at(-1)))
  return { id: node.id, width, height, ports, layoutOptions: { portConstraints: 'FIXED_POS' } }
}

/** Moves a group's contents into its box, and extends the outer arrows to their nodes. */
function expandGroup(outer: ElkLayout, edges: ElkExtendedEdge[], { node, layout, exits }: TurnedGroup): void {
  const { x, y, width, height } = outer.boxes.get(node.id)!
  const move = <T extends Position>(part: T): T => ({ ...part, x: part.x + x - width / 2, y: part.y + y - height / 2 })

  for (const [id, box] of layout.boxes) outer.boxes.set(id, move(box))
  for (const [id, { points, label }] of layout.routes)
    outer.routes.set(id, { points: points.map(move), label: label && move(label) })

  // An exit continues the outer line, so the point on the border isn't needed.
  const listExitPoints = ([port]: string[]): Position[] | undefined => exits.get(port!)?.points.slice(0, -1).map(move)
  for (const edge of edges) {
    const { points } = outer.routes.get(edge.id)!
    const start = listExitPoints(edge.sources)
    const end = listExitPoints(edge.targets)
    if (start) points.splice(0, 1, ...start)
    if (end) points.splice(-1, 1, ...end.toReversed())
  }
}

/**
 * Lays out a graph whose groups each have a direction, and whose edges are all at the root and end at ports.
 * @returns undefined if an arrow can't be routed
 */
export async function layOutGroups(graph: ElkNode): Promise<ElkLayout | undefined> {
  const groups = await Promise.all(listTurnedGroups(graph).map(group => layOutGroup(group, graph)))
  if (!groups.every(group => group !== undefined)) return undefined

  const edges = graph.edges!.filter(({ id }) => !groups.some(({ layout }) => layout.routes.has(id)))
  const locate = (port: ElkPort): number => locateOtherEnd(port, edges, groups)
  if (!groups.every(group => addExits(group, locate))) return undefined

  const collapsed = { ...collapseGroups(graph, groups), edges }
  const layout = await runElk(collapsed)
  if (!layout || groups.length === 0) return layout

  const ids = groups.map(({ node }) => node.id)
  const aligned = await alignGroups(collapsed, ids, layout)
  for (const group of groups) expandGroup(aligned, edges, group)
  return aligned
}
