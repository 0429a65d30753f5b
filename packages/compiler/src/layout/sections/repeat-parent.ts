import type { List, Paragraph, PhrasingContent, RootContent } from 'mdast'
import type { FlowBlock } from '../../model/slide.ts'
import { isUnfinishedSentence, parseNamedItems, stripNameMarkup } from '../../model/blocks.ts'
import { createText, toPlainText } from '../../model/nodes.ts'
import { createParagraph } from '../../model/slide.ts'
import { body, columns } from '../../text/measure/geometry.ts'
import { measureBlocks } from '../../text/measure/heights.ts'
import { listSentences } from '../../text/prose/list-sentences.ts'
import { flattenInline, sliceInline } from '../../text/prose/split-sentences.ts'
import { repeatBlock } from '../fit/list-slices.ts'

/** In px. A taller formula would leave no room for the sublist. */
const MAX_FORMULA_HEIGHT = 120
const RE_FINAL_COLON = /\s?[:：]$/

/**
 * Repeats the only item of `parent` for a sublist that comes after `figure`. Words that lead to the figure would seem to
 * lead to the sublist, so they are left out, or the figure is repeated too.
 */
export function repeatParent(parent: List, figure: RootContent): FlowBlock[] {
  const [head, ...rest] = parent.children[0]!.children
  if (head?.type !== 'paragraph') return head ? [repeatBlock(head)] : []

  const isLeadIn = figure.type === 'math' ? isUnfinishedSentence(head) : RE_FINAL_COLON.test(toPlainText(head))
  if (!isLeadIn || rest.length > 0 || figure.type === 'list') return [repeatBlock(head)]

  return [createParagraph(findName(parent, head) ?? completeLeadIn(head, figure), head, true)]
}

/** Whether a list starts with a repeated formula, which would look like a mistake right below the original. */
export function repeatsFormula(block: RootContent): boolean {
  const head = block.type === 'list' ? block.children[0]?.children[0] : undefined
  const last = head?.type === 'paragraph' && head.data?.excerpt ? head.children.at(-1) : undefined
  return last?.type === 'inlineMath' && last.data.isDisplay === true
}

/** An item's name, or else the first of its several sentences. */
function findName(parent: List, head: Paragraph): PhrasingContent[] | undefined {
  const [named] = parseNamedItems(parent) ?? []
  if (named && toPlainText(named.description) !== '') return [{ type: 'strong', children: stripNameMarkup(named.name) }]

  const [first, second] = listSentences(head, 'en')
  return second && first?.nodes
}

/** An ellipsis stands for a figure that can't be repeated. */
function completeLeadIn({ children }: Paragraph, figure: RootContent): PhrasingContent[] {
  const isSmallFormula =
    figure.type === 'math' &&
    figure.data.width * body.size <= columns.half &&
    measureBlocks([figure], columns.full, body, 'normal') <= MAX_FORMULA_HEIGHT
  if (isSmallFormula) return [...children, { ...figure, type: 'inlineMath', position: undefined }]

  const end = flattenInline(children).trimEnd().replace(RE_FINAL_COLON, '').length
  return [...sliceInline(children, 0, end), createText(' …')]
}
