/** Fills are the author's in both colour schemes. Labels and lines change only where they would be hard to see. */
import type { PartStyle } from '../styles/syntax.ts'
import type { DiagramStyles } from './read-styles.ts'
import { getContrastRatio, mixColours } from '#unfold/colors'
import { chooseLineColour, chooseTextColour, parsePaint } from '#unfold/mermaid'
import { getMarkerSize } from '../convert-state-diagram.ts'
import { getThemeColours } from './theme.ts'

/** A group's rectangle and the author's fill. */
interface Area {
  shape: SVGGeometryElement
  fill?: string
}

/** The author's fills at a point, from the bottom up. */
type Fills = string[]

/** Below this ratio, a shape blends into its background. */
const MIN_SHAPE_CONTRAST = 1.6
/** Where an edge's background is sampled, as shares of its length. */
const EDGE_SAMPLES = [0, 0.25, 0.5, 0.75, 1]
/** Our labels are semibold by default. */
const BOLD_WEIGHT = '780'

function setStyle(part: Element, selector: string, properties: Record<string, string | undefined>): void {
  for (const element of part.querySelectorAll<SVGElement>(selector)) {
    for (const [name, value] of Object.entries(properties)) {
      if (value) element.style.setProperty(name, value)
    }
  }
}

function isTransparent(colour: string): boolean {
  return parsePaint(colour).alpha === 0
}

function blend(paper: string, fills: Fills): string {
  return fills.map(parsePaint).reduce((below, { hex, alpha }) => mixColours(below, hex, alpha), paper)
}

function createSchemeColour(choose: (paper: string, ink: string) => string): string {
  const [light, dark] = (['light', 'dark'] as const).map(getThemeColours).map(({ paper, ink }) => choose(paper, ink))
  return light === dark ? light! : `light-dark(${light}, ${dark})`
}

/** A group without a fill of its own is opaque, and hides those below it. */
function findFills(point: DOMPointInit, areas: Area[]): Fills {
  const below = areas.filter(({ shape }) => shape.isPointInFill(point))
  return below.slice(below.findLastIndex(({ fill }) => !fill) + 1).map(({ fill }) => fill!)
}

function findFillsBelow(element: SVGGraphicsElement, areas: Area[]): Fills {
  const { x, y, width, height } = element.getBBox()
  return findFills({ x: x + width / 2, y: y + height / 2 }, areas)
}

/** Mermaid's lines are 1 px wide and ours are wider, so a line keeps its difference from the default. */
function getStrokeWidth(style: PartStyle, defaultWidth: number): string | undefined {
  if (!style['stroke-width']) return undefined

  const width = Number.parseFloat(style['stroke-width'])
  return `calc(${width === 0 ? 0 : width - 1 + defaultWidth}px + var(--emphasis, 0px))`
}

function paintLabel(part: Element, style: PartStyle, fills: Fills): void {
  const { color, 'font-weight': weight } = style
  setStyle(part, 'text', { 'font-weight': weight === 'bold' ? BOLD_WEIGHT : weight, 'font-style': style['font-style'] })
  if (!color && fills.length === 0) return

  const readable = createSchemeColour((paper, ink) =>
    chooseTextColour(color ? parsePaint(color).hex : ink, blend(paper, fills)),
  )
  setStyle(part, 'text', color && isTransparent(color) ? { visibility: 'hidden' } : { fill: readable })
  setStyle(part, '.symbol', { color: readable })
}

/** The label of a group or edge may have a rectangle that hides the lines behind it. */
function paintFreeLabel(part: Element, style: PartStyle, areas: Area[]): void {
  const text = part.querySelector('text')
  const fills = text ? findFillsBelow(text, areas) : []

  paintLabel(part, style, fills)
  if (fills.length === 0) return

  const background = createSchemeColour(paper => blend(paper, fills))
  setStyle(part, 'rect', { fill: background })
}

function chooseOutlineColour({ stroke, fill }: PartStyle, below: Fills): string | undefined {
  if (!stroke) return undefined
  if (isTransparent(stroke)) return 'var(--emphasis-stroke, transparent)'

  return createSchemeColour(paper => {
    const background = blend(paper, below)
    const outline = blend(background, [stroke])
    const hasFace = fill !== undefined && !isTransparent(fill)
    const isVisible = hasFace || getContrastRatio(outline, background) >= MIN_SHAPE_CONTRAST
    return isVisible ? stroke : chooseLineColour(outline, [background])
  })
}

function paintShape(part: Element, style: PartStyle, below: Fills): void {
  setStyle(part, '.box, .area', { fill: style.fill, rx: style.rx, ry: style.ry })
  setStyle(part, '.box, .area, .lid', {
    'stroke': chooseOutlineColour(style, below),
    'stroke-opacity': style.stroke && '1',
    'stroke-width': getStrokeWidth(style, 2),
    'stroke-dasharray': style['stroke-dasharray'],
  })
}

/** A start, end or fork takes no class, but must show on its group. */
function paintStateMarker(marker: SVGGElement, below: Fills): void {
  if (below.length === 0) return

  const colour = createSchemeColour((paper, ink) => chooseLineColour(ink, [blend(paper, below)]))
  marker.style.setProperty('--hue', colour)
}

function paintNode(node: SVGGElement, style: PartStyle, areas: Area[]): void {
  const below = findFillsBelow(node, areas)
  if (getMarkerSize(node.dataset.node!, true)) return paintStateMarker(node, below)

  const fill = node.matches('.plain') ? undefined : style.fill
  const isHollow = node.matches('.plain, .muted, .optional')
  const fills = fill ? [...below, fill] : isHollow ? below : []
  // These are filled with a colour of the theme, which isn't known here.
  const color = !fill && node.matches('.focus, .contrast, .running') ? undefined : style.color

  // A step must not change the background that the label's colour was chosen for.
  if (color || fills.length > 0) setStyle(node, '.box', { fill: 'var(--tint, var(--face, var(--paper)))' })
  paintShape(node, style, below)
  paintLabel(node, { ...style, color }, fills)
}

function paintEdge(edge: SVGGElement, style: PartStyle, areas: Area[]): void {
  const { stroke } = style
  const line = edge.querySelector('path')!
  const crossed = EDGE_SAMPLES.map(share => findFills(line.getPointAtLength(share * line.getTotalLength()), areas))

  paintFreeLabel(edge, style, areas)
  setStyle(edge, '.line:first-child', {
    'stroke-width': getStrokeWidth(style, edge.closest('.staged') ? 3 : 2),
    'stroke-dasharray': style['stroke-dasharray'],
  })
  // A wide line would swallow its head.
  const headWidth = getStrokeWidth(style, 0)
  if (headWidth)
    setStyle(edge, '.head', {
      'stroke': 'currentcolor',
      'stroke-width': edge.closest('.staged') ? `calc(${headWidth} / 2)` : headWidth,
    })
  if (!stroke && crossed.flat().length === 0) return

  const visible = createSchemeColour((paper, ink) => {
    const backgrounds = crossed.map(fills => blend(paper, fills))
    const colour = chooseLineColour(stroke ? parsePaint(stroke).hex : ink, backgrounds)
    return !stroke && colour === ink ? 'currentcolor' : colour
  })
  setStyle(edge, 'path', stroke && isTransparent(stroke) ? { visibility: 'hidden' } : { color: visible })
}

/** Adds inline styles to one of our SVGs. `.painted` in packages/client/src/styles/diagram.css lets steps override them. */
export function paintStyles(markup: string, { nodes, edges }: DiagramStyles): string {
  const main = document.querySelector('main')!
  main.innerHTML = markup
  const listParts = (selector: string): SVGGElement[] => [...main.querySelectorAll<SVGGElement>(selector)]
  const getStyle = (part: SVGGElement): PartStyle => nodes.get(part.dataset.node!) ?? {}

  const areas: Area[] = []
  for (const group of listParts('.group')) {
    paintShape(group, getStyle(group), findFillsBelow(group, areas))
    areas.push({ shape: group.querySelector('rect')!, fill: getStyle(group).fill })
  }
  for (const name of listParts('.group-name')) paintFreeLabel(name, getStyle(name), areas)
  for (const node of listParts('.node:not(.group, .group-name)')) paintNode(node, getStyle(node), areas)

  // Parallel edges are drawn in source order.
  const remaining = [...edges]
  for (const edge of listParts('.edge[data-from]')) {
    const index = remaining.findIndex(({ from, to }) => from === edge.dataset.from && to === edge.dataset.to)
    paintEdge(edge, index < 0 ? {} : remaining.splice(index, 1)[0]!.style, areas)
  }

  // An empty title must keep its end tag, by which the build finds it.
  for (const element of listParts('title, desc')) element.append('')
  return `${new XMLSerializer().serializeToString(main.firstElementChild!)}\n`
}
