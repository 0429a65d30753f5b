import type { Page } from 'playwright-core'
import type { Head, LaidNode, Layout } from './laid.ts'
import { symbols } from '../components/symbols/symbols.ts'
import { amend, readAmendments } from './amend.ts'
import { shapes } from './shapes.ts'

/**
 * Size of type that Mermaid measures with.
 * Its gaps are fixed lengths, so larger type means tighter gaps once all is scaled to fit.
 */
export const layoutType = 34

/**
 * How much wider the font sets text at a drawing's sizes than at the layout's, which its optical sizes make narrower.
 */
const optical = 1.045

/** Type on an edge, as a share of the type in nodes. */
export const edgeType = 0.9

/** What Mermaid is told for every kind of diagram that it lays out. */
export const settings = {
  startOnLoad: false,
  layout: 'elk',
  look: 'classic',
  theme: 'base',
  htmlLabels: false,
  fontFamily: '\'Inter Variable\'',
  themeVariables: { fontFamily: '\'Inter Variable\'', fontSize: `${layoutType}px` },
}

/** Stands before a label while Mermaid measures, where the drawing will have the symbol. */
const symbolRoom = 'MMi'

/** The source with room for a symbol in every node that has one by its class. */
function withSymbolRoom(source: string, hasSymbol: (name: string) => boolean): string {
  return source
    .replace(/(?<=^|\s)([\w-]+):::([\w-]+)/gm, (whole, id: string, name: string) =>
      hasSymbol(name) ? `${id}[${id}]:::${name}` : whole)
    .replace(
      /([\w-])(\[\(|\(\[|\[|\()([^[\]()]+)(\)\]|\]\)|\]|\)):::([\w-]+)/g,
      (whole, before: string, open: string, label: string, close: string, name: string) =>
        hasSymbol(name) ? `${before}${open}${symbolRoom} ${label}${close}:::${name}` : whole,
    )
}

/**
 * Has Mermaid lay out a flowchart and reads back where everything stands.
 * @param page as `preparePage` leaves it
 * @param source in Mermaid's language
 * @param widest width of a line in em; left out, lines break where the source says so, and nowhere else
 * @returns nothing where a node is a picture
 * @throws Error with Mermaid's own message if the source is wrong
 */
export async function layOut(page: Page, source: string, widest?: number): Promise<Layout | undefined> {
  const layout = await page.evaluate(
    async ({ source, settings, size, room, share, optical, widest, shapes }) => {
      const { mermaid, measured } = globalThis as any
      SVGTextContentElement.prototype.getComputedTextLength = widest === undefined ? () => 0 : measured
      mermaid.initialize({
        ...settings,
        themeCSS: '.node text { font-weight: 560 } .cluster-label text { font-weight: '
          + `600 } .edgeLabel text { font-weight: 500; font-size: ${size * share}px }`,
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
      const pen = document.createElement('canvas').getContext('2d')!
      const round = (value: number) => Math.round(value * 10) / 10

      function label(element: Element | null, weight: number, part = 1) {
        const lines = [...(element?.querySelectorAll('.row') ?? [])]
          .map(row => row.textContent!.replace(room, '').trim())
          .filter(Boolean)
        pen.font = `${weight} ${size * part}px 'Inter Variable'`
        return { lines, width: round(optical * Math.max(0, ...lines.map(line => pen.measureText(line).width))) }
      }
      function shift(element: Element) {
        const { e, f } = svg.getScreenCTM()!.inverse().multiply((element as SVGGraphicsElement).getScreenCTM()!)
        return { x: round(e), y: round(f) }
      }
      const { db } = await mermaid.mermaidAPI.getDiagramFromText(source)
      const vertices: Map<string, { type?: string }> = db.getVertices()
      const links = new Map<string, { start: string, end: string, type: string, stroke: string }>(
        db.getEdges().map((edge: any) => [edge.id, edge]),
      )
      /** A colour that the source gives, unless it is a grey: those are ours. */
      function colourOf(outline: Element) {
        const given = /(?:^|;)\s*fill:\s*([^;!]+)/.exec(
          (outline.querySelector('[style*=fill]') ?? outline).getAttribute('style') ?? '',
        )?.[1]
        pen.fillStyle = '#000000'
        pen.fillStyle = given?.trim() ?? '#000000'
        const parts = String(pen.fillStyle).match(/[\da-f]{2}/gi)?.map(part => Number.parseInt(part, 16)) ?? [0]
        return Math.max(...parts) - Math.min(...parts) > 24 ? String(pen.fillStyle).slice(0, 7) : undefined
      }
      /** What we don't draw is a box or round; pictures are Mermaid's. */
      const shapeOf = (type: string) =>
        shapes[type] ?? (/^(?:icon|image)/.test(type) ? undefined : /circ/.test(type) ? 'ellipse' : 'box')
      const own = (element: Element) =>
        [...element.classList].filter(name => !['node', 'default', 'cluster'].includes(name))

      const nodes = [...svg.querySelectorAll('g.node')].map((node) => {
        const outline = node.querySelector<SVGGraphicsElement>('.label-container') ?? node as SVGGraphicsElement
        const { width, height } = outline.getBBox()
        const id = node.id.replace(/^d-flowchart-/, '').replace(/-\d+$/, '')
        const colour = colourOf(outline)
        return {
          id,
          classes: own(node),
          ...shift(node),
          width: round(width),
          height: round(height),
          shape: shapeOf(vertices.get(id)?.type ?? 'square'),
          label: label(node, 560),
          ...colour ? { colour } : {},
        }
      })
      const groups = [...svg.querySelectorAll('g.cluster')].map((group) => {
        const { x, y, width, height } = group.querySelector('rect')!.getBBox()
        return {
          id: group.id.replace(/^d-/, ''),
          classes: own(group),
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
        .map((path) => {
          const id = path.getAttribute('data-id')!
          const { start, end, type = '', stroke } = links.get(id) ?? { start: '', end: '' }
          const head = type.includes('circle')
            ? ('circle' as const)
            : type.includes('cross')
              ? ('cross' as const)
              : ('arrow' as const)
          const text = labels.get(id)
          const words = label(text ?? null, 500, share)
          return {
            from: start,
            to: end,
            points: (JSON.parse(atob(path.getAttribute('data-points')!)) as { x: number, y: number }[]).map(
              ({ x, y }) => ({
                x: round(x),
                y: round(y),
              }),
            ),
            heads: [
              path.hasAttribute('marker-start') ? head : 'none',
              path.hasAttribute('marker-end') ? head : 'none',
            ] as [Head, Head],
            dashed: path.classList.contains('edge-pattern-dotted'),
            ...stroke === 'thick' ? { thick: true } : {},
            ...words.lines.length ? { label: { ...words, ...shift(text!.closest('.edgeLabel')!) } } : {},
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
      source: withSymbolRoom(source, name => name in symbols),
      settings,
      size: layoutType,
      room: symbolRoom,
      share: edgeType,
      optical,
      widest,
      shapes,
    },
  )
  const { nodes } = layout
  return nodes.every((node): node is LaidNode => node.shape !== undefined)
    ? amend({ ...layout, nodes }, readAmendments(source))
    : undefined
}
