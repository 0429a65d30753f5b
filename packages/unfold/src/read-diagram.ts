import type { Move, ParsedDiagram } from './animation-types.ts'

/**
 * Parses a diagram with Mermaid.
 * @param mermaid Mermaid's default export
 * @returns undefined for types without arrows, such as pie charts
 * @throws Error with Mermaid's message if the diagram is invalid
 */
export async function readDiagram(mermaid: any, code: string): Promise<ParsedDiagram | undefined> {
  const colours = 5
  // Mermaid validates a participant box's colour with browser APIs, so comment out the box's two lines.
  const boxes =
    /^[ \t]*box\b.*(\n(?:[ \t]*(?:create[ \t]+)?(?:participant|actor)\b.*\n|[ \t]*(?:%%.*)?\n)*)[ \t]*end\b/gm
  const { db, type } = await mermaid.mermaidAPI.getDiagramFromText(code.replace(boxes, '%%$1%%'))

  if (type === 'sequence') {
    const moves = db.getMessages().flatMap(({ from, to, type, placement }: any, i: number): Move[] => {
      const isNote = type === db.LINETYPE.NOTE
      return from === undefined || (to === undefined && placement === undefined)
        ? []
        : [{ id: `i${i}`, from, to: to ?? from, ...(isNote ? { isNote } : {}) }]
    })
    const parts = [...db.getActors().keys()].map((id: string, i) => {
      // `destroy` stores the index of the next message, which may be a note or a frame.
      const end = db.getDestroyedActors().get(id)
      const destroyedBy = moves.findIndex((move: Move) => !move.isNote && Number(move.id.slice(1)) >= end)
      return {
        id,
        colour: i % colours,
        ...(db.getCreatedActors().has(id) ? { isCreated: true as const } : {}),
        ...(destroyedBy < 0 ? {} : { destroyedBy }),
      }
    })
    return { kind: 'sequence', moves, parts }
  }

  const kinds: [ParsedDiagram['kind'], RegExp][] = [
    ['flowchart', /^flowchart/],
    ['state', /^state/],
    ['class', /^class/],
    ['entity', /^er$/],
    ['class', /^requirement/],
  ]
  const kind = kinds.find(([, name]) => name.test(type))?.[0]
  if (!kind) return undefined
  const data = db.getData()
  // Concurrent regions (`--`) get random IDs on every parse.
  const regions = [...new Set(JSON.stringify(data.nodes).match(/\bid-[a-z\d]{6,}-\d+/g))]
  const stabilizeId = (id: string) => regions.reduce((name, region, i) => name.replace(region, `region-${i}`), id)
  const nodes = data.nodes.map((node: any) => ({
    ...node,
    id: stabilizeId(node.id),
    parentId: stabilizeId(node.parentId ?? ''),
  }))
  const edges = data.edges
    .filter(({ thickness }: any) => thickness !== 'invisible')
    .map((edge: any) => ({ ...edge, start: stabilizeId(edge.start), end: stabilizeId(edge.end) }))
  const isNote = ({ shape }: any) => shape.startsWith('note')
  const notes = new Set(nodes.filter(isNote).map(({ id }: any) => id))
  const moves = edges.map(({ id, start, end }: any): Move =>
    notes.has(start)
      ? { id, from: end, to: start, isNote: true }
      : { id, from: start, to: end, ...(notes.has(end) ? { isNote: true } : {}) },
  )

  // Nodes are coloured by group or, without groups, by shape.
  const shapes: Record<string, number> = {
    diamond: 1,
    question: 1,
    cylinder: 2,
    cyl: 2,
    hexagon: 3,
    stadium: 3,
    circle: 4,
  }
  const byId = new Map<string, any>(nodes.map((node: any) => [node.id, node]))
  const getOutermost = (node: any): any => (byId.has(node.parentId) ? getOutermost(byId.get(node.parentId)) : node)
  const groups = [
    ...new Set<any>(nodes.filter((node: any) => !node.isGroup && !isNote(node)).map(getOutermost)),
  ].flatMap(({ id, isGroup }) => (isGroup ? [id] : []))
  const parts = nodes.map((node: any) => ({
    id: node.id,
    colour:
      groups.length > 1 ? Math.max(0, groups.indexOf(getOutermost(node).id)) % colours : (shapes[node.shape] ?? 0),
    ...(isNote(node) ? { isNote: true } : {}),
    ...(byId.has(node.parentId) ? { group: node.parentId } : {}),
    ...(node.isGroup ? { isGroup: true } : {}),
  }))
  return { kind, moves, parts }
}
