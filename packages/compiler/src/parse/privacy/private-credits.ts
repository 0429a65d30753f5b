import type { SourceBlock } from './source-block.ts'
import { listCredits, removeCredit } from '../../model/slide-credits.ts'
import { getHeadingDepth, hasBodyText, hasPrivateNode } from './source-block.ts'

export function removeBlockCredits(block: SourceBlock): SourceBlock {
  if (listCredits(block).length === 0) return block

  return {
    ...block,
    directives: block.directives.map(removeCredit),
    slideDirectives: block.slideDirectives.map(removeCredit),
    hasPrivateCredit: true,
  }
}

function splitIntoParts(blocks: SourceBlock[]): SourceBlock[][] {
  const parts: SourceBlock[][] = [[]]
  for (const block of blocks) {
    const hasBreak = block.directives.some(directive => directive.break || directive.end)
    if (hasBreak || getHeadingDepth(block) > 0) parts.push([])
    parts.at(-1)!.push(block)
  }
  return parts
}

/** Whether a credit is for only private content: the next block with `this`, and otherwise its whole part. */
function creditsPrivateContent(block: SourceBlock, part: SourceBlock[]): boolean {
  return listCredits(block).some(({ nthSlide }) => {
    if (nthSlide) {
      const next = part.slice(part.indexOf(block)).find(hasBodyText)
      return next !== undefined && hasPrivateNode(next)
    }

    const content = part.filter(hasBodyText)
    return content.length > 0 && content.every(hasPrivateNode)
  })
}

/** Removes the credits that are above a `slide: skip`, but belong to what it keeps private. */
export function removePrivateCredits(blocks: SourceBlock[]): SourceBlock[] {
  return splitIntoParts(blocks).flatMap(part =>
    part.map(block => (creditsPrivateContent(block, part) ? removeBlockCredits(block) : block)),
  )
}
