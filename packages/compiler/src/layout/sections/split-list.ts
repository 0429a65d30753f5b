import type { List, ListItem, Nodes, RootContent } from 'mdast'
import type { FlowBlock } from '../../model/slide.ts'
import { getBlockKind, isNotesOnly, isProse } from '../../model/blocks.ts'
import { createText, mergeTextNodes, toPlainText, withData } from '../../model/nodes.ts'
import { findNodes, hasNode, rewriteTree } from '../../model/tree.ts'
import { getMinFormulaWidth } from '../../text/math/wrap-formula.ts'
import { body, columns } from '../../text/measure/geometry.ts'
import { measureListItem } from '../../text/measure/heights.ts'
import { replaceImagesWithAlt } from '../../transform/images/alt-text.ts'
import { splitAtDisplays } from '../../transform/restore-formulas.ts'
import { detachImages, hasDetachedImage } from './detach-images.ts'
import { repeatParent } from './repeat-parent.ts'
import { createImageBlock } from './split-images.ts'

/** In px. A taller item may not fit below a title and a caption. */
const MAX_ITEM_HEIGHT = 180
/** In em: a line of a list at its largest size. */
const MAX_FORMULA_WIDTH = 25

/** Ends a list at an item that contains a figure, and resumes it afterwards. */
export function splitList(list: List, normalizeFigure: (block: RootContent) => RootContent[]): RootContent[] {
  const out: RootContent[] = []
  let items: ListItem[] = []
  let start = list.start ?? 1

  function endList(leads: boolean): void {
    if (items.length === 0) return

    const position = getItemsPosition(items, list)
    const data = { ...list.data, leads, of: list, isResumed: out.length > 0 }
    out.push({ ...list, start: list.ordered ? start : undefined, children: items, position, data })
    start += items.length
    items = []
  }

  for (const { text, figures } of list.children.map(detachFormulas).map(splitItem)) {
    if (figures.length > 0) endList(false)
    items.push(text)
    if (figures.length === 0) continue

    const parent = { ...list, start: list.ordered ? start : undefined, children: [text] }
    endList(true)

    const blocks = markFinalText(figures.flatMap(normalizeFigure))
    for (const block of blocks) appendFigure(out, block, parent, blocks[0]!)
  }

  endList(false)
  return out
}

/** The text after an item's last figure belongs to that figure, whatever follows the item. */
function markFinalText(blocks: RootContent[]): RootContent[] {
  const lastFigure = blocks.findLastIndex(block => !isProse(block))
  return blocks.map((block, index) => (index > lastFigure ? withData(block, { closesFigure: true }) : block))
}

/** Treats a figure below a list as part of the last item, if that ends with a colon. */
export function splitOffLeadingItems(blocks: RootContent[]): RootContent[] {
  return blocks.flatMap((list, index) => {
    const next = blocks[index + 1]
    if (list.type !== 'list' || list.data?.leads || isNotesOnly(list)) return list

    const hasFigure = next && ['code', 'table', 'picture', 'formula'].includes(getBlockKind(next))
    if (!hasFigure || !/[:：]$/.test(toPlainText(list.children.slice(-1)))) return list

    const at = list.children.length - 1
    const leading = withData(sliceList(list, at), { leads: true })
    return at === 0 ? leading : [sliceList(list, 0, at), leading]
  })
}

function sliceList(list: List, from: number, to?: number): List {
  const children = list.children.slice(from, to)
  const start = list.ordered ? (list.start ?? 1) + from : undefined
  const data = { ...list.data, follows: from === 0 ? list.data?.follows : undefined }
  return { ...list, start, children, position: getItemsPosition(children, list), data }
}

/** Appends a block of the only item of `parent`. A sublist stays below that item, which is repeated after a figure. */
function appendFigure(out: RootContent[], block: RootContent, parent: List, firstFigure: RootContent): void {
  const [item] = parent.children
  if (block.type !== 'list' || !item) return void out.push(block)
  const last = out.at(-1)
  const open = last?.type === 'list' && last.children.length === 1 ? last.children[0] : undefined
  const head = open?.children ?? repeatParent(parent, firstFigure)
  const start = (open ?? block).position?.start
  const position = start && block.position && { start, end: block.position.end }
  const children = [{ ...item, children: [...head, block], position }]
  const data = { ...(open ? last?.data : parent.data), leads: block.data?.leads }
  out.splice(open ? -1 : out.length, 1, { ...parent, children, position, data })
}

function getItemsPosition(items: ListItem[], list: List): List['position'] {
  const start = items[0]!.position?.start ?? list.position?.start
  const end = items.at(-1)!.position?.end ?? list.position?.end
  return start && end ? { start, end } : undefined
}

function isDisplayFormula(node: Nodes): boolean {
  return node.type === 'inlineMath' && node.data.isDisplay === true
}

function isWideFormula(node: Nodes): boolean {
  return node.type === 'inlineMath' && isDisplayFormula(node) && getMinFormulaWidth(node.data) > MAX_FORMULA_WIDTH
}

/** Makes an item's display formulas figures, if shortening its text would drop them or one has to shrink. */
function detachFormulas(item: ListItem): ListItem {
  const isTall =
    hasNode(item, isDisplayFormula) && measureListItem(item, columns.full, body, 'normal') > MAX_ITEM_HEIGHT
  if (!isTall && !hasNode(item, isWideFormula)) return item

  // The offsets of key sentences refer to the whole paragraph.
  return rewriteTree(item, {
    enter: node => (node.type === 'paragraph' && !node.data?.keys ? splitAtDisplays(node) : undefined),
  })
}

/** Splits an item into its leading text and its figures: everything from the first non-text block on. */
function splitItem(item: ListItem): { text: ListItem; figures: RootContent[] } {
  const blocks = item.children.flatMap<FlowBlock>(block => (block.type === 'paragraph' ? detachImages(block) : block))
  const firstFigure = blocks.findIndex(
    (block, index) => (index > 0 || block.type !== 'paragraph') && !isTextOnly(block),
  )
  const content = firstFigure < 0 ? blocks : blocks.slice(0, firstFigure)
  const images = findNodes(content, 'image').map(image => createImageBlock(image, item))

  const shown: FlowBlock[] = content.length > 0 ? content : [{ type: 'paragraph', children: [] }]
  const children = shown.map(block => replaceImagesWithAlt(block))
  const text = rewriteTree({ ...item, children }, { exit: replaceCheckbox })

  return { text, figures: [...images, ...blocks.slice(content.length)] }
}

/** A checkbox isn't interactive on a slide, so it becomes a character. */
function replaceCheckbox(node: Nodes): ListItem | undefined {
  if (node.type !== 'listItem' || typeof node.checked !== 'boolean') return undefined
  const [head, ...rest] = node.children
  if (head?.type !== 'paragraph') return undefined

  const children = mergeTextNodes([createText(node.checked ? '☑ ' : '☐ '), ...head.children])
  return { ...node, checked: null, children: [{ ...head, children }, ...rest] }
}

/** Paragraphs whose images are all inside sentences, and lists of them. */
function isTextOnly(node: Nodes): boolean {
  if (node.type === 'list') return node.children.every(item => item.children.every(isTextOnly))
  return node.type === 'paragraph' ? !hasDetachedImage(node) : node.type === 'heading'
}
