/** Flags the blocks that `slide: skip` keeps for the presenter: up to the next heading, `break` or `text`. */
import type { PositionedDirective } from '../../model/directive.ts'
import type { DirectiveScope } from './report-hiding-includes.ts'
import type { SourceBlock } from './source-block.ts'
import { withData } from '../../model/nodes.ts'
import { flattenBlock } from './flatten-block.ts'
import { removeBlockCredits, removePrivateCredits } from './private-credits.ts'
import { flagPrivate, getHeadingDepth, isIncludedBy } from './source-block.ts'

export function flagSkippedBlocks(blocks: SourceBlock[]): SourceBlock[] {
  const flagged: SourceBlock[] = []
  // The block whose `slide: skip` is in effect.
  let skipper: SourceBlock | undefined

  for (const block of blocks) {
    // Neither a heading nor a directive in an included file makes the rest of that file public.
    if (skipper && isIncludedBy(block, skipper)) {
      flagged.push(flagBlock(flattenBlock(block)))
      continue
    }

    if (getHeadingDepth(block) > 0) skipper = undefined
    flagged.push(isSkipped(block, skipper !== undefined) ? flagBlock(block) : block)

    const last = block.directives.findLast(startsOrEndsSkip)
    if (last) skipper = last.skip ? block : undefined
  }
  return removePrivateCredits(flagged)
}

export function listSkipScopes(blocks: SourceBlock[]): DirectiveScope[] {
  const flagged = flagSkippedBlocks(blocks)
  const scopes: DirectiveScope[] = []

  for (const [index, block] of blocks.entries()) {
    const result = flagged[index]!
    if (result.directives.some(({ skip }) => skip)) scopes.push({ name: 'skip', owner: result, blocks: [] })

    const isChanged = result !== block
    if (isChanged) scopes.at(-1)?.blocks.push(block)
  }
  return scopes
}

function startsOrEndsSkip(directive: PositionedDirective): boolean {
  return Boolean(directive.skip || directive.text || directive.break)
}

function isSkipped({ nodes, directives }: SourceBlock, isSkipping: boolean): boolean {
  if (nodes[0]?.type === 'heading') return false
  if (directives.some(({ skip }) => skip)) return true

  // A directive inside a block ends the skipped range only after that block.
  const isOnlyEnd = directives.some(startsOrEndsSkip) && nodes.every(({ type }) => type === 'thematicBreak')
  return isSkipping && !isOnlyEnd
}

function flagBlock(block: SourceBlock): SourceBlock {
  // An answer is public, so that of a skipped block becomes an ordinary, private note.
  const speakerNotes = block.speakerNotes.map(node => withData(node, { answer: false }))
  return { ...removeBlockCredits(block), nodes: block.nodes.map(flagPrivate), speakerNotes }
}
