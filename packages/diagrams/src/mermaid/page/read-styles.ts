import type { PartStyle } from '../styles/syntax.ts'
import type { PageGlobals } from './index.ts'
import { parsePaint } from '#unfold/mermaid'
import { parseStyle, replaceColourFunctions } from '../styles/syntax.ts'

export interface DiagramStyles {
  /** Nodes and groups, by ID. */
  nodes: Map<string, PartStyle>
  /** The visible edges, in source order. */
  edges: { from: string; to: string; style: PartStyle }[]
}

/** From Mermaid's `flowDb.ts`. */
interface FlowchartData {
  nodes: { id: string; cssCompiledStyles?: string[]; cssStyles?: string[] }[]
  edges: { start: string; end: string; thickness?: string; style?: string[] }[]
}

/** From Mermaid's `blockDB.ts`. */
interface BlockDatabase {
  getBlocksFlat: () => { id: string; classes?: string[]; styles?: string[] }[]
  getClasses: () => Map<string, { styles: string[] }>
}

/** Rewrites `rgb()` and `hsl()` as hex, because Mermaid splits a style at every comma. */
export function convertColours(source: string): string {
  return replaceColourFunctions(source, colour => {
    if (!CSS.supports('color', colour)) return colour

    const { hex, alpha } = parsePaint(colour)
    const opacity = Math.round(alpha * 255)
    return hex + opacity.toString(16).padStart(2, '0')
  })
}

/** Drops a misspelt colour, which has no effect in Mermaid either. */
function resolveStyle(...lists: (string[] | undefined)[]): PartStyle {
  const style = parseStyle(lists.flatMap(list => list ?? []))
  for (const property of ['fill', 'stroke', 'color'] as const) {
    if (!CSS.supports(property, style[property] ?? '')) delete style[property]
  }
  return style
}

function readGridStyles(db: BlockDatabase): DiagramStyles {
  const nodes = db.getBlocksFlat().map(({ id, classes, styles }) => {
    const names = classes?.length ? classes : ['default']
    return [id, resolveStyle(...names.map(name => db.getClasses().get(name.trim())?.styles), styles)] as const
  })
  return { nodes: new Map(nodes), edges: [] }
}

/** Returns the styles that Mermaid's parser gives each part of a flowchart or grid. */
export async function readStyles(source: string): Promise<DiagramStyles> {
  const { mermaid } = globalThis as unknown as PageGlobals
  const { db, type } = await mermaid.mermaidAPI.getDiagramFromText(source)
  if (type === 'block') return readGridStyles(db)

  const { nodes, edges }: FlowchartData = db.getData?.() ?? { nodes: [], edges: [] }

  return {
    nodes: new Map(nodes.map(node => [node.id, resolveStyle(node.cssCompiledStyles, node.cssStyles)])),
    edges: edges
      .filter(edge => edge.thickness !== 'invisible')
      .map(edge => ({ from: edge.start, to: edge.end, style: resolveStyle(edge.style) })),
  }
}
