/** Applies `slide: hide` and `slide: skip` to parsed blocks, before anything derives quizzes or slides from them. */
import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { Reporter } from '../../model/diagnostics.ts'
import type { SourceBlock } from './source-block.ts'
import { toPlainText } from '../../model/nodes.ts'
import { findFootnoteReferences } from '../resolve-references.ts'
import { filterPublicMisses } from './near-misses.ts'
import { extendHideToIncludes, flattenBlock } from './private-includes.ts'
import { findDefinitions, removeOrphanedFootnotes } from './remove-orphaned-footnotes.ts'
import { flagPrivate, getHeadingDepth, isBlank, isIncludedBy } from './source-block.ts'

/** Removes hidden sections, and flags the blocks that are only for the presenter as `private`. */
export function applyVisibility(
  blocks: SourceBlock[],
  article: Article,
): Omit<SourceBlock, 'position'> & Pick<Article, 'nearMisses'> {
  const { report } = article
  const hidden = findHiddenBlocks(blocks, report)
  reportMisplacedDirectives(
    blocks.filter(block => !hidden.has(block)),
    report,
  )
  const linked = new Set(blocks.flatMap(block => (hidden.has(block) ? [] : block.nodes.flatMap(findLinkLabels))))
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
  }
}

function findLinkLabels(node: Nodes): string[] {
  const own = node.type === 'linkReference' || node.type === 'imageReference' ? [node.identifier] : []
  return 'children' in node ? [...own, ...(node.children as Nodes[]).flatMap(findLinkLabels)] : own
}

/**
 * Finds the section around a block. `end` is exclusive.
 * @param depths of each block, 0 unless it is a heading
 * @param index the block's
 */
export function findSection(
  depths: number[],
  index: number,
): { heading: number; depth: number; end: number } | undefined {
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

export function findHiddenBlocks(blocks: SourceBlock[], report: Reporter): Set<SourceBlock> {
  const depths = blocks.map(getHeadingDepth)
  const hasIncludes = blocks.some(({ includePath }) => includePath)
  const hidden = new Set<SourceBlock>()
  let sectionEnd = 0
  blocks.forEach((block, index) => {
    const directive = block.directives.find(({ hide }) => hide)
    if (!directive || index < sectionEnd) return
    const section = findSection(depths, index)
    if (!section) {
      report.warn(
        directive.line,
        'slide: hide has no heading above it: move it below the heading to hide',
        'directive-not-applied',
      )
      return
    }
    const { heading, depth } = section
    // The author sees the section in their own file, where the headings of the files that it includes don't end it.
    const own = hasIncludes
      ? findSection(
          depths.map((depth, at) => (isIncludedBy(blocks[at]!, block) ? 0 : depth)),
          index,
        )
      : undefined
    sectionEnd = section.end
    const end = Math.max(section.end, own?.end ?? 0)
    const isCloserToNext = touchesNextBlock(block, blocks[index + 1]) && !touchesNextBlock(blocks[heading]!, block)
    const missesNext = index > heading && depths[index + 1]! <= depth && isCloserToNext
    const isAboveHeading = depths[index + 1] && !isIncludedBy(blocks[index + 1]!, block)
    const followsContent = blocks.slice(heading + 1, index).some(({ nodes }) => nodes.length > 0)
    // A stray end marker has its own warning, and moving it would publish the text above it.
    if (isAboveHeading && (missesNext || followsContent) && !directive.isRangeEnd) {
      report.warn(
        directive.line,
        `slide: hide is above a heading, so it hides the previous section, ` +
          `“${toPlainText(blocks[heading]!.nodes)}”: ` +
          'move it directly below the heading to hide',
        'ambiguous-hide',
      )
    }
    for (const other of blocks.slice(own?.heading ?? heading, end)) hidden.add(other)
    const count = countUnmarkedSubsections(blocks.slice(index + 1, end))
    if (count > 0) {
      report.notify(
        directive.line,
        `slide: hide also hides ${count === 1 ? '1 subsection' : `${count} subsections`}. ` +
          'To hide less, use slide: hide start and slide: hide end',
        'subsections-hidden',
      )
    }
  })
  return hidden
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
  return blocks.map(block => {
    // Neither a heading nor a directive in an included file makes the rest of that file public.
    if (isSkipping && skipper && isIncludedBy(block, skipper)) return flagBlock(flattenBlock(block))
    const isHeading = getHeadingDepth(block) > 0
    const directives = block.directives.filter(mark => mark.skip || mark.text || mark.break)
    const wasSkipping = isSkipping && !isHeading
    isSkipping = directives.length > 0 ? directives.at(-1)!.skip === true : wasSkipping
    if (directives.length > 0) skipper = block
    // A directive inside a block ends the skipped range after that block.
    const endsBefore = directives.length > 0 && block.nodes.every(({ type }) => type === 'thematicBreak')
    const isPrivate = directives.some(({ skip }) => skip) || (wasSkipping && !endsBefore)
    return !isPrivate || block.nodes[0]?.type === 'heading' ? block : flagBlock(block)
  })
}

function flagBlock(block: SourceBlock): SourceBlock {
  const speakerNotes = block.speakerNotes.map(
    node => ({ ...node, data: { ...node.data, answer: false } }) as RootContent,
  )
  return { ...block, nodes: block.nodes.map(flagPrivate), speakerNotes }
}

/** Moves private code chunks out of lists and quotes: outputs check the flag on top-level blocks. */
function hoistPrivateCode(block: RootContent): RootContent[] {
  const chunks: RootContent[] = []
  const extract = <T extends Nodes>(node: T): T => {
    if (!('children' in node)) return node
    const children: Nodes[] = node.children
    // The blocks of a footnote become top-level blocks.
    if (node.type === 'footnoteDefinition') return { ...node, children: children.map(extract) }
    chunks.push(...(children.filter(({ data }) => data?.private) as RootContent[]))
    return { ...node, children: children.filter(({ data }) => !data?.private).map(extract) }
  }
  const rest = extract(block)
  return chunks.length > 0 ? [rest, ...chunks] : [block]
}
