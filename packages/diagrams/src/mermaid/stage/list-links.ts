import type { Direction, Graph, GraphEdge, GraphNode } from '../flowchart/types.ts'

/** An arrow, with its version in each graph of the series that has it. */
export interface Link {
  from: string
  to: string
  versions: (GraphEdge | undefined)[]
  /** The innermost turned group around both ends. */
  owner?: string
  /** Its ends in the layout of its owner, where a turned group stands for all that is in it. */
  ends: [string, string]
  /** It closes a cycle. */
  isReturn?: boolean
}

const INVISIBLE_EDGE: Omit<GraphEdge, 'from' | 'to'> = {
  lines: [],
  heads: ['none', 'none'],
  dashed: false,
  thick: false,
  isInvisible: true,
}

/** Lists the groups around a node, outermost first. */
export function listAncestors<T extends Pick<GraphNode, 'id' | 'parent'>>(nodes: T[], id: string): T[] {
  const { parent } = nodes.find(node => node.id === id)!
  return parent ? [...listAncestors(nodes, parent), nodes.find(node => node.id === parent)!] : []
}

/** Lists a group's own groups and then its nodes, in the order of the source. Mermaid lists groups last to first. */
export function listMembers(nodes: GraphNode[], parent?: string): GraphNode[] {
  const members = nodes.filter(node => node.parent === parent)
  return [...members.filter(node => node.isGroup).toReversed(), ...members.filter(node => !node.isGroup)]
}

/** If no arrow orders the members of a group with a `direction`, unseen ones put them in the order of the source. */
export function chainMembers(group: GraphNode, { nodes, edges }: Pick<Graph, 'nodes' | 'edges'>): GraphEdge[] {
  const members = listMembers(nodes, group.id)
  const findMember = (id: string): GraphNode | undefined =>
    members.find(member => member.id === id || listAncestors(nodes, id).includes(member))
  if (edges.some(({ from, to }) => findMember(from) !== findMember(to))) return []

  return members.slice(1).map(({ id }, i) => ({ ...INVISIBLE_EDGE, from: members[i]!.id, to: id }))
}

export function addMemberChains(graph: Graph): Graph {
  const chains = graph.nodes.flatMap(node => (node.direction ? chainMembers(node, graph) : []))
  return { ...graph, edges: [...graph.edges, ...chains] }
}

/** Finds the group whose `direction` applies to an arrow. */
export function findDirectingGroup(nodes: GraphNode[], { from, to }: GraphEdge): GraphNode | undefined {
  const aroundTarget = listAncestors(nodes, to)
  return listAncestors(nodes, from).findLast(group => group.direction && aroundTarget.includes(group))
}

/** Finds the groups whose arrows run in another direction than those around them. */
export function findTurnedGroups(series: Graph[], direction = series[0]!.direction): Map<string, Direction> {
  const directing = new Set(
    series.flatMap(({ nodes, edges }) => edges.map(edge => findDirectingGroup(nodes, edge)?.id)),
  )
  const { nodes } = series[0]!

  const getOuterDirection = (id: string): Direction | undefined =>
    listAncestors(nodes, id).findLast(group => directing.has(group.id))?.direction ?? direction
  const turned = nodes.filter(node => directing.has(node.id) && node.direction !== getOuterDirection(node.id))
  return new Map(turned.map(group => [group.id, group.direction!]))
}

function createLink({ from, to }: GraphEdge, nodes: GraphNode[], turned: Map<string, Direction>): Link {
  const listTurned = (id: string): string[] => listAncestors(nodes, id).flatMap(({ id }) => (turned.has(id) ? id : []))
  const aroundSource = listTurned(from)
  const aroundTarget = listTurned(to)
  const shared = aroundSource.filter(id => aroundTarget.includes(id))

  const ends: Link['ends'] = [aroundSource[shared.length] ?? from, aroundTarget[shared.length] ?? to]
  return { from, to, versions: [], owner: shared.at(-1), ends }
}

function markReturns(links: Link[]): void {
  const seen = new Set<string>()

  function visit(path: string[]): void {
    if (seen.has(path[0]!)) return
    seen.add(path[0]!)
    for (const link of links.filter(({ ends }) => ends[0] === path[0])) {
      link.isReturn = path.includes(link.ends[1])
      visit([link.ends[1], ...path])
    }
  }

  const starts = links.filter(link => !links.some(({ ends }) => ends[1] === link.ends[0]))
  for (const { ends } of [...starts, ...links]) visit([ends[0]])
}

/** Lists the arrows of all graphs, so that one layout has room for each. */
export function listLinks(series: Graph[], turned = new Map<string, Direction>()): Link[] {
  const links: Link[] = []
  for (const [i, { nodes, edges }] of series.entries()) {
    for (const edge of edges) {
      const known = links.find(link => link.from === edge.from && link.to === edge.to && !link.versions[i])
      if (known) {
        known.versions[i] = edge
      } else {
        const versions = series.map((_, index) => (index === i ? edge : undefined))
        links.push({ ...createLink(edge, nodes, turned), versions })
      }
    }
  }

  markReturns(links)
  return links
}
