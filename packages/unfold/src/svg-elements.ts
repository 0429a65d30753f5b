import type { UnfoldAnimation } from './animation-types.ts'

/** The elements of a rendered diagram, indexed by node and move. */
export interface DiagramElements {
  svg: SVGSVGElement
  animation: UnfoldAnimation
  /** Nodes and participants by ID. */
  parts: Map<string, SVGElement[]>
  /** Per move: its line, if any, then its markers and labels. */
  moveElements: SVGElement[][]
  /** Groups, frames and activation bars. Each appears with its first member move. */
  decorations: Decoration[]
  /** Per move: its bottom y in SVG units. Stored because an upcoming slide can't be measured. */
  moveBottoms: number[]
}

export interface Decoration {
  element: SVGElement
  /** A group's ID. */
  id?: string
  members: number[]
  /** The group that contains the first node is visible from the start. */
  isFirst?: boolean
  /** An activation bar, in SVG units. It grows down to the latest move. */
  bar?: { y: number; height: number }
}

export function queryAll<Kind extends SVGElement = SVGGraphicsElement>(svg: Element, selector: string) {
  return [...svg.querySelectorAll<Kind>(selector)]
}

export function createSvgElement(tag: string, attributes: Record<string, string | number> = {}): SVGGraphicsElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', tag) as SVGGraphicsElement
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value))
  return element
}

/** Gives a line its own markers. A shared marker has one colour, since not all browsers support `context-stroke`. */
export function cloneMarkers(line: SVGElement, name: string): SVGElement[] {
  return ['marker-start', 'marker-end'].flatMap(end => {
    const id = /#([^)"]+)/.exec(line.getAttribute(end) ?? '')?.[1]
    const marker = id && line.ownerSVGElement?.querySelector<SVGElement>(`marker[id="${id}"]`)
    if (!marker) return []
    const clone = marker.cloneNode(true) as SVGElement
    // Mermaid's styles match the end of the ID.
    clone.id = id.replace(line.ownerSVGElement!.id, prefix => `${prefix}-${name}-${end}`)
    marker.after(clone)
    line.setAttribute(end, `url(#${clone.id})`)
    return [clone]
  })
}

/** Factors for the markers that would be too small for an audience, or that grow with the stroke width. */
const MARKER_SCALES: [id: RegExp, factor: number][] = [
  [/_er|_requirement/, 1],
  [/-crosshead$/, 2.8],
  [/-(?:arrowhead|filled-head)$/, 1.6],
  [/_flowchart.*-point(?:Start|End)/, 1.9],
  [/_flowchart.*-cross(?:Start|End)/, 1.4],
]

/** Gives a marker a fixed size that suits large text. */
export function resizeMarker(marker: SVGElement): void {
  const factor = MARKER_SCALES.find(([id]) => id.test(marker.id))?.[1]
  if (!factor || (factor === 1 && marker.getAttribute('markerUnits') === 'userSpaceOnUse')) return
  const [width, height, refX] = ['markerWidth', 'markerHeight', 'refX'].map(name => Number(marker.getAttribute(name)))
  if (marker.id.includes('_flowchart')) {
    // Keep the tip on the node's outline.
    const tip = marker.id.includes('Start') ? 0 : (marker as SVGMarkerElement).viewBox.baseVal.width
    marker.setAttribute('refX', String(tip + (refX! - tip) / factor))
  } else {
    marker.setAttribute('viewBox', `0 0 ${width} ${height}`)
  }
  marker.setAttribute('markerUnits', 'userSpaceOnUse')
  marker.setAttribute('markerWidth', String(width! * factor))
  marker.setAttribute('markerHeight', String(height! * factor))
}
