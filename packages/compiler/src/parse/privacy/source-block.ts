import type { Nodes, RootContent } from 'mdast'
import type { PositionedDirective } from '../../model/directive.ts'
import { removeHtmlComments } from '../../model/html-comments.ts'
import { withData } from '../../model/nodes.ts'
import { SENTINEL_RANGE } from '../../model/sentinel-characters.ts'

/**
 * A top-level block and what was extracted from it. Directives are tied to blocks rather than to offsets, because all
 * blocks of an included file have the same position.
 */
export interface SourceBlock {
  /** Empty if the block contained only directives or notes. */
  nodes: RootContent[]
  position?: RootContent['position']
  /** Identifies the chain of includes that it comes from. Empty in the article itself. */
  includePath?: string
  /** Its source has a `slide: credit` for skipped content, which its directives no longer have. */
  hasPrivateCredit?: boolean
  directives: PositionedDirective[]
  slideDirectives: PositionedDirective[]
  speakerNotes: RootContent[]
}

/** Returns 0 if the block is not a heading. */
export function getHeadingDepth({ nodes: [node] }: Pick<SourceBlock, 'nodes'>): number {
  if (node?.type === 'html') return Number(/^\s*<h([1-6])[\s>]/i.exec(node.value)?.[1] ?? 0)
  return node?.type === 'heading' ? node.depth : 0
}

/** Whether a block comes from a file that the file of another block includes. */
export function isIncludedBy({ includePath = '' }: SourceBlock, { includePath: parent = '' }: SourceBlock): boolean {
  return includePath !== parent && includePath.startsWith(parent)
}

const RE_CONTENT = new RegExp(`[^\\s${SENTINEL_RANGE}]`)

export function isBlank(node: Nodes): boolean {
  if (node.type === 'html') return removeHtmlComments(node.value).trim() === ''
  if (node.type === 'text') return !RE_CONTENT.test(node.value)
  return node.type === 'thematicBreak' || (node.type === 'paragraph' && node.children.every(isBlank))
}

export function flagPrivate(node: RootContent): RootContent {
  return withData(node, { skipped: true, private: true })
}
