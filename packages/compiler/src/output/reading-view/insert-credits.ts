import type { Paragraph, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { SlideCredit } from '../../model/slide-credits.ts'
import { toHtml } from 'hast-util-to-html'
import { isCaption, isCaptionList } from '../../model/blocks.ts'
import { getStartLine } from '../../model/nodes.ts'

export function renderCredit(text: string | undefined): string {
  return text ? `<p><small>${toHtml({ type: 'text', value: text })}</small></p>` : ''
}

function getOffset({ position }: RootContent): number {
  return position?.start.offset ?? 0
}

/** Returns the offset at which the credited content ends: at the next break or, with `this`, after one block. */
function findContentEnd({ line, offset, nthSlide }: SlideCredit, blocks: RootContent[], article: Article): number {
  const nextPart = article.directives.find(directive => (directive.break || directive.end) && directive.offset > offset)
  const nextBlock = nthSlide
    ? blocks.find(block => getStartLine(block, article) > line && !isCaption(block) && !isCaptionList(block))
    : undefined
  return Math.min(nextPart?.offset ?? Infinity, nextBlock ? getOffset(nextBlock) : Infinity)
}

/** Puts each of a section's credits below the content that it is for. */
export function insertCredits(blocks: RootContent[], credits: SlideCredit[], article: Article): RootContent[] {
  const body = blocks.filter(({ data }) => !data?.footnote)
  const result = [...blocks]

  for (const credit of credits) {
    const end = findContentEnd(credit, body, article)
    const next = body.find(block => getOffset(block) >= end)

    // On the first line, no passage of an outline comes between it and its content.
    const point = { line: 1, column: 1, offset: end - 1 }
    const paragraph: Paragraph = {
      type: 'paragraph',
      children: [],
      position: { start: point, end: point },
      data: { marker: renderCredit(credit.text) },
    }
    result.splice(next ? result.indexOf(next) : result.length, 0, paragraph)
  }
  return result
}
