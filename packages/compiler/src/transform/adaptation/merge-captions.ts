import type { List, ListItem, Paragraph, RootContent } from 'mdast'
import type { SectionMerge } from './merge-section.ts'
import { isCaptionList } from '../../model/blocks.ts'
import { createText, getStartLine, setPosition, toPlainText } from '../../model/nodes.ts'

export function isPublicCaptions(block: RootContent): block is List {
  return isCaptionList(block) && !block.data?.private
}

const isCueList = ({ type }: RootContent) => type === 'list'

/** An item keeps the stock caption, or the stock cue, if it has none. */
function mergeItem(own: ListItem, stock: ListItem | undefined): ListItem {
  const inherited = setPosition(stock?.children ?? [], own.position) as ListItem['children']

  function select(isCue: boolean): ListItem['children'] {
    const test = (block: RootContent) => isCueList(block) === isCue
    return (own.children.some(test) ? own.children : inherited).filter(test)
  }
  return { ...own, children: [...select(false), ...select(true)] }
}

function reportCount(list: List, count: number, advice: string, { own }: SectionMerge): void {
  const message = `this slide has ${count} caption${count === 1 ? '' : 's'}, but the list has ${list.children.length}. ${advice}`
  own.article.report.warn(getStartLine(list, own.article), message, 'caption-count')
}

function mergeLists(list: List, stockList: List, merge: SectionMerge): List {
  const count = stockList.children.length
  if (list.children.length < count) reportCount(list, count, 'Add an item. An empty one keeps its caption', merge)

  const emptyItem: ListItem = { type: 'listItem', children: [], position: list.position }
  const children = Array.from({ length: Math.max(count, list.children.length) }, (_, step) =>
    mergeItem(list.children[step] ?? emptyItem, stockList.children[step]),
  )
  return { ...list, children }
}

/** The only caption of such a slide is the bold sentence that opens its text. */
function replaceLead(list: List, merge: SectionMerge): void {
  const { head, stock, own } = merge
  if (list.children.length > 1) reportCount(list, 1, 'Keep only the first item', merge)
  own.blocks = own.blocks.filter(block => block !== list)

  const caption = toPlainText(list.children[0]!.children.filter(block => !isCueList(block)))
  const [first, ...others] = stock.blocks
  const [lead, ...rest] = first?.type === 'paragraph' ? first.children : []
  if (caption === '' || (lead && toPlainText(lead) === caption)) return

  const paragraph: Paragraph = { type: 'paragraph', children: [{ type: 'strong', children: [createText(caption)] }] }
  head.blocks = setPosition([paragraph], head.heading?.position)
  if (lead?.type === 'strong') stock.blocks = [{ ...(first as Paragraph), children: rest }, ...others]
}

/** Replaces the stock captions. Those of a scene aren't in the article, and its slide takes the user's list later. */
export function mergeCaptions(merge: SectionMerge): void {
  const { id, stock, own, config } = merge
  const list = own.blocks.find(isPublicCaptions)
  const stockList = stock.blocks.find(isPublicCaptions)
  if (!list) return

  if (stockList) {
    stock.blocks = stock.blocks.filter(block => block !== stockList)
    own.blocks = own.blocks.map(block => (block === list ? mergeLists(list, stockList, merge) : block))
  } else if (config.lead === 'below') {
    replaceLead(list, merge)
  } else if (id === 'cover' || (config.component && config.steps)) {
    // An illustration without stock captions fills its slide.
    own.blocks = own.blocks.filter(block => block !== list)
    const message = `slide: captions has no effect, because ${id} has no room for any. Remove the list`
    own.article.report.warn(getStartLine(list, own.article), message, 'directive-not-applied')
  }
}
