/** Finds the blocks that `slide: hide` hides: the section around the directive, with its subsections. */
import type { Reporter } from '../../model/diagnostics.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { DirectiveScope } from './report-hiding-includes.ts'
import type { SourceBlock } from './source-block.ts'
import { getHeadingDepth, isIncludedBy, touchesNextBlock } from './source-block.ts'

const MAX_DEPTH = 6
const BELOW_TITLE =
  'slide: hide below the title hides only the introduction, so the sections are public. ' +
  'Put the text between <!-- slide: hide start --> and <!-- slide: hide end -->, or keep the file out of a course with draft: true'
const ABOVE_HEADING =
  'slide: hide is above a heading, so it hides the previous section: move it directly below the heading to hide'
const NO_HEADING = 'slide: hide has no heading above it: move it below the heading to hide'

/** `heading` and `end`, which is exclusive, are indexes of blocks. */
interface BlockSection {
  heading: number
  depth: number
  end: number
  /** The heading is the article's title, so the section is only its introduction. */
  isTitle: boolean
}

export function findHiddenBlocks(blocks: SourceBlock[], report: Reporter): Set<SourceBlock> {
  const depths = blocks.map(getHeadingDepth)
  const hasIncludes = blocks.some(({ includePath }) => includePath)
  const hidden = new Set<SourceBlock>()
  let hiddenUntil = 0
  let titleLine: number | undefined

  for (const [index, block] of blocks.entries()) {
    const directive = findHideDirective(block)
    if (!directive || index < hiddenUntil) continue

    const section = findSection(depths, index)
    if (!section) {
      report.warn(directive.line, NO_HEADING, 'not-hidden')
      continue
    }

    const { heading, end, isTitle } = hasIncludes ? extendToOwnSection(section, blocks, index) : section
    for (const other of blocks.slice(heading, end)) hidden.add(other)
    hiddenUntil = section.end

    // A stray end marker has its own warning, and moving it would publish the text above it.
    if (!directive.isRangeEnd && isMeantForNextSection(blocks, index, section)) {
      report.warn(directive.line, ABOVE_HEADING, 'ambiguous-hide')
    } else if (isTitle && !directive.isRangeEnd) {
      titleLine = directive.line
    }
    reportHiddenSubsections(blocks.slice(index + 1, end), directive.line, report)
  }

  const hasPublicSection = blocks.some((block, index) => depths[index]! > 0 && !hidden.has(block))
  if (titleLine !== undefined && hasPublicSection) report.warn(titleLine, BELOW_TITLE, 'not-hidden')
  return hidden
}

export function listHideScopes(blocks: SourceBlock[]): DirectiveScope[] {
  const depths = blocks.map(getHeadingDepth)

  return blocks.flatMap((owner, index) => {
    const section = findHideDirective(owner) && findSection(depths, index)
    if (!section) return []

    const { heading, end } = extendToOwnSection(section, blocks, index)
    return { name: 'hide', owner, blocks: blocks.slice(heading, end) }
  })
}

/** Finds the section around a block. `depths` has each block's, which is 0 unless it is a heading. */
export function findSection(depths: number[], index: number): BlockSection | undefined {
  let heading = index
  while (depths[heading] === 0) heading--
  const headingDepth = depths[heading]
  if (headingDepth === undefined) return undefined

  // Below the article's title, any heading ends the section: it is the introduction, not the whole article.
  const isFirstHeading = depths.findIndex(depth => depth > 0) === heading
  const isTitle = isFirstHeading && depths.lastIndexOf(1) === heading
  const depth = isTitle ? MAX_DEPTH : headingDepth

  const isInside = (other: number | undefined) => other !== undefined && (other === 0 || other > depth)
  let end = heading + 1
  while (isInside(depths[end])) end++
  return { heading, depth, end, isTitle }
}

function findHideDirective({ directives }: SourceBlock): PositionedDirective | undefined {
  return directives.find(({ hide }) => hide)
}

/** The author sees the section in their own file, where the headings of the files that it includes don't end it. */
function extendToOwnSection(section: BlockSection, blocks: SourceBlock[], index: number): BlockSection {
  const owner = blocks[index]!
  const ownDepths = blocks.map(block => (isIncludedBy(block, owner) ? 0 : getHeadingDepth(block)))
  const own = findSection(ownDepths, index) ?? section
  return { ...own, end: Math.max(section.end, own.end) }
}

/** Whether a block with `slide: hide` is above a heading, and follows content or is closer to that heading. */
function isMeantForNextSection(blocks: SourceBlock[], index: number, { heading, depth }: BlockSection): boolean {
  const block = blocks[index]!
  const next = blocks[index + 1]
  if (!next || getHeadingDepth(next) === 0 || isIncludedBy(next, block)) return false

  const followsContent = blocks.slice(heading + 1, index).some(({ nodes }) => nodes.length > 0)
  if (followsContent) return true

  // A directive in a heading is for that heading, and a subsection is hidden anyway.
  if (index === heading || getHeadingDepth(next) > depth) return false
  return touchesNextBlock(block, next) && !touchesNextBlock(blocks[heading]!, block)
}

function reportHiddenSubsections(blocks: SourceBlock[], line: number, report: Reporter): void {
  const count = countUnmarkedSubsections(blocks)
  if (count === 0) return

  const problem = `slide: hide also hides ${count === 1 ? '1 subsection' : `${count} subsections`}`
  report.notify(line, `${problem}. To hide less, use slide: hide start and slide: hide end`, 'subsections-hidden')
}

/** Counts the headings that have no `slide: hide` of their own. */
function countUnmarkedSubsections(blocks: SourceBlock[]): number {
  const unmarked = new Set<SourceBlock>()
  let heading: SourceBlock | undefined

  for (const block of blocks) {
    if (getHeadingDepth(block) > 0) {
      heading = block
      unmarked.add(heading)
    }
    if (heading && findHideDirective(block)) unmarked.delete(heading)
  }
  return unmarked.size
}
