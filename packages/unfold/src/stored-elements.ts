import type { UnfoldAnimation } from './animation-types.ts'
import type { Decoration, DiagramElements } from './svg-elements.ts'
import { queryAll } from './svg-elements.ts'

/** Records each element's role in data attributes, so that a serialized SVG can unfold without Mermaid or layout. */
export function storeElements({ svg, parts, moveElements, decorations, moveBottoms }: DiagramElements): void {
  for (const [id, elements] of parts) elements.forEach(element => (element.dataset.part = id))
  moveElements.forEach((elements, i) => elements.forEach(element => (element.dataset.move = String(i))))
  for (const { element, ...decoration } of decorations) element.dataset.decoration = JSON.stringify(decoration)
  svg.dataset.moveBottoms = JSON.stringify(moveBottoms)
}

/** Reads what `storeElements` recorded. */
export function restoreElements(svg: SVGSVGElement, animation: UnfoldAnimation): DiagramElements {
  const parts: DiagramElements['parts'] = new Map()
  for (const element of queryAll(svg, '[data-part]'))
    parts.set(element.dataset.part!, [...(parts.get(element.dataset.part!) ?? []), element])
  const moveElements = animation.moves.map((): SVGElement[] => [])
  for (const element of queryAll(svg, '[data-move]')) moveElements[Number(element.dataset.move)]?.push(element)
  const decorations = queryAll(svg, '[data-decoration]').map((element): Decoration => ({
    ...JSON.parse(element.dataset.decoration!),
    element,
  }))
  return { svg, animation, parts, moveElements, decorations, moveBottoms: JSON.parse(svg.dataset.moveBottoms!) }
}
