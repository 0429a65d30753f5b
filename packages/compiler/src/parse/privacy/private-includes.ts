import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { SourceBlock } from './source-block.ts'
import { getHeadingDepth, isBlankBlock, isIncludedBy } from './source-block.ts'

const RE_HEADING_TAG = /(<\/?)h[1-6](?=[\s>])/gi
const ALSO_HIDDEN =
  'slide: this, hide also hides the file that is included below it. To publish it, put slide: break above the include'

interface Include {
  /** The index of its first block with content. */
  start: number
  /** No text is between the directive and the include. */
  isDirect: boolean
}

/**
 * Makes `slide: this, hide` reach a file that is included right below it, or below its first block. That file's headings
 * would start other slides, and name the sections after it.
 */
export function extendHideToIncludes(input: SourceBlock[], { report, bodyLine }: Article): SourceBlock[] {
  const blocks = [...input]

  // The loop sees its own changes, so it skips the directives of a file that it has flattened.
  for (const [index, owner] of blocks.entries()) {
    const directive = owner.slideDirectives.find(({ hide }) => hide)
    const include = directive && findIncludeBelow(blocks, index, owner)
    if (!include) continue

    // All blocks of an included file have the include's line.
    const first = blocks[include.start]!
    const line = first.position?.start.line ?? 0
    const isInFile = (block: SourceBlock) => isIncludedBy(block, owner) && block.position?.start.line === line
    const hasHeading = blocks.some(block => isInFile(block) && getHeadingDepth(block) > 0)
    if (!hasHeading) continue

    for (const [other, block] of blocks.entries()) {
      if (isInFile(block)) blocks[other] = flattenBlock(block)
    }
    const moved = { ...directive, nthSlide: 1, isExact: true as const, line: line + bodyLine - 1 }
    blocks[include.start] = { ...flattenBlock(first), slideDirectives: [moved] }

    if (!include.isDirect) {
      report.notify(directive.line, ALSO_HIDDEN, 'ambiguous-hide')
    } else if (!hasTextAbove(blocks, index)) {
      // The directive would now reach the previous section's slide.
      blocks[index] = { ...owner, slideDirectives: owner.slideDirectives.filter(other => other !== directive) }
    }
  }
  return blocks
}

/** Keeps a block from starting a section or a slide, and drops its directives. */
export function flattenBlock(block: SourceBlock): SourceBlock {
  return { ...block, nodes: block.nodes.map(demoteHeading), directives: [], slideDirectives: [] }
}

function findIncludeBelow(blocks: SourceBlock[], index: number, owner: SourceBlock): Include | undefined {
  const findContent = (after: number) => blocks.findIndex((block, other) => other > after && !isBlankBlock(block))

  const next = findContent(index)
  const nextBlock = blocks[next]
  if (!nextBlock) return undefined
  if (isIncludedBy(nextBlock, owner)) return { start: next, isDirect: true }
  if (getHeadingDepth(nextBlock) > 0) return undefined

  const start = findContent(next)
  const secondBlock = blocks[start]
  if (!secondBlock || !isIncludedBy(secondBlock, owner)) return undefined

  const directivesBetween = blocks.slice(next + 1, start).flatMap(({ directives }) => directives)
  const startsOwnSlide = directivesBetween.some(directive => directive.break)
  return startsOwnSlide ? undefined : { start, isDirect: false }
}

/** Whether a block's section has any text up to and including that block. */
function hasTextAbove(blocks: SourceBlock[], index: number): boolean {
  const previous = blocks.slice(0, index + 1).findLast(block => !isBlankBlock(block))
  return previous !== undefined && getHeadingDepth(previous) === 0
}

function demoteHeading(node: RootContent): RootContent {
  if (node.type === 'html') return { ...node, value: node.value.replaceAll(RE_HEADING_TAG, '$1p') }
  if (node.type !== 'heading') return node

  const { children, position, data } = node
  return { type: 'paragraph', children: [{ type: 'strong', children }], position, data }
}
