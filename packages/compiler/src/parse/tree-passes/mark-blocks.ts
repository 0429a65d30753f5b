/** Passes that record in a block's `data` what later stages can't read from the tree. */
import type { Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { BodyContext, TreeContext } from '../context.ts'
import { parseHtmlComment } from '../../model/html-comments.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { solutionNouns } from '../../text/word-lists/headings.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

/** A caption prefix: Pandoc's colon, optionally after the word "Table". */
const RE_CAPTION_PREFIX = /^(?:(?:table|tableau|tabelle|tabla|tabella|tabel)\s?)?:\s+/i
/** A numbered prefix stays part of the caption. */
const RE_NUMBERED = /^(?:table|tableau|tabelle|tabla|tabella|tabel)\s\d+(?:\.\d+)*\s?[:.–—-]\s/i
/** Attributes such as the ID and column widths. `{1, 2}` and `{n=1}` are text. */
const RE_ATTRIBUTES = /\{:? ?(?:[#.][a-z]|[a-z][\w-]+=["'[])[^{}]*\}$/i

/** Flags caption paragraphs next to a table: `: Ponds {#tbl-ponds}`, `Table: Ponds`. */
export function markTableCaptions(blocks: RootContent[], { text }: TreeContext): RootContent[] {
  const isBeside = (at: number) => [at - 1, at + 1].some(next => blocks[next]?.type === 'table')
  const isEscaped = ({ position }: Paragraph) => position && text.startsWith('\\:', position.start.offset)

  return blocks.map((block, at) =>
    block.type === 'paragraph' && isBeside(at) && !isEscaped(block) ? toCaption(block) : block,
  )
}

function toCaption(block: Paragraph): Paragraph {
  const content = toPlainText(block)
  const [first, ...rest] = block.children
  if (first?.type !== 'text' || !(RE_CAPTION_PREFIX.test(content) || RE_NUMBERED.test(content))) return block
  const children: PhrasingContent[] = [{ ...first, value: first.value.replace(RE_CAPTION_PREFIX, '') }, ...rest]
  const last = children.at(-1)!
  if (last.type === 'text') children.splice(-1, 1, { ...last, value: last.value.replace(RE_ATTRIBUTES, '').trimEnd() })
  const tableId = /#(tbl[-:][\w:-]*\w)/.exec(RE_ATTRIBUTES.exec(content)?.[0] ?? '')?.[1]
  return withData({ ...block, children }, { caption: true, tableId })
}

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
