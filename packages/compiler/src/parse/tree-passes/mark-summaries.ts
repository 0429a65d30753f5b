import type { RootContent } from 'mdast'
import type { BodyContext } from '../context.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { collapseWhitespace } from '../../text/collapse-whitespace.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { isExpandPrompt } from '../dialects/shared/tag-arguments.ts'
import { parseCached } from '../markdown/parse.ts'
import { createCodeLookup } from '../scanner/find-code.ts'

const RE_SUMMARY_OR_END = /<summary\b[^<>]*>(.{1,200}?)<\/summary>|<\/details>/gis
const RE_TAG = /<[^<>]*>/g

/** Parsed as a heading, so that "1. Linux" isn't a list. */
function readLabel(content: string): string {
  return toPlainText(parseCached(`# ${collapseWhitespace(content.replace(RE_TAG, ''))}`).children)
}

/** Marks the block at each `<summary>`. The dialects remove these tags, so they are read from the text before that. */
export function markSummaries(blocks: RootContent[], { publicText }: BodyContext): RootContent[] {
  if (!/<summary/i.test(publicText)) return blocks

  const lineAt = createLineLookup(publicText)
  const codeAt = createCodeLookup(publicText, 'parsed')
  const open: { label: string; line: number }[] = []
  const marked = [...blocks]

  for (const { 1: content, index } of publicText.matchAll(RE_SUMMARY_OR_END)) {
    if (codeAt(index) !== undefined) continue

    const line = lineAt(index) + 1
    if (content) {
      open.push({ label: readLabel(content), line })
      continue
    }

    const summary = open.pop()
    if (!summary?.label || isExpandPrompt(summary.label)) continue

    const at = blocks.findIndex(({ position }) => position && position.end.line >= summary.line)
    const block = blocks[at]
    if (block?.position)
      marked[at] = withData(block, { summary: { label: summary.label, lineCount: line - block.position.start.line } })
  }

  return marked
}
