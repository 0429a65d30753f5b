import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { SourceBlock } from './source-block.ts'
import { getHeadingDepth, isBlank, isIncludedBy } from './source-block.ts'

/**
 * Makes `slide: this, hide` reach a file that is included right below it, or below its first block. That file's headings
 * would start other slides, and name the sections after it.
 */
export function extendHideToIncludes(input: SourceBlock[], { report, bodyLine }: Article): SourceBlock[] {
  const blocks = [...input]
  const findContent = (after: number) => blocks.findIndex(({ nodes }, at) => at > after && !nodes.every(isBlank))

  blocks.forEach((block, index) => {
    const directive = block.slideDirectives.find(({ hide }) => hide)
    if (!directive) return

    const next = findContent(index)
    if (next < 0) return
    const isDirect = isIncludedBy(blocks[next]!, block)
    const start = isDirect ? next : getHeadingDepth(blocks[next]!) ? -1 : findContent(next)
    if (start < 0 || !isIncludedBy(blocks[start]!, block)) return
    if (blocks.slice(next + 1, start).some(({ directives }) => directives.some(other => other.break))) return

    const line = blocks[start]!.position?.start.line ?? 0
    const isInFile = (other: SourceBlock) => isIncludedBy(other, block) && other.position?.start.line === line
    if (!blocks.some(other => isInFile(other) && getHeadingDepth(other))) return

    blocks.forEach((other, at) => isInFile(other) && (blocks[at] = flattenBlock(other)))
    const slideDirectives = [{ ...directive, nthSlide: 1, isExact: true as const, line: line + bodyLine - 1 }]
    blocks[start] = { ...blocks[start]!, slideDirectives }

    // With no text of the section above it, the directive would now reach the previous section's slide.
    const previous = blocks.findLast(({ nodes }, at) => at <= index && !nodes.every(isBlank))
    if (isDirect && (!previous || getHeadingDepth(previous)))
      blocks[index] = { ...block, slideDirectives: block.slideDirectives.filter(other => other !== directive) }
    if (!isDirect)
      report.notify(
        directive.line,
        'slide: this, hide also hides the file that is included below it. To publish it, put slide: break above the include',
        'ambiguous-hide',
      )
  })
  return blocks
}

/** Keeps a block from starting a section or a slide, and drops its directives. */
export function flattenBlock(block: SourceBlock): SourceBlock {
  return { ...block, nodes: block.nodes.map(demoteHeading), directives: [], slideDirectives: [] }
}

function demoteHeading(node: RootContent): RootContent {
  if (node.type === 'html') return { ...node, value: node.value.replaceAll(/(<\/?)h[1-6](?=[\s>])/gi, '$1p') }
  if (node.type !== 'heading') return node
  const { children, position, data } = node
  return { type: 'paragraph', children: [{ type: 'strong', children }], position, data }
}
