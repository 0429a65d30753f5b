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
  /** In the included file that it comes from, `slide: public` is above it. */
  isAccepted?: boolean
  /** Its source has a `slide: credit` for skipped content, which its directives no longer have. */
  hasPrivateCredit?: boolean
  directives: PositionedDirective[]
  slideDirectives: PositionedDirective[]
  speakerNotes: RootContent[]
}

const RE_HEADING_TAG = /^\s*<h([1-6])[\s>]/i
const RE_CONTENT = new RegExp(`[^\\s${SENTINEL_RANGE}]`)

/** Returns 0 if the block is not a heading. */
export function getHeadingDepth({ nodes: [node] }: Pick<SourceBlock, 'nodes'>): number {
  if (node?.type === 'html') return Number(RE_HEADING_TAG.exec(node.value)?.[1] ?? 0)
  return node?.type === 'heading' ? node.depth : 0
}

/** Whether a block comes from a file that the file of another block includes. */
export function isIncludedBy({ includePath = '' }: SourceBlock, { includePath: parent = '' }: SourceBlock): boolean {
  return includePath !== parent && includePath.startsWith(parent)
}

/** Whether a block comes from an included file that has `slide: public` above it. */
export function isAcceptedInInclude({ data }: Nodes): boolean {
  return data?.includes?.some(({ isAccepted }) => isAccepted) ?? false
}

/** Whether no blank line is between two blocks. */
export function touchesNextBlock(block: SourceBlock, next: SourceBlock | undefined): boolean {
  return next?.position?.start.line === (block.position?.end.line ?? 0) + 1
}

/** Whether a block has content and is not a heading. */
export function hasBodyText(block: SourceBlock): boolean {
  return getHeadingDepth(block) === 0 && !isBlankBlock(block)
}

export function isBlankBlock({ nodes }: SourceBlock): boolean {
  return nodes.every(isBlank)
}

export function isBlank(node: Nodes): boolean {
  if (node.type === 'html') return removeHtmlComments(node.value).trim() === ''
  if (node.type === 'text') return !RE_CONTENT.test(node.value)
  return node.type === 'thematicBreak' || (node.type === 'paragraph' && node.children.every(isBlank))
}

export function hasPrivateNode({ nodes }: SourceBlock): boolean {
  return nodes.some(({ data }) => data?.private)
}

export function flagPrivate(node: RootContent): RootContent {
  return withData(node, { skipped: true, private: true })
}
