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
  /** Whether the article has most of it. */
  isKept: boolean
}

const RE_WORD = /[\p{L}\p{N}]+/gu
const RE_BLOCK =
  /^(?:p|div|li|d[td]|tr|pre|h\d|blockquote|(?:fig)?caption|summary|section|article|main|aside|header|footer|form|img)$/
const RE_WORD_BREAK = /^(?:br|td|th|sup)$/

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

    const pairs = listPairs(words)
    const isKept = pairs.filter(pair => known.has(pair)).length >= pairs.length / 2
    return [{ ...passage, wordCount: words.length, isKept }]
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
