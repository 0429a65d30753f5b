import type { RootContent } from 'mdast'
import type { BodyContext } from '../context.ts'
import { parseHtmlComment } from '../../model/html-comments.ts'
import { withData } from '../../model/nodes.ts'
import { solutionNouns } from '../../text/word-lists/headings.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

const RE_SUMMARY = /<summary\b[^<>]*>(.{1,200}?)<\/summary>/i
const RE_SOLUTION = new RegExp(`(?<!\\p{L})${buildWordPattern(solutionNouns)}(?!\\p{L})`, 'iu')

/** Marks the block at each `<summary>` that announces a solution, and the block after its `</details>`. */
export function markSolutions(blocks: RootContent[], { publicText }: BodyContext): RootContent[] {
  // The dialects remove these tags, so they are read from the text before that.
  if (!/<summary/i.test(publicText)) return blocks

  const lines = publicText.split('\n')
  let previousEnd = 0
  let state: 'outside' | 'inside' | 'closed' = 'outside'

  return blocks.map(block => {
    // Comments are removed later, and the mark with them.
    if (block.type === 'html' && parseHtmlComment(block.value.trimEnd())) return block

    // The summary's text can move down to join the paragraph below it.
    const end = block.type === 'html' ? block.position?.end.line : block.position?.start.line
    let follows: 'pause' | 'solution' | undefined = state === 'closed' ? 'solution' : undefined
    if (state === 'closed') state = 'outside'
    for (const line of lines.slice(previousEnd, end ?? 0)) {
      if (RE_SOLUTION.test(RE_SUMMARY.exec(line)?.[1] ?? '')) [state, follows] = ['inside', 'pause']
      if (state !== 'inside' || !/<\/details/i.test(line)) continue
      // An HTML block contains its end tag. Any other block comes after it.
      if (block.type === 'html' || follows) state = 'closed'
      else [state, follows] = ['outside', 'solution']
    }

    previousEnd = Math.max(previousEnd, block.position?.end.line ?? 0)
    return follows ? withData(block, { follows }) : block
  })
}
