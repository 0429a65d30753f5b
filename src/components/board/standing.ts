import type { Drawing, Part } from './draw/drawing.ts'
import { linesMarkup, partMarkup } from './markup.ts'

/** A thing's element. */
export type Look = HTMLElement | SVGElement

/** A drawing whose elements stand in the page: those of its things by id, and its lines. */
export interface Standing {
  drawing: Drawing
  parts: ReadonlyMap<string, Look>
  lines: readonly Look[]
}

export function isPlacedLike(one: Part, other: Part | undefined): boolean {
  return (['x', 'y', 'w', 'h'] as const).every(side => one[side] === other?.[side])
}

export function markupOf(drawing: Drawing): string {
  return drawing.parts.map(partMarkup).join('') + linesMarkup(drawing)
}

/** What stands in a picture that has only just been drawn. */
export function standingIn(root: Element, drawing: Drawing): Standing {
  const looks = [...root.children] as Look[]
  return {
    drawing,
    parts: new Map(drawing.parts.map(({ id }, at) => [id, looks[at]!])),
    lines: looks.slice(drawing.parts.length),
  }
}

/**
 * Puts a drawing into the page beside another one, for later: nothing of it is seen yet.
 * What is the same in both, as most of a hundred marks are between two steps, stands there once.
 *
 * The earlier look of a thing lies over the later one, so that it can be taken away from it.
 */
export function stand(root: Element, drawing: Drawing, beside: Standing, order: 'earlier' | 'later'): Standing {
  const others = new Map(beside.drawing.parts.map((part, at) => [part.id, { part, at }]))
  const parts = new Map<string, Look>()
  let last = -1
  const fresh = drawing.parts.filter((part) => {
    const other = others.get(part.id)
    // What lies on other things than there has to stand elsewhere.
    if (!other || other.at < last)
      return true
    last = other.at
    parts.set(part.id, beside.parts.get(part.id)!)
    return part.marks !== other.part.marks || !isPlacedLike(part, other.part)
  })
  // Read at once: to begin reading costs more than what is read.
  const read = document.createElement('div')
  read.innerHTML = fresh.map(partMarkup).join('') + linesMarkup(drawing)
  const looks = [...read.children] as Look[]
  looks.forEach(look => look.toggleAttribute('data-away', true))
  const lines = looks.splice(fresh.length)

  const made = new Map(fresh.map(({ id }, at) => [id, looks[at]!]))
  let above = root.querySelector(':scope > .board-turn')
  for (const { id } of [...drawing.parts].reverse()) {
    const look = made.get(id)
    const other = parts.get(id)
    if (look && other)
      other[order === 'later' ? 'before' : 'after'](look)
    else if (look)
      root.insertBefore(look, above)
    above = look ?? other!
    parts.set(id, above as Look)
  }
  root.append(...lines)
  return { drawing, parts, lines }
}

/** Shows another of the drawings that stand in the page. */
export function show(now: Standing, before: Standing): void {
  const looksOf = ({ parts, lines }: Standing) => new Set([...parts.values(), ...lines])
  const [come, gone] = [looksOf(now), looksOf(before)]
  gone.forEach(look => look.toggleAttribute('data-away', !come.has(look)))
  come.forEach(look => look.removeAttribute('data-away'))
}
