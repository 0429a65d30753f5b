import type { ActorName } from '../symbols/symbols.ts'
import { isActor } from '../symbols/symbols.ts'

/**
 * Whether a line is lit: both its ends are;
 * where a step lights parts that no line joins, each line that ends at one of them.
 */
function isLitLine(now: ReadonlySet<string>, areJoined: boolean, ends: string[]): boolean {
  return areJoined ? ends.every(end => now.has(end)) : ends.some(end => now.has(end))
}

/**
 * Lights parts of a drawing:
 * whoever acts is filled with its colour, all others are outlines that keep their names and places.
 * @param root the drawing
 * @param now ids of the lit parts; with none, the drawing stands as it was drawn
 */
export function light(root: SVGElement, now: ReadonlySet<string>): void {
  const lines = [...root.querySelectorAll<SVGElement>('[data-from]')].map(line => ({
    line,
    ends: [line.dataset.from!, line.dataset.to!],
  }))
  const areJoined = lines.some(({ ends }) => ends.every(end => now.has(end)))
  const actors = new Set<ActorName>()
  for (const part of root.querySelectorAll<SVGElement>('[data-node]')) {
    const isLit = now.has(part.dataset.node!)
    part.classList.toggle('lit', isLit)
    part.classList.toggle('dim', now.size > 0 && !isLit)
    const actor = isLit ? [...part.classList].find(isActor) : undefined
    if (actor)
      actors.add(actor)
  }
  for (const { line, ends } of lines) {
    const isLit = now.size > 0 && isLitLine(now, areJoined, ends)
    line.classList.toggle('lit', isLit)
    line.classList.toggle('dim', now.size > 0 && !isLit)
  }
  // Lines have the colour of whoever acts; where several do, none is theirs alone.
  const [first] = actors
  root.style.setProperty('--lit', first && actors.size < 3 ? `var(--actor-${first})` : 'var(--ink)')
}
