import type { RenderedPart, StepDrawing } from '../draw/drawing-pieces.ts'
import { renderLinesMarkup, renderPartMarkup } from './render-markup.ts'

export type PartElement = HTMLElement | SVGElement

/** A drawing's DOM elements: its parts by ID, and its lines. */
export interface MountedDrawing {
  drawing: StepDrawing
  parts: ReadonlyMap<string, PartElement>
  lines: readonly PartElement[]
}

export function hasSameBounds(one: RenderedPart, other: RenderedPart | undefined): boolean {
  return (['x', 'y', 'w', 'h'] as const).every(side => one[side] === other?.[side])
}

export function renderDrawingMarkup(drawing: StepDrawing): string {
  return drawing.parts.map(renderPartMarkup).join('') + renderLinesMarkup(drawing)
}

/** Indexes the elements of freshly rendered markup. */
export function adoptDrawing(root: Element, drawing: StepDrawing): MountedDrawing {
  const elements = [...root.children] as PartElement[]
  return {
    drawing,
    parts: new Map(drawing.parts.map(({ id }, at) => [id, elements[at]!])),
    lines: elements.slice(drawing.parts.length),
  }
}

/**
 * Mounts a hidden drawing next to another and shares the unchanged elements, which are most of them.
 *
 * An element's earlier version lies above the later one, so that it can fade out to reveal it.
 */
export function mountDrawing(
  root: Element,
  drawing: StepDrawing,
  neighbour: MountedDrawing,
  order: 'earlier' | 'later',
): MountedDrawing {
  const others = new Map(neighbour.drawing.parts.map((part, at) => [part.id, { part, at }]))
  const parts = new Map<string, PartElement>()
  let last = -1
  const fresh = drawing.parts.filter(part => {
    const other = others.get(part.id)
    // A part whose stacking order changed needs a new element.
    if (!other || other.at < last) return true
    last = other.at
    parts.set(part.id, neighbour.parts.get(part.id)!)
    return part.marks !== other.part.marks || !hasSameBounds(part, other.part)
  })
  // Parse everything at once, since the parser's startup cost dominates.
  const container = document.createElement('div')
  container.innerHTML = fresh.map(renderPartMarkup).join('') + renderLinesMarkup(drawing)
  const elements = [...container.children] as PartElement[]
  elements.forEach(element => element.toggleAttribute('data-away', true))
  const lines = elements.splice(fresh.length)

  const created = new Map(fresh.map(({ id }, at) => [id, elements[at]!]))
  let above = root.querySelector(':scope > .view-turn')
  for (const { id } of [...drawing.parts].reverse()) {
    const element = created.get(id)
    const other = parts.get(id)
    if (element && other) other[order === 'later' ? 'before' : 'after'](element)
    else if (element) root.insertBefore(element, above)
    above = element ?? other!
    parts.set(id, above as PartElement)
  }
  root.append(...lines)
  return { drawing, parts, lines }
}

/** Switches to another mounted drawing. */
export function showDrawing(now: MountedDrawing, before: MountedDrawing): void {
  const listElements = ({ parts, lines }: MountedDrawing) => new Set([...parts.values(), ...lines])
  const [entering, leaving] = [listElements(now), listElements(before)]
  leaving.forEach(element => element.toggleAttribute('data-away', !entering.has(element)))
  entering.forEach(element => element.removeAttribute('data-away'))
}
