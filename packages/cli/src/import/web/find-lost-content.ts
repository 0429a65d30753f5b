/** Compares a page with the article that was extracted from it. Cleaning rebuilds the elements, so it compares words. */
import { RE_MARK, UNKNOWN_MARK } from '#formats/web-page'

/** An image, or the text between two block boundaries. */
interface Passage {
  element: Element
  nodes: ChildNode[]
  text: string
}

export interface ComparedPassage extends Passage {
  wordCount: number
  /** How much of it the article has. */
  kept: 'all' | 'part' | 'none'
}

const RE_WORD = /[\p{L}\p{N}]+/gu
const RE_BLOCK =
  /^(?:p|div|li|d[td]|tr|pre|h\d|blockquote|(?:fig)?caption|summary|section|article|main|aside|header|footer|form|img)$/
const RE_WORD_BREAK = /^(?:br|td|th|sup)$/
/** A footnote's new number changes two pairs of words, and a lost phrase more. */
const LOST_PHRASE = '----'

function listPassages(root: Element): Passage[] {
  const passages: Passage[] = []
  const startPassage = (element: Element) => passages.push({ element, nodes: [], text: '' })

  function append(node: ChildNode, text: string): void {
    passages.at(-1)!.nodes.push(node)
    passages.at(-1)!.text += text
  }

  function visit(node: ChildNode, block: Element): void {
    if (node.nodeType !== node.ELEMENT_NODE) return append(node, node.textContent ?? '')

    const element = node as Element
    const isBlock = RE_BLOCK.test(element.localName)
    if (isBlock) startPassage(element)
    if (element.localName === 'img') append(element, `image${element.getAttribute('src')?.replace(/\D/g, '')}`)
    if (RE_WORD_BREAK.test(element.localName)) passages.at(-1)!.text += ' '

    for (const child of element.childNodes) visit(child, isBlock ? element : block)
    if (isBlock) startPassage(block)
  }

  startPassage(root)
  visit(root, root)
  return passages
}

function listWords({ text }: Passage): string[] {
  return text.replaceAll(UNKNOWN_MARK, '').match(RE_WORD) ?? []
}

function listPairs(words: string[]): string[] {
  return words.length === 1 ? words : words.slice(1).map((word, index) => `${words[index]} ${word}`)
}

export function comparePassages(page: Element, article: Element): ComparedPassage[] {
  const known = new Set(listPassages(article).map(listWords).flatMap(listPairs))

  return listPassages(page).flatMap(passage => {
    const words = listWords(passage)
    if (words.length === 0) return []

    const signs = listPairs(words)
      .map(pair => (known.has(pair) ? '+' : '-'))
      .join('')
    const isLost = signs.replaceAll('-', '').length < signs.length / 2
    const kept = isLost ? 'none' : signs.includes(LOST_PHRASE) ? 'part' : 'all'
    return [{ ...passage, wordCount: words.length, kept }]
  })
}

/** Says where content was left out by the heading above it. A stylesheet that wasn't read may hide the content itself. */
export function describeLosses(passages: ComparedPassage[], lost: Set<ComparedPassage>): Set<string> {
  const descriptions = new Set<string>()
  let place = 'at the start'

  for (const passage of passages) {
    const { element, text } = passage
    if (lost.has(passage)) {
      const kind = element.localName === 'img' ? 'images' : 'text'
      descriptions.add(`${kind} that seemed to be no part of the article, ${place}`)
    } else if (/^h\d$/.test(element.localName) && text.search(RE_MARK) < 0) {
      place = `under "${text.replace(/\s+/g, ' ').trim().slice(0, 60)}"`
    }
  }
  return descriptions
}
