/** Applies `slide: hide` and `slide: skip` to parsed blocks, before anything derives quizzes or slides from them. */
import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Reporter } from '../../model/diagnostics.ts'
import type { DirectiveScope } from './report-hiding-includes.ts'
import type { SourceBlock } from './source-block.ts'
import { SKIP, visit } from 'unist-util-visit'
import { getHeadingId } from '../../model/headings.ts'
import { toPlainText, withData } from '../../model/nodes.ts'
import { findNodes, hasNode, isParent, rewriteTree } from '../../model/tree.ts'
import { findFootnoteReferences } from '../resolve-references.ts'
import { filterPublicMisses } from './near-misses.ts'
import { removeBlockCredits, removePrivateCredits } from './private-credits.ts'
import { extendHideToIncludes, flattenBlock } from './private-includes.ts'
import { findDefinitions, removeOrphanedFootnotes } from './remove-orphaned-footnotes.ts'
import { reportHidingIncludes } from './report-hiding-includes.ts'
import { flagPrivate, getHeadingDepth, isBlank, isIncludedBy } from './source-block.ts'

/** Removes hidden sections, and flags the blocks that are only for the presenter as `private`. */
export function applyVisibility(
  blocks: SourceBlock[],
  article: Article,
): Omit<SourceBlock, 'position'> & Pick<Article, 'nearMisses' | 'hiddenIds'> {
  const { report } = article
  const hidden = findHiddenBlocks(blocks, report)
  const shown = blocks.filter(block => !hidden.has(block))
  reportMisplacedDirectives(shown, report)
  if (blocks.some(({ includePath }) => includePath))
    reportHidingIncludes([...listHideScopes(blocks), ...listSkipScopes(shown)], article)

  const linked = new Set(hidden.size > 0 ? shown.flatMap(findLinkLabels) : [])
  // Definitions are often at the end of the file, so a hidden last section can contain those of public text.
  const keepDefinitions = ({ nodes }: SourceBlock): SourceBlock => ({
    nodes: findDefinitions(nodes).filter(node => node.type !== 'definition' || linked.has(node.identifier)),
    directives: [],
    slideDirectives: [],
    speakerNotes: [],
  })
  const kept = blocks.map(block => (hidden.has(block) ? keepDefinitions(block) : block))
  const visible = extendHideToIncludes(flagSkippedBlocks(kept), article)
  const isPublic = (index: number) => !hidden.has(blocks[index]!) && !visible[index]!.nodes[0]?.data?.private

  const removed = [...hidden].flatMap(({ nodes }) => nodes)
  const footnotes = findDefinitions(removed).flatMap(node =>
    node.type === 'footnoteDefinition' ? node.identifier : [],
  )
  const nodes = visible.flatMap(({ nodes }) => nodes).flatMap(hoistPrivateCode)

  return {
    nodes: removeOrphanedFootnotes(nodes, [...removed.flatMap(findFootnoteReferences), ...footnotes]),
    directives: visible.flatMap(({ directives }) => directives),
    slideDirectives: visible.flatMap(({ slideDirectives }) => slideDirectives),
    speakerNotes: visible.flatMap(({ speakerNotes }) => speakerNotes),
    nearMisses: filterPublicMisses(article, blocks, isPublic),
    hiddenIds: new Set([...article.hiddenIds, ...findNodes(removed, 'heading').map(getHeadingId)]),
  }
}

function findLinkLabels({ nodes }: SourceBlock): string[] {
  return [...findNodes(nodes, 'linkReference'), ...findNodes(nodes, 'imageReference')].map(node => node.identifier)
}

/** `heading` and `end`, which is exclusive, are indexes of blocks. */
interface BlockSection {
  heading: number
  depth: number
  end: number
}

/** Finds the section around a block. `depths` has each block's, which is 0 unless it is a heading. */
export function findSection(depths: number[], index: number): BlockSection | undefined {
  let heading = index
  while (depths[heading] === 0) heading--
  if (heading < 0) return undefined
  const isTitle = depths.findIndex(depth => depth > 0) === heading && depths.lastIndexOf(1) === heading
  // Below the article's title it hides the introduction, not the whole article.
  const depth = isTitle ? 6 : depths[heading]!
  let end = heading + 1
  while (depths[end] === 0 || depths[end]! > depth) end++
  return { heading, depth, end }
}

/** The author sees the section in their own file, where the headings of the files that it includes don't end it. */
function extendToOwnSection(section: BlockSection, blocks: SourceBlock[], index: number): BlockSection {
  const depths = blocks.map(block => (isIncludedBy(block, blocks[index]!) ? 0 : getHeadingDepth(block)))
  const own = findSection(depths, index) ?? section
  return { ...own, end: Math.max(section.end, own.end) }
}

function listHideScopes(blocks: SourceBlock[]): DirectiveScope[] {
  const depths = blocks.map(getHeadingDepth)

  return blocks.flatMap((owner, index) => {
    const section = owner.directives.some(({ hide }) => hide) && findSection(depths, index)
    if (!section) return []

    const { heading, end } = extendToOwnSection(section, blocks, index)
    return { name: 'hide', owner, blocks: blocks.slice(heading, end) }
  })
}

function listSkipScopes(blocks: SourceBlock[]): DirectiveScope[] {
  const scopes: DirectiveScope[] = []

  for (const [index, block] of flagSkippedBlocks(blocks).entries()) {
    if (block.directives.some(({ skip }) => skip)) scopes.push({ name: 'skip', owner: block, blocks: [] })
    if (block !== blocks[index]) scopes.at(-1)?.blocks.push(blocks[index]!)
  }
  return scopes
}

export function findHiddenBlocks(blocks: SourceBlock[], report: Reporter): Set<SourceBlock> {
  const depths = blocks.map(getHeadingDepth)
  const hasIncludes = blocks.some(({ includePath }) => includePath)
  const hidden = new Set<SourceBlock>()
  let sectionEnd = 0

  for (const [index, block] of blocks.entries()) {
    const directive = block.directives.find(({ hide }) => hide)
    if (!directive || index < sectionEnd) continue

    const section = findSection(depths, index)
    if (!section) {
      const message = 'slide: hide has no heading above it: move it below the heading to hide'
      report.warn(directive.line, message, 'directive-not-applied')
      continue
    }
    sectionEnd = section.end

    const { heading, end } = hasIncludes ? extendToOwnSection(section, blocks, index) : section
    for (const other of blocks.slice(heading, end)) hidden.add(other)

    // A stray end marker has its own warning, and moving it would publish the text above it.
    if (!directive.isRangeEnd && isMeantForNextSection(blocks, index, section)) {
      const title = toPlainText(blocks[section.heading]!.nodes)
      const problem = `slide: hide is above a heading, so it hides the previous section, “${title}”`
      report.warn(directive.line, `${problem}: move it directly below the heading to hide`, 'ambiguous-hide')
    }
    reportHiddenSubsections(blocks.slice(index + 1, end), directive.line, report)
  }
  return hidden
}

/** Whether a block with `slide: hide` is above a heading, and follows content or is closer to that heading. */
function isMeantForNextSection(blocks: SourceBlock[], index: number, { heading, depth }: BlockSection): boolean {
  const block = blocks[index]!
  const next = blocks[index + 1]
  if (!next || !getHeadingDepth(next) || isIncludedBy(next, block)) return false

  const isCloserToNext = touchesNextBlock(block, next) && !touchesNextBlock(blocks[heading]!, block)
  const missesNext = index > heading && getHeadingDepth(next) <= depth && isCloserToNext
  return missesNext || blocks.slice(heading + 1, index).some(({ nodes }) => nodes.length > 0)
}

function reportHiddenSubsections(blocks: SourceBlock[], line: number, report: Reporter): void {
  const count = countUnmarkedSubsections(blocks)
  if (count === 0) return

  const problem = `slide: hide also hides ${count === 1 ? '1 subsection' : `${count} subsections`}`
  report.notify(line, `${problem}. To hide less, use slide: hide start and slide: hide end`, 'subsections-hidden')
}

function touchesNextBlock(block: SourceBlock, next: SourceBlock | undefined): boolean {
  return next?.position?.start.line === (block.position?.end.line ?? 0) + 1
}

/** Warns about a `skip` or a `this, hide` that has no text below it, and so misses the text that it was meant for. */
function reportMisplacedDirectives(blocks: SourceBlock[], report: Reporter): void {
  const hasContent = ({ nodes }: SourceBlock) => nodes.some(node => !isBlank(node))
  const following: (SourceBlock | undefined)[] = []
  blocks.reduceRight<SourceBlock | undefined>((next, block, index) => {
    following[index] = next
    return hasContent(block) || block.speakerNotes.length > 0 ? block : next
  }, undefined)

  blocks.forEach((block, index) => {
    const skip = block.directives.find(({ skip }) => skip)
    const hide = block.slideDirectives.find(({ hide }) => hide)
    if ((!skip && !hide) || (hasContent(block) && !getHeadingDepth(block))) return
    const next = following[index]
    if (next && (!getHeadingDepth(next) || isIncludedBy(next, block))) return

    if (skip && block.speakerNotes.length === 0) {
      const message = next
        ? 'slide: skip ends at the next heading, so that section is public: move it directly below the heading'
        : 'slide: skip has no text below it: move it above the text to keep private'
      report.warn(skip.line, message, 'not-hidden')
    }
    if (hide && touchesNextBlock(block, next) && !touchesNextBlock(blocks[index - 1] ?? block, block))
      report.warn(
        hide.line,
        'slide: this, hide is above a heading, so it hides the previous slide: move it directly below the heading',
        'ambiguous-hide',
      )
  })
}

/** Counts the headings that have no `slide: hide` of their own. */
function countUnmarkedSubsections(blocks: SourceBlock[]): number {
  const unmarked = new Set<SourceBlock>()
  let heading: SourceBlock | undefined
  for (const block of blocks) {
    if (getHeadingDepth(block) > 0) unmarked.add((heading = block))
    if (heading && block.directives.some(({ hide }) => hide)) unmarked.delete(heading)
  }
  return unmarked.size
}

export function flagSkippedBlocks(blocks: SourceBlock[]): SourceBlock[] {
  let isSkipping = false
  let skipper: SourceBlock | undefined
  const flagged = blocks.map(block => {
    // Neither a heading nor a directive in an included file makes the rest of that file public.
    if (isSkipping && skipper && isIncludedBy(block, skipper)) return flagBlock(flattenBlock(block))
    const isHeading = getHeadingDepth(block) > 0
    const directives = block.directives.filter(directive => directive.skip || directive.text || directive.break)
    const wasSkipping = isSkipping && !isHeading
    isSkipping = directives.length > 0 ? directives.at(-1)!.skip === true : wasSkipping
    if (directives.length > 0) skipper = block
    // A directive inside a block ends the skipped range after that block.
    const endsBefore = directives.length > 0 && block.nodes.every(({ type }) => type === 'thematicBreak')
    const isPrivate = directives.some(({ skip }) => skip) || (wasSkipping && !endsBefore)
    return !isPrivate || block.nodes[0]?.type === 'heading' ? block : flagBlock(block)
  })
  return removePrivateCredits(flagged)
}

function flagBlock(block: SourceBlock): SourceBlock {
  const speakerNotes = block.speakerNotes.map(node => withData(node, { answer: false }))
  return { ...removeBlockCredits(block), nodes: block.nodes.map(flagPrivate), speakerNotes }
}

/** Moves private code chunks out of lists and quotes: outputs check the flag on top-level blocks. */
function hoistPrivateCode(block: RootContent): RootContent[] {
  if (!hasNode(block, ({ data }) => Boolean(data?.private))) return [block]

  const chunks: RootContent[] = []
  visit(block, (node, _, parent) => {
    if (isNestedChunk(node, parent)) return SKIP
    if (isParent(node)) chunks.push(...node.children.filter(child => isNestedChunk(child, node)))
    return undefined
  })
  if (chunks.length === 0) return [block]

  return [rewriteTree(block, { enter: (node, parent) => (isNestedChunk(node, parent) ? [] : undefined) }), ...chunks]
}

/** The blocks of a footnote become top-level blocks anyway. */
function isNestedChunk(node: Nodes, parent: Nodes | undefined): boolean {
  return Boolean(node.data?.private) && parent !== undefined && parent.type !== 'footnoteDefinition'
}
