import type { Decoration, DiagramElements, UnfoldAnimation } from '#unfold'
import { getFirstNodeId, restoreElements } from '#unfold'

/** Reads a shape's top and bottom from its attributes, since an off-screen slide can't be measured. */
function getVerticalSpan(shape: Element): [top: number, bottom: number] {
  const [y, height] = ['y', 'height'].map(name => Number(shape.getAttribute(name) ?? 0))
  if (shape.hasAttribute('y')) return [y!, y! + height!]
  const start = Number(/^M\S+ (-?[\d.]+)/.exec(shape.getAttribute('d') ?? '')?.[1] ?? 0)
  return [start, start]
}

/** Indexes a diagram's elements for unfolding. Mermaid's own drawing has one SVG per colour scheme. */
export function collectDiagramElements(svg: SVGSVGElement, animation: UnfoldAnimation): DiagramElements[] {
  const schemes = [...svg.querySelectorAll<SVGSVGElement>('svg[data-move-bottoms]')]
  return schemes.length > 0
    ? schemes.map(scheme => restoreElements(scheme, animation))
    : [collectOwnElements(svg, animation)]
}

/** Indexes the elements of one of our SVGs, so that `packages/unfold` can animate it like Mermaid's. */
function collectOwnElements(svg: SVGSVGElement, animation: UnfoldAnimation): DiagramElements {
  const parts: DiagramElements['parts'] = new Map()
  for (const node of svg.querySelectorAll<SVGElement>('.node')) parts.set(node.dataset.node!, [node])
  const edges = [...svg.querySelectorAll<SVGElement>('.edge, .note')]
  const ways = edges.map(way => [...way.children] as SVGElement[])
  const notes = new Set([...svg.querySelectorAll<SVGElement>('.remark')].map(note => note.dataset.node))
  edges.filter(way => notes.has(way.dataset.to)).forEach(way => way.firstElementChild?.classList.add('to-note'))
  const spans = ways.map(([shape]) => getVerticalSpan(shape!))

  const frames = [...svg.querySelectorAll<SVGElement>('.frame, .frame-name, .bar, .highlight')].map(
    (element): Decoration => {
      const [top, bottom] = getVerticalSpan(element.firstElementChild ?? element)
      const reaches = element.matches('.frame-name') ? Infinity : bottom
      const members = spans.flatMap(([start, end], i) => (end >= top && start <= reaches ? [i] : []))
      return { element, members, ...(element.matches('.bar') ? { bar: { y: top, height: bottom - top } } : {}) }
    },
  )
  const parentById = new Map(animation.parts.map(({ id, group }) => [id, group]))
  const isWithin = (group: string, id: string | undefined): boolean =>
    id !== undefined && (id === group || isWithin(group, parentById.get(id)))
  const groups =
    animation.kind === 'sequence'
      ? []
      : [...svg.querySelectorAll<SVGElement>('.group, .group-name')].map((element): Decoration => {
          const id = element.dataset.node!
          const members = animation.moves.flatMap(({ from, to }, i) =>
            isWithin(id, from) || isWithin(id, to) ? [i] : [],
          )
          return { element, members, isFirst: isWithin(id, getFirstNodeId(animation)) }
        })
  return {
    svg,
    animation,
    parts,
    moveElements: ways,
    decorations: [...frames, ...groups],
    moveBottoms: spans.map(([, bottom]) => bottom),
  }
}
