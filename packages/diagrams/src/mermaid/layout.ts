import type { BrowserPage } from '#base/browser-page'
import type { ArrowHead, DiagramLayout, LayoutNode } from './layout-types.ts'
import { symbols } from '../symbols.ts'
import { shapes } from './shapes.ts'

/** Font size that Mermaid measures with. Its gaps are fixed, so a larger font gives tighter gaps after scaling. */
export const LAYOUT_FONT_SIZE = 34

/** Text is this much wider at the final size than at the layout size, because of the font's optical sizing. */
const optical = 1.045

/** Font size of edge labels relative to node labels. */
export const EDGE_FONT_SCALE = 0.9

/** Mermaid settings shared by all diagram types. */
export const MERMAID_CONFIG = {
  startOnLoad: false,
  layout: 'elk',
  look: 'classic',
  theme: 'base',
  htmlLabels: false,
  fontFamily: "'Inter Variable'",
  themeVariables: { fontFamily: "'Inter Variable'", fontSize: `${LAYOUT_FONT_SIZE}px` },
}

/** Prefixed to a label during measuring to reserve room for the symbol. The word joiner tells it from real text. */
const SYMBOL_PLACEHOLDER = 'MMi\u2060'

/** Adds the placeholder to every node whose class names a symbol. */
function insertSymbolPlaceholders(source: string, hasSymbol: (name: string) => boolean): string {
  return source
    .replace(/(?<=^|\s)([\w-]+):::([\w-]+)/gm, (whole, id: string, name: string) =>
      hasSymbol(name) ? `${id}[${id}]:::${name}` : whole,
    )
    .replace(
      /([\w-])(\[\(|\(\[|\[|\()([^[\]()]+)(\)\]|\]\)|\]|\)):::([\w-]+)/g,
      (whole, before: string, open: string, label: string, close: string, name: string) =>
        hasSymbol(name)
          ? `${before}${open}${label.replace(/^(?:"`?)?/, `$&${SYMBOL_PLACEHOLDER} `)}${close}:::${name}`
          : whole,
    )
}

/**
 * Lays out a flowchart with Mermaid and reads back the positions.
 * @param page prepared by `preparePage`
 * @param source Mermaid source
 * @param widest wrap width in em; by default only explicit line breaks apply
 * @returns undefined if a node is an image or icon
 * @throws Error with Mermaid's message if the source is invalid
 */
export async function layOutFlowchart(
  page: BrowserPage,
  source: string,
  widest?: number,
): Promise<DiagramLayout | undefined> {
  const layout = await page.evaluate(
    async ({ source, settings, size, room, share, optical, widest, shapes }) => {
      const { mermaid, measured, decodeSplitEntities } = globalThis as any
      SVGTextContentElement.prototype.getComputedTextLength = widest === undefined ? () => 0 : measured
      mermaid.initialize({
        ...settings,
        themeCSS:
          '.node text { font-weight: 560 } .cluster-label text { font-weight: ' +
          `600 } .edgeLabel text { font-weight: 500; font-size: ${size * share}px }`,
        flowchart: {
          htmlLabels: false,
          wrappingWidth: widest === undefined ? 900 : widest * size,
          padding: 20,
          nodeSpacing: 30,
          rankSpacing: 40,
        },
        elk: { mergeEdges: widest === undefined, nodePlacementStrategy: 'BRANDES_KOEPF' },
      })
      const main = document.querySelector('main')!
      main.innerHTML = (await mermaid.render('d', source)).svg
      const svg = main.querySelector('svg')!
      const context = document.createElement('canvas').getContext('2d')!
      const round = (value: number) => Math.round(value * 10) / 10

      function label(element: Element | null, weight: number, part = 1) {
        const rows = [...(element?.querySelectorAll('.row') ?? [])].map(row =>
          row.textContent!.replace(room, '').trim(),
        )
        const lines: string[] = decodeSplitEntities(rows).filter(Boolean)
        context.font = `${weight} ${size * part}px 'Inter Variable'`
        return { lines, width: round(optical * Math.max(0, ...lines.map(line => context.measureText(line).width))) }
      }
      function getPosition(element: Element) {
        const { e, f } = svg
          .getScreenCTM()!
          .inverse()
          .multiply((element as SVGGraphicsElement).getScreenCTM()!)
        return { x: round(e), y: round(f) }
      }
      const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)
      const vertices: Map<string, { type?: string }> = db.getVertices()
      const links = new Map<string, { start: string; end: string; type: string; stroke: string }>(
        db.getEdges().map((edge: any) => [edge.id, edge]),
      )
      // Our boxes have slightly round corners, so the difference only matters next to square ones.
      const hasSquares = [...vertices.values()].some(({ type }) => type === 'square')
      /** Unsupported shapes become boxes or ellipses. Images and icons are left to Mermaid. */
      const toNodeShape = (type: string) =>
        shapes[type] ?? (/^(?:icon|image)/.test(type) ? undefined : /circ/.test(type) ? 'ellipse' : 'box')
      const getCustomClasses = (element: Element) =>
        [...element.classList].filter(name => !['node', 'default', 'cluster'].includes(name))

      const nodes = [...svg.querySelectorAll('g.node')].map(node => {
        const outline = node.querySelector<SVGGraphicsElement>('.label-container') ?? (node as SVGGraphicsElement)
        const { width, height } = outline.getBBox()
        const id = node.id.replace(/^d-flowchart-/, '').replace(/-\d+$/, '')
        return {
          id,
          classes: getCustomClasses(node),
          ...getPosition(node),
          width: round(width),
          height: round(height),
          shape: toNodeShape(vertices.get(id)?.type ?? 'square'),
          label: label(node, 560),
          ...(hasSquares && vertices.get(id)?.type === 'round' ? { isRounded: true } : {}),
        }
      })
      const groups = [...svg.querySelectorAll('g.cluster')].map(group => {
        const { x, y, width, height } = group.querySelector('rect')!.getBBox()
        return {
          id: group.id.replace(/^d-/, ''),
          classes: getCustomClasses(group),
          x: round(x),
          y: round(y),
          width: round(width),
          height: round(height),
          label: label(group.querySelector('.cluster-label'), 600),
        }
      })
      const labels = new Map(
        [...svg.querySelectorAll('.edgeLabel [data-id]')].map(element => [element.getAttribute('data-id'), element]),
      )
      const edges = [...svg.querySelectorAll('path[data-edge]')]
        .filter(path => !path.classList.contains('edge-thickness-invisible'))
        .map(path => {
          const id = path.getAttribute('data-id')!
          const { start, end, type = '', stroke } = links.get(id) ?? { start: '', end: '' }
          const head = type.includes('circle')
            ? ('circle' as const)
            : type.includes('cross')
              ? ('cross' as const)
              : ('arrow' as const)
          const text = labels.get(id)
          const edgeLabel = label(text ?? null, 500, share)
          return {
            from: start,
            to: end,
            points: (JSON.parse(atob(path.getAttribute('data-points')!)) as { x: number; y: number }[]).map(
              ({ x, y }) => ({
                x: round(x),
                y: round(y),
              }),
            ),
            heads: [
              path.hasAttribute('marker-start') ? head : 'none',
              path.hasAttribute('marker-end') ? head : 'none',
            ] as [ArrowHead, ArrowHead],
            dashed: path.classList.contains('edge-pattern-dotted'),
            animation: (['fast', 'slow'] as const).find(speed => path.classList.contains(`edge-animation-${speed}`)),
            ...(stroke === 'thick' ? { thick: true } : {}),
            ...(edgeLabel.lines.length
              ? { label: { ...edgeLabel, ...getPosition(text!.closest('.edgeLabel')!) } }
              : {}),
          }
        })
      return {
        title: svg.querySelector('title')?.textContent ?? '',
        description: svg.querySelector('desc')?.textContent ?? '',
        nodes,
        groups,
        edges,
      }
    },
    {
      source: insertSymbolPlaceholders(source, name => name in symbols),
      settings: MERMAID_CONFIG,
      size: LAYOUT_FONT_SIZE,
      room: SYMBOL_PLACEHOLDER,
      share: EDGE_FONT_SCALE,
      optical,
      widest,
      shapes,
    },
  )
  const { nodes } = layout
  return nodes.every((node): node is LayoutNode => node.shape !== undefined) ? { ...layout, nodes } : undefined
}
