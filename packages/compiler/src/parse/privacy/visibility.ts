/** Applies `slide: hide` and `slide: skip` to parsed blocks, before anything derives quizzes or slides from them. */
import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { SourceBlock } from './source-block.ts'
import { SKIP, visit } from 'unist-util-visit'
import { getHeadingId, parseHeading } from '../../model/headings.ts'
import { getStartLine } from '../../model/nodes.ts'
import { findNodes, hasNode, isParent, rewriteTree } from '../../model/tree.ts'
import { findFootnoteReferences } from '../resolve-references.ts'
import { findHiddenBlocks, listHideScopes } from './hidden-sections.ts'
import { filterPublicMisses } from './near-misses.ts'
import { findDefinitions, removeOrphanedFootnotes } from './remove-orphaned-footnotes.ts'
import { reportHidingIncludes } from './report-hiding-includes.ts'
import { reportMisplacedDirectives } from './report-misplaced-directives.ts'
import { flagSkippedBlocks, listSkipScopes } from './skipped-blocks.ts'
import { HIDDEN_DEFINITION } from './unlink-hidden-definitions.ts'

/** Removes hidden sections, and flags the blocks that are only for the presenter as `private`. */
export function applyVisibility(
  blocks: SourceBlock[],
  article: Article,
): Omit<SourceBlock, 'position'> & Pick<Article, 'nearMisses' | 'hiddenIds' | 'hiddenExplicitIds'> {
  const hidden = findHiddenBlocks(blocks, article.report)
  const shown = blocks.filter(block => !hidden.has(block))
  reportMisplacedDirectives(shown, article.report)

  const hasIncludes = blocks.some(({ includePath }) => includePath)
  if (hasIncludes) reportHidingIncludes([...listHideScopes(blocks), ...listSkipScopes(shown)], article)

  // Each step keeps the blocks' indexes.
  const emptied = emptyHiddenBlocks(blocks, hidden)
  const visible = flagSkippedBlocks(emptied)
  const isPublic = (index: number) => !hidden.has(blocks[index]!) && !visible[index]?.nodes[0]?.data?.private

  const removed = [...hidden].flatMap(({ nodes }) => nodes)
  const hiddenHeadings = findNodes(removed, 'heading')
  const nodes = visible.flatMap(({ nodes }) => nodes).flatMap(hoistPrivateCode)
  const used = removeOrphanedFootnotes(nodes, removed.flatMap(findFootnoteReferences))

  return {
    nodes: unlinkRemovedDefinitions(used, removed, article),
    directives: visible.flatMap(({ directives }) => directives),
    slideDirectives: visible.flatMap(({ slideDirectives }) => slideDirectives),
    speakerNotes: visible.flatMap(({ speakerNotes }) => speakerNotes),
    nearMisses: filterPublicMisses(article, blocks, isPublic),
    hiddenIds: new Set([...article.hiddenIds, ...hiddenHeadings.map(getHeadingId)]),
    hiddenExplicitIds: hiddenHeadings.flatMap(heading => parseHeading(heading).id ?? []),
  }
}

function emptyHiddenBlocks(blocks: SourceBlock[], hidden: Set<SourceBlock>): SourceBlock[] {
  return blocks.map(block =>
    hidden.has(block) ? { nodes: [], directives: [], slideDirectives: [], speakerNotes: [] } : block,
  )
}

/** Reports the references that only `removed` defines, and removes those to footnotes. A link keeps its text. */
function unlinkRemovedDefinitions(nodes: RootContent[], removed: RootContent[], article: Article): RootContent[] {
  const hidden = new Set(findDefinitions(removed).map(getLabel))
  if (hidden.size === 0) return nodes
  for (const definition of findDefinitions(nodes)) hidden.delete(getLabel(definition))

  return rewriteTree(nodes, {
    enter(node) {
      if (!('identifier' in node) || !hidden.has(getLabel(node))) return undefined

      article.report.warn(getStartLine(node, article), HIDDEN_DEFINITION, 'private-reference')
      return node.type === 'footnoteReference' ? [] : undefined
    },
  })
}

/** A footnote and a link can have the same identifier. */
function getLabel({ type, identifier }: { type: string; identifier: string }): string {
  return type.startsWith('footnote') ? `^${identifier}` : identifier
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
