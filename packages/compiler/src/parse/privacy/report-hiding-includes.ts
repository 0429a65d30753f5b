import type { Article } from '../../model/article.ts'
import type { SourceBlock } from './source-block.ts'
import { locateLine } from '../../model/article.ts'
import { getEndLine, getStartLine } from '../../model/nodes.ts'
import { isBlank } from './source-block.ts'

/** The blocks that a directive makes private. */
export interface DirectiveScope {
  name: 'hide' | 'skip'
  /** The block that has the directive. */
  owner: SourceBlock
  blocks: SourceBlock[]
}

const FIXES = {
  hide: 'In that file, use slide: hide start and slide: hide end instead',
  skip: 'In that file, use <!-- note: … --> instead',
}

/** Warns about each directive that reaches out of its included file. That text stays private. */
export function reportHidingIncludes(scopes: DirectiveScope[], article: Article): void {
  const intended = new Set(scopes.flatMap(listOwnBlocks))

  for (const { name, owner, blocks } of scopes) {
    const lost = blocks.filter(block => !intended.has(block) && hasPublicContent(block))
    if (lost.length === 0) continue

    const message = `slide: ${name} in an included file also hides ${describeLines(lost, article)}. ${FIXES[name]}`
    article.report.warn((owner.position?.start.line ?? 1) + article.bodyLine - 1, message, 'ambiguous-hide')
  }
}

/** Lists the blocks of the directive's own file, and of the files that it includes. */
function listOwnBlocks({ owner, blocks }: DirectiveScope): SourceBlock[] {
  return blocks.filter(({ includePath = '' }) => includePath.startsWith(owner.includePath ?? ''))
}

function hasPublicContent({ nodes }: SourceBlock): boolean {
  // A reference to a hidden definition has its own warning.
  const content = nodes.filter(({ type }) => type !== 'definition' && type !== 'footnoteDefinition')
  return content.some(node => !isBlank(node) && !node.data?.private)
}

/** Returns `lines 9-11 and line 3 of part.md`. */
function describeLines(blocks: SourceBlock[], article: Article): string {
  const ranges = new Map<string | undefined, { first: number; last: number }>()

  for (const node of blocks.flatMap(({ nodes }) => nodes)) {
    const origin = node.data?.includes?.findLast(({ isCode }) => !isCode)
    const first = origin?.range?.first ?? locateLine(article, getStartLine(node, article)).line
    const last = origin?.range?.last ?? locateLine(article, getEndLine(node, article)).line
    ranges.set(origin?.address, { first: ranges.get(origin?.address)?.first ?? first, last })
  }

  return Array.from(ranges, ([file, { first, last }]) => {
    const lines = first === last ? `line ${first}` : `lines ${first}-${last}`
    return file ? `${lines} of ${file}` : lines
  }).join(' and ')
}
