import type { Image, Link, List, ListItem, Nodes, Paragraph, PhrasingContent, RootContent } from 'mdast'
import { plainText, text } from './tree.ts'

/** What a block is for the choice of a layout. */
export type Kind = 'prose' | 'aside' | 'list' | 'table' | 'code' | 'quote' | 'picture' | 'formula'

/** A paragraph that holds one image and nothing else. */
export interface Picture extends Paragraph { children: [Image] }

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

declare module 'mdast' {
  interface Data {
    /** It stands on no slide, only in the notes. */
    skipped?: boolean
    /** It stands under a picture, and speaks of it. */
    caption?: boolean
    /** A list of one item, which what stands after it belongs to. */
    leads?: boolean
    /** The list of which it is a part. */
    of?: RootContent
    /** It is for the presenter: no reader of the site sees it. */
    private?: boolean
  }
}

/** Whether a block is for the notes whatever it holds: a footnote's text, or what the author keeps off the slides. */
export function isAside({ data }: RootContent): boolean {
  return data?.footnote !== undefined || data?.skipped === true
}

/** The kind of a block of a section. */
export function kindOf(block: RootContent): Kind {
  if (isAside(block))
    return 'aside'
  switch (block.type) {
    case 'list': return 'list'
    case 'table': return 'table'
    case 'code': return 'code'
    case 'blockquote': return 'quote'
    case 'math': return 'formula'
    case 'paragraph': return isPicture(block) ? 'picture' : 'prose'
    default: return 'prose'
  }
}

/** Whether a block is one image alone. */
export function isPicture(block: RootContent): block is Picture {
  return block.type === 'paragraph' && block.children.length === 1 && block.children[0]!.type === 'image'
}

/** The items of a list when each is of the shape "name - description". */
export function namedItems(list: List): NamedItem[] | undefined {
  const items = list.children.map(namedItem)
  return items.every(item => item !== undefined) ? items : undefined
}

function namedItem(item: ListItem): NamedItem | undefined {
  const [head, ...rest] = item.children
  if (head?.type !== 'paragraph' || typeof item.checked === 'boolean')
    return undefined
  const [first, second] = head.children
  if (!first)
    return undefined
  if ((first.type === 'strong' || first.type === 'inlineCode') && second?.type === 'text') {
    const inside = /^\S.*:$/.test(plainText(first))
    const match = inside ? /^\s+/.exec(second.value) : RE_NAME_END.exec(second.value)
    if (!match)
      return undefined
    return {
      name: [first],
      description: trimStart(second.value.slice(match[0].length), head.children.slice(2)),
      rest,
      item,
    }
  }
  const match = first.type === 'text' ? RE_PLAIN_NAME.exec(first.value) : null
  if (!match || first.type !== 'text' || match[1]!.split(/\s+/).length > MAX_NAME_WORDS)
    return undefined
  return {
    name: [text(match[1]!)],
    description: trimStart(first.value.slice(match[0].length), head.children.slice(1)),
    rest,
    item,
  }
}

function trimStart(value: string, others: PhrasingContent[]): PhrasingContent[] {
  return value === '' ? others : [text(value), ...others]
}

/** Whether every item of a list is a link and little else. */
export function isLinkList(list: List): boolean {
  return list.children.length >= 3 && list.children.every((item) => {
    const [only, ...rest] = item.children
    const links = only?.type === 'paragraph' ? only.children.filter(child => child.type === 'link') : []
    return rest.length === 0 && links.length === 1 && plainText(links[0]!).length >= plainText(only!).length * 0.6
  })
}

const RE_READING = /^(?:read|to read|further reading|à lire|lire)\s*:/i

/**
 * Whether a paragraph says what to read: "Read:", then links to the web and nothing else but what stands between them.
 */
export function isReading(block: RootContent): block is Paragraph {
  if (block.type !== 'paragraph' || !RE_READING.test(plainText(block)))
    return false
  const links = linksIn(block)
  const words = block.children.filter(child => child.type !== 'link')
  return links.length > 0
    && links.every(({ url }) => /^https?:\/\//i.test(url))
    && words.every(
      child => child.type === 'text' && /^[\s,;.·|–—-]*(?:(?:and|et)\s)?$/i.test(child.value.replace(RE_READING, '')),
    )
}

/** The links of a block. */
export function linksIn(node: Nodes): Link[] {
  if (node.type === 'link')
    return [node]
  return 'children' in node ? (node.children as Nodes[]).flatMap(linksIn) : []
}

/** Whether a paragraph only leads to the pages around this one: "Previous | Next". */
export function isNavigation(block: RootContent): boolean {
  const children = block.type === 'paragraph' ? block.children : []
  const links = children.filter(child => child.type === 'link')
  return links.length > 1
    && links.every(({ url }) => !/^[a-z]+:/i.test(url))
    && children.every(
      child => child.type === 'link' || (child.type === 'text' && /^[\s|·•/←→«»<>-]*$/.test(child.value)),
    )
}

/** Characters of words that name what stands below them. */
const LONGEST_LABEL = 80

/** Whether a paragraph is a name set in bold, as people write a heading below the headings: "**On the server**". */
export function isLabel(block: RootContent): block is Paragraph {
  const [only, ...rest] = block.type === 'paragraph'
    ? block.children.filter(child => child.type !== 'text' || !/^[\s:：]*$/.test(child.value))
    : []
  const words = only?.type === 'strong' && rest.length === 0 ? plainText(only) : ''
  return words !== '' && words.length <= LONGEST_LABEL && !/[.!…。！]$/.test(words)
}

const RE_FIGURE = /^(?:figure|fig\.|abbildung|abb\.|bild|figura|afbeelding|рис(?:унок|\.)|[図图圖]|그림)\s*\d/iu
const RE_CREDIT
  = /^(?:header |cover |title )?(?:photo|photograph|image|picture|illustration|cover|credits?|source|foto|bild|crédit|quelle|fuente|imagen)s?\b.{0,24}(?:\bby\b|\bcourtesy\b|\bcredits?\b|\bfrom\b|\bvia\b|\bvon\b|\bde\b|\bpor\b|:)/i

/** Whether a paragraph that stands under a picture speaks of it: it is numbered, set apart, or the page has it so. */
export function isCaption(block: RootContent): block is Paragraph {
  const [only, ...rest] = block.type === 'paragraph' ? block.children : []
  return block.type === 'paragraph'
    && (block.data?.caption === true
      || (only?.type === 'emphasis' && rest.length === 0)
      || RE_FIGURE.test(plainText(block)))
}

/** Whether a paragraph, set apart, only says who made a picture. */
export function isCredit(block: RootContent): boolean {
  return isCaption(block) && RE_CREDIT.test(plainText(block))
}

/** Whether the sentence of a paragraph goes on in what follows it: a formula, say. */
export function isOpen(block: RootContent): boolean {
  return block.type === 'paragraph' && !/[.!?…。！？][)"”»]?$/.test(plainText(block))
}

/** Whether a paragraph leads into what follows it. */
export function isLeadIn(block: RootContent): boolean {
  const words = plainText(block)
  return block.type === 'paragraph' && /[:：]$/.test(words) && words.length < 120
}
