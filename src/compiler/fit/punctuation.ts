import type { Nodes, PhrasingContent } from 'mdast'
import { joinTexts } from '../tree.ts'

/** What stands right after a formula and belongs to its line: a browser would begin a line with it. */
const RE_AFTER = /^(?:[.,;:!?)]+|-\p{L}{1,3}(?!\p{L}))/u

/** A block whose formulas have the signs that follow them inside, so that no line begins with a comma. */
export function withPunctuation<T extends Nodes>(node: T): T {
  if (!('children' in node))
    return node
  return { ...node, children: inFormulas((node.children as PhrasingContent[]).map(withPunctuation)) }
}

/** The same for words that are no block. */
export function inFormulas(children: PhrasingContent[]): PhrasingContent[] {
  const out = [...children]
  children.forEach((child, i) => {
    const next = children[i + 1]
    const signs = child.type === 'inlineMath' && next?.type === 'text' ? RE_AFTER.exec(next.value)?.[0] : undefined
    if (child.type !== 'inlineMath' || next?.type !== 'text' || !signs || child.value.includes('%'))
      return
    out[i] = {
      ...child,
      value: `${child.value}\\text{${signs}}`,
      data: { ...child.data, words: `${child.data.words}${signs}` },
    }
    out[i + 1] = { ...next, value: next.value.slice(signs.length) }
  })
  return joinTexts(out)
}
