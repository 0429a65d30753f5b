import type { Graph, GraphEdge, GraphNode } from '../flowchart/types.ts'
import type { PartStyle } from '../styles/syntax.ts'
import type { PageGlobals } from './index.ts'
import { parsePaint } from '#unfold/mermaid'

interface C4Text {
  text: string
}

/** A person, system, container, component or boundary, from Mermaid's `c4Db.ts`. */
interface C4Element {
  alias: string
  parentBoundary: string
  label: C4Text
  /** Such as `external_container_db`. A boundary has a `type` instead. */
  typeC4Shape?: C4Text
  type?: C4Text
  techn?: C4Text
  descr?: C4Text
  bgColor?: string
  borderColor?: string
  fontColor?: string
}

interface C4Relation {
  type: string
  from: string
  to: string
  label: C4Text
  techn?: C4Text
  lineColor?: string
  textColor?: string
}

export interface C4Diagram {
  graph: Graph
  heading: string
  nodeStyles: [id: string, style: PartStyle][]
  edgeStyles: { from: string; to: string; style: PartStyle }[]
}

/** The boundary that Mermaid puts around everything. */
const ROOT = 'global'
const KINDS: Record<string, string> = {
  person: 'Person',
  system: 'Software System',
  container: 'Container',
  component: 'Component',
}

function readLines(field?: C4Text): string[] {
  const { decodeText } = globalThis as unknown as PageGlobals
  const lines = String(field?.text ?? '').split(/<br ?\/?>/i)
  return lines.map(decodeText).filter(Boolean)
}

function readText(field?: C4Text): string {
  return readLines(field).join(' ')
}

function bracket(...parts: string[]): string[] {
  const text = parts.filter(Boolean).join(': ')
  return text ? [`[${text}]`] : []
}

/** Drops what isn't a colour, which has no effect in Mermaid either. */
function toStyle(colours: PartStyle): PartStyle {
  const valid = Object.entries(colours).filter(([, colour]) => colour && CSS.supports('color', colour))
  return Object.fromEntries(
    valid.map(([name, colour]) => [name, parsePaint(colour).alpha === 1 ? parsePaint(colour).hex : colour]),
  )
}

function getElementStyle({ bgColor, borderColor, fontColor }: C4Element): PartStyle {
  return toStyle({ fill: bgColor, stroke: borderColor, color: fontColor })
}

/** As in C4's own notation, what the diagram is about has colour, and what is external has none. */
function toNode(element: C4Element, _: number, all: C4Element[]): GraphNode {
  const { alias: id, parentBoundary, label, typeC4Shape, type, techn, descr } = element
  const parent = parentBoundary === ROOT ? undefined : parentBoundary
  if (!typeC4Shape) {
    const isGroup = all.some(other => other.parentBoundary === id)
    const name = [readText(label), ...bracket(readText(type))]
    return {
      id,
      parent,
      isGroup,
      shape: 'box',
      classes: [],
      lines: [...(isGroup ? [name.join(' ')] : name), ...readLines(descr)],
    }
  }

  const [, external, kind = '', form] = /^(external_)?([a-z]+)(?:_(\w+))?/.exec(typeC4Shape.text)!
  const hasAccent = !external && !getElementStyle(element).fill
  return {
    id,
    parent,
    shape: form === 'db' ? 'cylinder' : form === 'queue' ? 'double' : 'box',
    classes: [...(kind === 'person' ? ['user'] : []), ...(hasAccent ? ['focus'] : [])],
    lines: [readText(label), ...bracket(KINDS[kind] ?? kind, readText(techn)), ...readLines(descr)],
  }
}

function toEdge({ type, from, to, label, techn }: C4Relation, prefix: string): GraphEdge {
  const text = [prefix + readText(label), ...bracket(readText(techn))].join(' ').trim()
  return {
    from,
    to,
    lines: text ? [text] : [],
    heads: [type === 'birel' || type === 'rel_b' ? 'arrow' : 'none', type === 'rel_b' ? 'none' : 'arrow'],
    dashed: false,
    thick: false,
    isInvisible: false,
  }
}

/** Mermaid replaces a relation with a later one between the same elements, so each is added to an empty list. */
async function parseWithAllRelations(source: string) {
  const { mermaid } = globalThis as unknown as PageGlobals
  await mermaid.parse(source)
  const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)

  const { addRel } = db
  db.addRel = (...values: unknown[]) => {
    const earlier = db.getRels().splice(0)
    addRel(...values)
    db.getRels().unshift(...earlier)
  }
  try {
    return (await mermaid.mermaidAPI.getDiagramFromText(source)).db
  } finally {
    db.addRel = addRel
  }
}

/** Parses a C4 diagram with Mermaid, as a flowchart whose nodes have subtitles. */
export async function readC4(source: string): Promise<C4Diagram> {
  const { decodeText } = globalThis as unknown as PageGlobals
  const db = await parseWithAllRelations(source)

  // A flowchart has its groups last to first.
  const boundaries = (db.getBoundaries() as C4Element[]).filter(({ alias }) => alias !== ROOT).toReversed()
  const elements: C4Element[] = [...boundaries, ...db.getC4ShapeArray()]
  const relations: C4Relation[] = db.getRels()
  const edgeStyles = relations.map(({ from, to, lineColor, textColor }) => ({
    from,
    to,
    style: toStyle({ stroke: lineColor, color: textColor }),
  }))
  const edges = relations.map((relation, index) => ({
    ...toEdge(relation, db.getC4Type() === 'C4Dynamic' ? `${index + 1}: ` : ''),
    style: edgeStyles[index]!.style.stroke,
  }))

  return {
    graph: {
      title: decodeText(db.getAccTitle()),
      description: decodeText(db.getAccDescription()),
      direction: 'LR',
      hasSubtitles: true,
      hasDescriptions: true,
      nodes: elements.map(toNode),
      edges,
    },
    heading: decodeText(db.getTitle()),
    nodeStyles: elements.map(element => [element.alias, getElementStyle(element)]),
    edgeStyles,
  }
}
