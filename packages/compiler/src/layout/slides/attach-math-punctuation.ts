import type { Parents, PhrasingContent, RootContent } from 'mdast'
import { mergeTextNodes } from '../../model/nodes.ts'
import { isParent, rewriteTree } from '../../model/tree.ts'

/** Punctuation or a suffix after a formula, which a browser could wrap to the next line. */
const RE_TRAILING_PUNCTUATION = /^(?:[.,;:!?)]+|-\p{L}{1,3}(?!\p{L}))/u

/** Moves punctuation into the preceding formula, so that no line starts with a comma. */
export function attachMathPunctuation(blocks: RootContent[]): RootContent[] {
  return rewriteTree(blocks, {
    exit: node =>
      isParent(node)
        ? ({ ...node, children: attachInlineMathPunctuation(node.children as PhrasingContent[]) } as Parents)
        : undefined,
  })
}

/** Like `attachMathPunctuation`, for inline content. */
export function attachInlineMathPunctuation(children: PhrasingContent[]): PhrasingContent[] {
  const out = [...children]
  children.forEach((child, i) => {
    const next = children[i + 1]
    const punctuation =
      child.type === 'inlineMath' && next?.type === 'text' ? RE_TRAILING_PUNCTUATION.exec(next.value)?.[0] : undefined
    if (child.type !== 'inlineMath' || next?.type !== 'text' || !punctuation || child.value.includes('%')) return
    out[i] = {
      ...child,
      value: `${child.value}\\text{${punctuation}}`,
      data: { ...child.data, words: `${child.data.words}${punctuation}` },
    }
    out[i + 1] = { ...next, value: next.value.slice(punctuation.length) }
  })
  return mergeTextNodes(out)
}
