import type { RootContent } from 'mdast'
import type { BodyContext } from '../context.ts'
import { rewriteTree } from '../../model/tree.ts'

const RE_REFERENCE_LINK = /(?<![\p{L}\p{N}\])])\[([^[\]]+)\]\[([^[\]]*)\]/gu

/** Replaces `[text][name]` and `[text][]` with the text, if their definitions may be in something that is left out. */
export function stripDanglingReferences(blocks: RootContent[], { collected }: BodyContext): RootContent[] {
  if (collected.omittedTags.length === 0 && !collected.hasMissingInclude) return blocks

  return rewriteTree(blocks, {
    enter: node => (node.type === 'text' ? { ...node, value: stripReferences(node.value) } : undefined),
  })
}

function stripReferences(text: string): string {
  return text.replace(RE_REFERENCE_LINK, (link, label: string, name: string) =>
    /\p{L}/u.test(name || label) ? label : link,
  )
}
