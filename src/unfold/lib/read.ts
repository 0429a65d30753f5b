import type { Diagram, Move } from './film.ts'

/**
 * Has Mermaid's parser read a diagram. It runs in Node and, as text, in a page: it may use nothing from outside.
 * @param mermaid Mermaid's default export
 * @returns nothing for a kind that has no arrows, such as a pie
 * @throws Error with Mermaid's own message if the diagram is wrong
 */
export async function readDiagram(mermaid: any, code: string): Promise<Diagram | undefined> {
  const colours = 5
  // A box around participants asks the browser whether it knows its colour: without its two lines it needs none.
  const boxes
    = /^([ \t]*)box\b.*(\n(?:[ \t]*(?:create[ \t]+)?(?:participant|actor)\b.*\n|[ \t]*(?:%%.*)?\n)*)[ \t]*end\b/gm
  const { db, type } = await mermaid.mermaidAPI.getDiagramFromText(code.replace(boxes, '%%$2%%'))

  if (type === 'sequence') {
    const moves = db.getMessages().flatMap(({ from, to, type, placement }: any, i: number): Move[] => {
      const isNote = type === db.LINETYPE.NOTE
      return from === undefined || (to === undefined && placement === undefined)
        ? []
        : [{ id: `i${i}`, from, to: to ?? from, ...isNote ? { isNote } : {} }]
    })
    const parts = [...db.getActors().keys()].map((id: string, i) => ({ id, colour: i % colours }))
    return { kind: 'sequence', moves, parts }
  }

  const kinds: [Diagram['kind'], RegExp][] = [
    ['flowchart', /^flowchart/],
    ['state', /^state/],
    ['class', /^class/],
    ['entity', /^er$/],
    ['class', /^requirement/],
  ]
  const kind = kinds.find(([, name]) => name.test(type))?.[0]
  if (!kind)
    return undefined
  const data = db.getData()
  // What `--` parts in a state has ids by chance, and so has each reading of them.
  const regions = [...new Set(JSON.stringify(data.nodes).match(/\bid-[a-z\d]{6,}-\d+/g))]
  const steady = (id: string) => regions.reduce((name, region, i) => name.replace(region, `region-${i}`), id)
  const nodes = data.nodes.map((node: any) => ({ ...node, id: steady(node.id), parentId: steady(node.parentId ?? '') }))
  const edges = data.edges.filter(({ thickness }: any) => thickness !== 'invisible')
    .map((edge: any) => ({ ...edge, start: steady(edge.start), end: steady(edge.end) }))
  const isNote = ({ shape }: any) => shape.startsWith('note')
  const notes = new Set(nodes.filter(isNote).map(({ id }: any) => id))
  const moves = edges.map(({ id, start, end }: any): Move => notes.has(start)
    ? { id, from: end, to: start, isNote: true }
    : { id, from: start, to: end, ...notes.has(end) ? { isNote: true } : {} })

  // Who has a group has its colour; without groups, parts of one shape have the same.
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
  const outermost = (node: any): any => byId.has(node.parentId) ? outermost(byId.get(node.parentId)) : node
  const groups = [...new Set<any>(nodes.filter((node: any) => !node.isGroup && !isNote(node)).map(outermost))]
    .flatMap(({ id, isGroup }) => isGroup ? [id] : [])
  /** What the author gave it by `style` or `classDef`; white and black say nothing. */
  const ownColour = ({ cssStyles = [], cssCompiledStyles = [] }: any): string | undefined =>
    ['fill', 'stroke'].flatMap(property => [...cssCompiledStyles, ...cssStyles].flatMap((style: string) => {
      const [name, value = ''] = style.split(':').map(word => word.replace('!important', '').trim())
      const saysNothing = /^(?:none|transparent|white|black|#(?:f{3}|f{6}|0{3}|0{6}))$/i.test(value)
      return name === property && !saysNothing ? [value] : []
    })).at(0)
  const parts = nodes.map((node: any) => ({
    id: node.id,
    colour: ownColour(node)
      ?? (groups.length > 1 ? Math.max(0, groups.indexOf(outermost(node).id)) % colours : shapes[node.shape] ?? 0),
    ...isNote(node) ? { isNote: true } : {},
    ...byId.has(node.parentId) ? { group: node.parentId } : {},
    ...node.isGroup ? { isGroup: true } : {},
  }))
  return { kind, moves, parts }
}
