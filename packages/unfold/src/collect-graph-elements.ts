import type { UnfoldAnimation } from './animation-types.ts'
import type { Decoration, DiagramElements } from './svg-elements.ts'
import { getFirstNodeId } from './animation-types.ts'
import { cloneMarkers, queryAll, resizeMarker } from './svg-elements.ts'

/** Finds the elements of each move in a Mermaid graph, and fixes label positions. */
export function collectGraphElements(svg: SVGSVGElement, animation: UnfoldAnimation): DiagramElements {
  const parts: DiagramElements['parts'] = new Map()
  const extras: Decoration[] = []
  const elements = indexById(svg)
  const isWithin = (group: string, id: string): boolean => {
    const own = animation.parts.find(part => part.id === id)?.group
    return id === group || (own !== undefined && isWithin(group, own))
  }
  for (const { id, isGroup, isNote } of animation.parts) {
    const element = elements.get(id)
    if (!element) continue
    if (isGroup) {
      const members = animation.moves.flatMap(({ from, to }, i) => (isWithin(id, from) || isWithin(id, to) ? [i] : []))
      extras.push({ element, id, members, isFirst: isWithin(id, getFirstNodeId(animation)!) })
      element.classList.add('extra')
      continue
    }
    parts.set(id, [element])
    element.classList.add('part')
    element.classList.toggle('note-part', isNote === true)
  }
  const ways = animation.moves.map(({ id, from, to, isNote }, i) => {
    // Dagre splits a self-loop into three edges.
    const ids = [id, ...(from === to ? ['mid', '1', '2'].map(part => `${from}-cyclic-special-${part}`) : [])]
    const selector = `:is(${ids.map(one => `[data-id="${CSS.escape(one)}"]`).join(', ')})`
    const lines = queryAll(svg, `path[data-edge]${selector}`)
    const edgeLabels = queryAll(svg, `g.edgeLabel:has(${selector})`)
    for (const line of lines) line.classList.add('line', ...(isNote ? ['to-note'] : []))
    const ends = edgeLabels[0] && lines[0] ? findCardinalityLabels(edgeLabels[0]) : []
    ends.forEach(end => placeBesideLine(end, lines[0] as SVGPathElement))
    const labels = [...edgeLabels, ...ends]
    labels.forEach(element => element.classList.add('words'))
    const markers = lines.flatMap((line, n) => cloneMarkers(line, `${i}-${n}`))
    markers.forEach(resizeMarker)
    const way = [...lines, ...markers, ...labels]
    way.forEach(element => element.classList.add('way'))
    return way
  })
  return { svg, animation, parts, moveElements: ways, decorations: extras, moveBottoms: [] }
}

/** Mermaid emits cardinality labels after the edge's label. */
function findCardinalityLabels(labelElement: Element): SVGGraphicsElement[] {
  const ends: SVGGraphicsElement[] = []
  for (
    let next = labelElement.nextElementSibling;
    next && !next.matches('.edgeLabel');
    next = next.nextElementSibling
  ) {
    if (next.matches('.edgeTerminals')) ends.push(next as SVGGraphicsElement)
  }
  return ends
}

/** Moves a label beside the end of a line, clear of its marker. Mermaid only leaves room for small text. */
function placeBesideLine(labelElement: SVGGraphicsElement, line: SVGPathElement): void {
  const length = line.getTotalLength()
  const { e, f } = labelElement.transform.baseVal.consolidate()?.matrix ?? { e: 0, f: 0 }
  const [first, last] = [0, length].map(distance => {
    const { x, y } = line.getPointAtLength(distance)
    return Math.hypot(x - e, y - f)
  })
  const isStart = first! < last!
  const getPoint = (distance: number) => line.getPointAtLength(isStart ? distance : length - distance)
  const [tip, back] = [getPoint(0), getPoint(Math.min(24, length / 3))]
  const box = labelElement.getBBox()
  const isVertical = Math.abs(back.y - tip.y) > Math.abs(back.x - tip.x)
  const x = isVertical
    ? tip.x + (box.width / 2 + 12) * (isStart ? -1 : 1)
    : tip.x + (box.width / 2 + 8) * Math.sign(back.x - tip.x)
  const y = isVertical ? back.y : tip.y - box.height / 2 - 6
  labelElement.setAttribute('transform', `translate(${x - box.x - box.width / 2} ${y - box.y - box.height / 2})`)
}

/** Indexes nodes and groups by their source IDs, without Mermaid's prefixes and suffixes. */
function indexById(svg: SVGSVGElement): Map<string, SVGGraphicsElement> {
  const found = queryAll(svg, 'g:is(.node, .rough-node, .icon-shape, .image-shape, .cluster, .statediagram-cluster)')
  // Region IDs must match those from `readDiagram`.
  const getRegionNumber = (region: string) => Number(region.split('-').at(-1))
  const regions = [...new Set(found.flatMap(({ id }) => /\bid-[a-z\d]{6,}-\d+/.exec(id)?.[0] ?? []))].sort(
    (a, b) => getRegionNumber(a) - getRegionNumber(b),
  )
  const candidates = found.flatMap(element => {
    const id = regions.reduce((id, region, i) => id.replace(region, `region-${i}`), element.id)
    const own = id.slice(svg.id.length + 1)
    const numbered = own.replace(/^(?:flowchart|state|classId)-/, '')
    // Only prefixed IDs have a counter, so a group "step-1" is not the node "step". A note's ID includes it.
    const ids =
      numbered === own ? [own] : [own, /--note-\d+$/.test(numbered) ? numbered : numbered.replace(/-\d+$/, '')]
    return ids.map(id => [id, element] as const)
  })
  return new Map(candidates)
}
