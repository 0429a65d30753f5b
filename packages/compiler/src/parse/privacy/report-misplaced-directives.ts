import type { Reporter } from '../../model/diagnostics.ts'
import type { SourceBlock } from './source-block.ts'
import { getHeadingDepth, hasBodyText, isBlankBlock, isIncludedBy } from './source-block.ts'

const SKIP_ABOVE_HEADING =
  'slide: skip ends at the next heading, so that section is public: move it directly below the heading'
const SKIP_AT_END = 'slide: skip has no text below it: move it above the text to keep private'

/** Warns about a `skip` that has no text below it, and so misses the text that it was meant for. */
export function reportMisplacedDirectives(blocks: SourceBlock[], report: Reporter): void {
  const nextBlocks = listNextBlocks(blocks)

  for (const [index, block] of blocks.entries()) {
    const skip = block.directives.find(directive => directive.skip)
    if (!skip || block.speakerNotes.length > 0 || block.isAccepted) continue

    const next = nextBlocks[index]
    if (!reachesText(block, next)) report.warn(skip.line, next ? SKIP_ABOVE_HEADING : SKIP_AT_END, 'not-hidden')
  }
}

/** For each block, lists the next one that has content or speaker notes. */
function listNextBlocks(blocks: SourceBlock[]): (SourceBlock | undefined)[] {
  const nextBlocks: (SourceBlock | undefined)[] = []
  let next: SourceBlock | undefined

  for (const block of blocks.toReversed()) {
    nextBlocks.push(next)
    if (!isBlankBlock(block) || block.speakerNotes.length > 0) next = block
  }
  return nextBlocks.reverse()
}

/** Whether a directive in `block` has any text to apply to. */
function reachesText(block: SourceBlock, next: SourceBlock | undefined): boolean {
  if (hasBodyText(block)) return true
  if (!next) return false

  // The headings of an included file don't stop a directive.
  return getHeadingDepth(next) === 0 || isIncludedBy(next, block)
}
