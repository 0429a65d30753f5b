import { isActor } from '#diagrams/symbols'

/** Reads an attribute of a node or an edge, in the DOM or in markup. */
type AttributeReader = (name: string) => string | null | undefined

const RE_PART_TAG = /<[a-z]+ (?=[^<>]*\bdata-(?:node|from)=")[^<>]+>/g
const RE_ATTRIBUTE = / ([\w-]+)="([^"]*)"/g
const RE_CLASSES = / class="[^"]*/

/** Returns the class of each part, and the colour of the highlighted edges. */
function resolveHighlight(parts: AttributeReader[], highlighted: ReadonlySet<string>) {
  const isNodeLit = (read: AttributeReader) => highlighted.has(read('data-node') ?? '')
  const countLitEnds = (read: AttributeReader) =>
    [read('data-from'), read('data-to')].filter(end => highlighted.has(end ?? '')).length

  // An edge is highlighted if both its ends are. If no edge connects the highlighted nodes, one end is enough.
  const neededEnds = parts.some(read => countLitEnds(read) === 2) ? 2 : 1
  const unlit = highlighted.size > 0 ? 'dim' : ''
  const classes = parts.map(read => (isNodeLit(read) || countLitEnds(read) >= neededEnds ? 'lit' : unlit))

  // Edges take the first actor's colour, or a neutral one if some of them may have nothing to do with that actor.
  const actors = new Set(parts.filter(isNodeLit).flatMap(read => read('class')?.split(' ').find(isActor) ?? []))
  const [first] = actors
  return { classes, colour: first && actors.size <= neededEnds ? `var(--actor-${first})` : 'var(--ink)' }
}

/**
 * Fills the highlighted nodes with their colours and dims the others to outlines.
 * @param root the diagram
 * @param highlighted node IDs; an empty set resets the diagram
 */
export function highlightNodes(root: SVGElement, highlighted: ReadonlySet<string>): void {
  const parts = [...root.querySelectorAll('[data-node], [data-from]')]
  const readers = parts.map(part => part.getAttribute.bind(part))
  const { classes, colour } = resolveHighlight(readers, highlighted)

  parts.forEach((part, index) => {
    part.classList.toggle('lit', classes[index] === 'lit')
    part.classList.toggle('dim', classes[index] === 'dim')
  })
  root.style.setProperty('--lit', colour)
}

function createTagReader(tag: string): AttributeReader {
  const attributes = new Map(Array.from(tag.matchAll(RE_ATTRIBUTE), ([, name, value]) => [name, value] as const))
  return name => attributes.get(name)
}

/** Does the same as {@link highlightNodes} to a diagram's markup. */
export function highlightMarkup(svg: string, highlighted: ReadonlySet<string>): string {
  if (highlighted.size === 0) return svg

  const { classes, colour } = resolveHighlight((svg.match(RE_PART_TAG) ?? []).map(createTagReader), highlighted)
  return svg
    .replace(RE_PART_TAG, tag => tag.replace(RE_CLASSES, `$& ${classes.shift()}`))
    .replace('>', ` style="--lit:${colour}">`)
}
