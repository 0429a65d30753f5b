import type { Image, Link, List, ListItem, Nodes, Paragraph, PhrasingContent, RootContent, Text } from 'mdast'
import { createText, toPlainText } from './nodes.ts'
import { findNodes } from './tree.ts'

/** The block categories that layout selection distinguishes. */
export type BlockKind = 'prose' | 'aside' | 'list' | 'table' | 'code' | 'quote' | 'picture' | 'formula'

/** A paragraph that holds one image and nothing else. */
export interface ImageBlock extends Paragraph {
  children: [Image]
}

/** A list item of the shape "name - description". */
export interface NamedItem {
  name: PhrasingContent[]
  description: PhrasingContent[]
  rest: RootContent[]
  item: ListItem
}

const RE_NAME_END = /^\s*(?:[–—-]\s|:\s|\s[–—])\s*/
const RE_PLAIN_NAME = /^(\S(?:.{0,38}\S)?)\s*(?:\s[–—-]\s+|(?<=\S)\s?:\s+)/
const MAX_NAME_WORDS = 4

/** Whether a block goes to the notes regardless of its content: a footnote, or content that the author skipped. */
export function isNotesOnly({ data }: RootContent): boolean {
  return data?.footnote !== undefined || data?.skipped === true
}

export function getBlockKind(block: RootContent): BlockKind {
  if (isNotesOnly(block)) return 'aside'
  switch (block.type) {
    case 'list':
      return 'list'
    case 'table':
      return 'table'
    case 'code':
      return 'code'
    case 'blockquote':
      return 'quote'
    case 'math':
      return 'formula'
    case 'paragraph':
      return isText(block) ? 'prose' : 'picture'
    default:
      return 'prose'
  }
}

export function isImageBlock(block: RootContent): block is ImageBlock {
  return block.type === 'paragraph' && block.children.length === 1 && block.children[0]!.type === 'image'
}

/** Parses a list as "name - description" items. Returns undefined unless every item has that form. */
export function parseNamedItems(list: List): NamedItem[] | undefined {
  const items = list.children.map(parseNamedItem)
  return items.every(item => item !== undefined) ? items : undefined
}

function parseNamedItem(item: ListItem): NamedItem | undefined {
  const [head, ...rest] = item.children
  if (head?.type !== 'paragraph' || typeof item.checked === 'boolean') return undefined
  const [first, second] = head.children
  if (!first) return undefined
  if ((first.type === 'strong' || first.type === 'inlineCode') && second?.type === 'text') {
    const inside = /^\S.*:$/.test(toPlainText(first))
    const match = inside ? /^\s+/.exec(second.value) : RE_NAME_END.exec(second.value)
    if (!match) return undefined
    return {
      name: [first],
      description: trimStart(second, match[0].length, head.children.slice(2)),
      rest,
      item,
    }
  }
  const match = first.type === 'text' ? RE_PLAIN_NAME.exec(first.value) : null
  if (!match || first.type !== 'text' || match[1]!.split(/\s+/).length > MAX_NAME_WORDS) return undefined
  return {
    name: [createText(match[1]!)],
    description: trimStart(first, match[0].length, head.children.slice(1)),
    rest,
    item,
  }
}

function trimStart(text: Text, length: number, others: PhrasingContent[]): PhrasingContent[] {
  const value = text.value.slice(length)
  return value === '' ? others : [createText(value), ...others]
}

/** Whether every item of a list is a link and little else. */
export function isLinkList(list: List): boolean {
  return (
    list.children.length >= 3 &&
    list.children.every(item => {
      const [only, ...rest] = item.children
      const links = only?.type === 'paragraph' ? only.children.filter(child => child.type === 'link') : []
      return rest.length === 0 && links.length === 1 && toPlainText(links[0]!).length >= toPlainText(only!).length * 0.6
    })
  )
}

const RE_FURTHER_READING = /^(?:read|to read|further reading|à lire|lire)\s*:/i

/** Whether a paragraph is "Read:" followed only by web links and separators. */
export function isFurtherReading(block: RootContent): block is Paragraph {
  if (block.type !== 'paragraph' || !RE_FURTHER_READING.test(toPlainText(block))) return false
  const links = findLinks(block)
  const content = block.children.filter(child => child.type !== 'link')
  return (
    links.length > 0 &&
    links.every(({ url }) => /^https?:\/\//i.test(url)) &&
    content.every(
      child =>
        child.type === 'text' && /^[\s,;.·|–—-]*(?:(?:and|et)\s)?$/i.test(child.value.replace(RE_FURTHER_READING, '')),
    )
  )
}

/** HTML can put a link inside another, which doesn't count. */
export function findLinks(node: Nodes): Link[] {
  return findNodes(node, 'link', ({ type }) => type === 'link')
}

/** Whether a paragraph is only page navigation, such as "Previous | Next". */
export function isNavigation(block: RootContent): boolean {
  const children = block.type === 'paragraph' ? block.children : []
  const links = children.filter(child => child.type === 'link')
  return (
    links.length > 1 &&
    links.every(({ url }) => !/^[a-z]+:/i.test(url)) &&
    children.every(child => child.type === 'link' || (child.type === 'text' && /^[\s|·•/←→«»<>-]*$/.test(child.value)))
  )
}

/** In characters. */
const MAX_LABEL_LENGTH = 80

/** Whether a paragraph is a bold label used as a minor heading: "**On the server**". */
export function isLabel(block: RootContent): block is Paragraph {
  const [only, ...rest] =
    block.type === 'paragraph'
      ? block.children.filter(child => child.type !== 'text' || !/^[\s:：]*$/.test(child.value))
      : []
  const content = only?.type === 'strong' && rest.length === 0 ? toPlainText(only) : ''
  return content !== '' && content.length <= MAX_LABEL_LENGTH && !/[.!…。！]$/.test(content)
}

const RE_FIGURE = /^(?:figure|fig\.|abbildung|abb\.|bild|figura|afbeelding|рис(?:унок|\.)|[図图圖]|그림)\s*\d/iu
const RE_CREDIT =
  /^(?:header |cover |title )?(?:photo|photograph|image|picture|illustration|cover|credits?|source|foto|bild|crédit|quelle|fuente|imagen)s?\b.{0,24}(?:\bby\b|\bcourtesy\b|\bcredits?\b|\bfrom\b|\bvia\b|\bvon\b|\bde\b|\bpor\b|:)/i

/** Narrower than `isCredit`, because nothing else marks the line as a caption. */
export const RE_PLAIN_CREDIT =
  /^(?:(?:image |photo )?(?:source|cr[eé]dit|quelle|fuente|photo|foto)s?\s?:|(?:photo|image|illustration) (?:by|courtesy)\b).{2,160}$/i

/** Whether a paragraph below an image is its caption: numbered, emphasized, or marked as one in HTML. */
export function isCaption(block: RootContent): block is Paragraph {
  return (
    block.type === 'paragraph' &&
    (block.data?.caption === true || isItalic(block) || RE_FIGURE.test(toPlainText(block)))
  )
}

/** Whether a whole paragraph is in italics. Highlights and underlines are `emphasis` nodes too, with an `hName`. */
export function isItalic({ children: [only, ...rest] }: Paragraph): boolean {
  return only?.type === 'emphasis' && !only.data?.hName && rest.length === 0
}

/** Whether a caption only credits the image's author. */
export function isCredit(block: RootContent): boolean {
  return isCaption(block) && RE_CREDIT.test(toPlainText(block))
}

/** Whether a paragraph's sentence continues in the next block, such as a formula. */
export function isUnfinishedSentence(block: RootContent): boolean {
  return block.type === 'paragraph' && !/[.!?…。！？][)"”»]?$/.test(toPlainText(block))
}

/** Whether a paragraph is short and ends with a colon. */
export function isLeadIn(block: RootContent): boolean {
  const content = toPlainText(block)
  return block.type === 'paragraph' && /[:：]$/.test(content) && content.length < 120
}

/** Removes a name's bold formatting and trailing colon. */
export function stripNameMarkup(name: PhrasingContent[]): PhrasingContent[] {
  const [only] = name
  const content = only?.type === 'strong' ? only.children : name
  const last = content.at(-1)
  return last?.type === 'text'
    ? [...content.slice(0, -1), { ...last, value: last.value.replace(/\s*:\s*$/, '') }]
    : content
}

/** A list that is a speaker note stays one. */
export function isCaptionList(block: RootContent): block is List {
  return block.type === 'list' && block.data?.isCaptions === true && !block.data.skipped
}

/** Whether a list goes on from an earlier one, as the steps of a tutorial do after a figure. */
export function resumesList(block: RootContent | undefined): boolean {
  if (block?.type !== 'list') return false
  return block.ordered ? (block.start ?? 1) > 1 : block.data?.isResumed === true
}

/** Whether a block is running text, as opposed to an image or its placeholder. */
export function isText(block: RootContent): block is Paragraph {
  return block.type === 'paragraph' && !isImageBlock(block) && !block.data?.missing
}

/** Whether a block is a paragraph of text that a slide may show. */
export function isProse(block: RootContent | undefined): block is Paragraph {
  return block?.type === 'paragraph' && getBlockKind(block) === 'prose'
}
