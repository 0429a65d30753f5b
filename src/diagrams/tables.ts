import type { Page } from 'playwright-core'
import type { Head, LaidEdge, LaidNode, Layout } from './laid.ts'
import type { Drawing } from './svg.ts'
import { draw } from './draw.ts'
import { edgeType, layoutType, settings } from './layout.ts'
import { frame, smallestType } from './svg.ts'

/** Diagrams whose parts are tables: classes, entities, requirements. */
const RE_TABLES = /^\s*(?:class|er|requirement)Diagram(?:-v2)?[ \t]*$/m
/** Boxes are as large as their words; more space between them says nothing. */
const room = { ...frame, spread: { x: 1.25, y: 1.15 } }
/** Between entities, a line has room for both its heads only where it says something. */
const RE_SAYS_NOTHING = /(?<=:[ \t]*")[ \t]*(?="[ \t]*$)/gm

/** What stands at the ends of lines, by Mermaid's names. */
const heads: Record<string, Head> = {
  extension: 'triangle',
  composition: 'full-diamond',
  aggregation: 'diamond',
  dependency: 'arrow',
  lollipop: 'ring',
  onlyOne: 'one',
  zeroOrOne: 'zero-or-one',
  oneOrMore: 'one-or-more',
  zeroOrMore: 'zero-or-more',
  requirement_arrow: 'arrow',
  requirement_contains: 'ring',
}

/**
 * Draws classes, entities or requirements and what joins them, from above or from the left: as the type is larger.
 * @param page as `preparePage` leaves it
 * @param source in Mermaid's language
 * @param hash identifies the drawing
 * @returns nothing for another kind of diagram
 * @throws Error with Mermaid's own message if the source is wrong
 */
export async function drawTables(page: Page, source: string, hash: string): Promise<Drawing | undefined> {
  if (!RE_TABLES.test(source))
    return undefined
  const upright = draw(await layOutTables(page, source), { hash, steps: [] }, room)
  if (upright.type >= smallestType || /^\s*direction\s/m.test(source))
    return upright
  const aside = await layOutTables(page, source.replace(RE_TABLES, '$&\ndirection LR\n'))
  const lying = draw(aside, { hash, steps: [] }, room)
  return lying.type > upright.type ? lying : upright
}

/** Has Mermaid lay tables out, and reads back where everything stands. */
async function layOutTables(page: Page, source: string): Promise<Layout> {
  const roomy = /^\s*erDiagram/m.test(source) ? source.replace(RE_SAYS_NOTHING, '\u2800') : source
  return page.evaluate(async ({ source, settings, size, share, heads }): Promise<Layout> => {
    const { mermaid } = globalThis as any
    // No line breaks where its author didn't.
    SVGTextContentElement.prototype.getComputedTextLength = () => 0
    mermaid.initialize({
      ...settings,
      // Measured as wide as it gets, and wider, since the font's smaller sizes are.
      themeCSS: `.node text, .node tspan { font-weight: 680 !important; letter-spacing: 0.02em }
        .edgeLabel text { font-weight: 560; font-size: ${size * share}px }`,
      class: { htmlLabels: false, hideEmptyMembersBox: true, padding: 14 },
      er: { minEntityWidth: 20, minEntityHeight: 20, entityPadding: 16 },
    })
    const main = document.querySelector('main')!
    main.innerHTML = (await mermaid.render('d', source)).svg
    const svg = main.querySelector('svg')!
    const { nodes, edges } = (await mermaid.mermaidAPI.getDiagramFromText(source)).db.getData()
    const round = (value: number) => Math.round(value * 10) / 10
    const toDrawing = svg.getScreenCTM()!.inverse()

    /** Where an element stands in the drawing, from its middle. */
    function placeOf(element: Element) {
      const { left, top, width, height } = element.getBoundingClientRect()
      const { x, y } = new DOMPoint(left + width / 2, top + height / 2).matrixTransform(toDrawing)
      const scale = toDrawing.a
      return { x: round(x), y: round(y), width: round(width * scale), height: round(height * scale) }
    }
    function middleOf(words: Element) {
      const { x, y } = placeOf(words.querySelector('text')!)
      return { x, y }
    }
    function rowsOf(element: Element) {
      const rows = [...element.querySelectorAll('.row')].map(row => row.textContent!.trim())
      return rows.filter(row => row.replace('\u2800', '') !== '')
    }
    const labelOf = (element: Element | null) => {
      const lines = element ? rowsOf(element) : []
      return { lines, width: lines.length ? placeOf(element!.querySelector('text')!).width : 0, isWrapped: true }
    }
    const notes = new Set<string>(nodes.flatMap(({ id, shape }: any) => shape.startsWith('note') ? [id] : []))
    const elementOf = (id: string) => [...svg.querySelectorAll('g.node')].find((element) => {
      const own = element.id.slice(2)
      return own === id || own.replace(/^classId-(.*)-\d+$/, '$1') === id
    })!

    const laid = nodes.filter((node: any) => !node.isGroup).map(({ id }: any): LaidNode => {
      const element = elementOf(id)
      const place = placeOf(element.querySelector('.label-container, .outer-path, path, rect')!)
      if (notes.has(id))
        return { id, classes: ['remark'], ...place, shape: 'box', label: labelOf(element) }
      const texts = [...element.querySelectorAll('text')].flatMap((text, _, { length }) => {
        const at = placeOf(text)
        const isCentred = length === 1 || Math.abs(at.x - place.x) < 4
        const { fontStyle, textDecorationLine } = getComputedStyle(text.querySelector('.text-inner-tspan') ?? text)
        const rows = rowsOf(text)
        return rows.map((words, i) => ({
          words,
          x: isCentred ? 0 : round(at.x - at.width / 2 - place.x),
          y: round((length === 1 ? 0 : at.y - place.y) + (i - (rows.length - 1) / 2) * size * 1.2),
          isCentred,
          isName: length === 1 || text.closest('.label-group, .name, [style*=bold]') !== null,
          isAbstract: fontStyle === 'italic',
          isStatic: textDecorationLine.includes('underline'),
        }))
      })
      const rules = [...element.querySelectorAll('.divider')].map((rule) => {
        const { x, y, width, height } = placeOf(rule)
        return width > height
          ? { x: round(x - width / 2 - place.x), y: round(y - place.y), across: width }
          : { x: round(x - place.x), y: round(y - height / 2 - place.y), down: height }
      })
      // Words of one column begin at one place, whatever space stands before them.
      const inColumns = texts.filter(({ isCentred }) => !isCentred)
      for (const text of inColumns)
        text.x = Math.min(...inColumns.flatMap(({ x }) => Math.abs(x - text.x) < size / 2 ? [x] : []))
      const widths = [...element.querySelectorAll('text')].map(text => placeOf(text).width + 16)
      const width = Math.max(place.width, ...widths)
      return { id, classes: [], ...place, width, shape: 'box', label: { lines: [], width: 0 }, table: { texts, rules } }
    })
    const groups = nodes.filter((node: any) => node.isGroup).map(({ id }: any) => {
      const group = [...svg.querySelectorAll('g.cluster')].find(element => element.id === `d-${id}`)!
      const { x, y, width, height } = placeOf(group.querySelector('rect')!)
      const label = labelOf(group.querySelector('.cluster-label'))
      return { id, classes: [], x: x - width / 2, y: y - height / 2, width, height, label }
    })

    const ways = edges.flatMap(({ id, start, end, startLabelRight, endLabelLeft }: any): LaidEdge[] => {
      const path = svg.querySelector(`path[data-edge][data-id="${CSS.escape(id)}"]`)
      if (!path)
        return []
      const headAt = (side: string) => {
        const marker = /[-_](\w+?)(?:Start|End)(?:-margin)?["')]/.exec(path.getAttribute(`marker-${side}`) ?? '')?.[1]
        return marker === undefined ? 'none' : heads[marker] ?? 'arrow'
      }
      const points = (JSON.parse(atob(path.getAttribute('data-points')!)) as { x: number, y: number }[])
        .map(({ x, y }) => ({ x: round(x), y: round(y) }))
      const words = svg.querySelector(`.edgeLabel [data-id="${CSS.escape(id)}"]`)?.closest('.edgeLabel')
      const label = labelOf(words ?? null)
      // A line to a note sets out from what it speaks of.
      const isBack = notes.has(start)
      return [{
        from: isBack ? end : start,
        to: isBack ? start : end,
        points: isBack ? points.toReversed() : points,
        heads: notes.has(start) || notes.has(end) ? ['none', 'none'] : [headAt('start'), headAt('end')],
        dashed: /edge-pattern-(?:dashed|dotted)/.test(path.getAttribute('class')!),
        ...label.lines.length ? { label: { ...label, ...middleOf(words!) } } : {},
        ...startLabelRight || endLabelLeft ? { ends: [startLabelRight ?? '', endLabelLeft ?? ''] } : {},
      }]
    })
    return {
      title: svg.querySelector('title')?.textContent ?? '',
      description: svg.querySelector('desc')?.textContent ?? '',
      nodes: laid,
      groups,
      edges: ways,
    }
  }, { source: roomy, settings, size: layoutType, share: edgeType, heads })
}
