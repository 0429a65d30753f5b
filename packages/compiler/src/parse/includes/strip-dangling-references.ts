import type { RootContent, Text } from 'mdast'
import type { BodyContext } from '../context.ts'
import { rewriteTree } from '../../model/tree.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { reportProblem } from '../report-problems.ts'

const RE_REFERENCE_LINK = /(?<![\p{L}\p{N}\])])\[([^[\]]+)\]\[([^[\]]*)\]/gu
const MESSAGE = 'a link here has no definition, so only its text is kept. Define it, or put the brackets in backticks'

/** Replaces `[text][name]` and `[text][]` with the text, if their definitions may be in something that is left out. */
export function stripDanglingReferences(blocks: RootContent[], context: BodyContext): RootContent[] {
  const { omittedTags, hasMissingInclude } = context.collected
  if (!omittedTags.some(({ isBlock }) => isBlock) && !hasMissingInclude) return blocks

  const lines = new Set<number>()
  const stripped = rewriteTree(blocks, {
    enter: node => (node.type === 'text' ? stripReferences(node, lines) : undefined),
  })

  for (const line of lines) reportProblem({ line, message: MESSAGE, isNotice: true }, 'broken-link', context)
  return stripped
}

/** Adds the line of each link, counted from 0, to `lines`. */
function stripReferences(node: Text, lines: Set<number>): Text {
  const firstLine = (node.position?.start.line ?? 1) - 1
  const lineAt = createLineLookup(node.value)

  const value = node.value.replace(RE_REFERENCE_LINK, (link, label: string, name: string, offset: number) => {
    if (!/\p{L}/u.test(name || label)) return link

    lines.add(firstLine + lineAt(offset))
    return label
  })
  return { ...node, value }
}
