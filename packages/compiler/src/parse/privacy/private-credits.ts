import type { SourceBlock } from './source-block.ts'
import { listCredits, removeCredit } from '../../model/slide-credits.ts'
import { getHeadingDepth, isBlank } from './source-block.ts'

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
    if (getHeadingDepth(block) > 0 || block.directives.some(directive => directive.break || directive.end))
      parts.push([])
    parts.at(-1)!.push(block)
  }
  return parts
}

function hasContent(block: SourceBlock): boolean {
  return getHeadingDepth(block) === 0 && !block.nodes.every(isBlank)
}

/** Whether a credit is for only private content: the next block with `this`, and otherwise its whole part. */
function creditsPrivateContent(block: SourceBlock, part: SourceBlock[]): boolean {
  return listCredits(block).some(({ nthSlide }) => {
    const content = nthSlide ? part.slice(part.indexOf(block)).filter(hasContent).slice(0, 1) : part.filter(hasContent)
    return content.length > 0 && content.every(({ nodes }) => nodes.some(({ data }) => data?.private))
  })
}

/** Removes the credits that are above a `slide: skip`, but belong to what it keeps private. */
export function removePrivateCredits(blocks: SourceBlock[]): SourceBlock[] {
  return splitIntoParts(blocks).flatMap(part =>
    part.map(block => (creditsPrivateContent(block, part) ? removeBlockCredits(block) : block)),
  )
}
