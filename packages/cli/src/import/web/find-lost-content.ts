/** Compares a page with the article that was extracted from it. Cleaning rebuilds the elements, so it compares words. */
import { RE_MARK, UNKNOWN_MARK } from '#formats/web-page'

/** An image, or the text between two block boundaries. */
export interface Passage {
  element: Element
  text: string
  words: string[]
}

const RE_WORD = /[\p{L}\p{N}]+/gu
const BLOCKS = new Set(
  'p div li dt dd tr pre h1 h2 h3 h4 h5 h6 blockquote figcaption caption summary section article main aside header footer nav form button'.split(
    ' ',
  ),
)

export function listPassages(root: Element): Passage[] {
  const passages = [{ element: root, text: '' }]

  function visit(parent: Element, block: Element): void {
    for (const node of parent.childNodes) {
      if (node.nodeType === node.TEXT_NODE) passages.at(-1)!.text += node.textContent
      if (node.nodeType !== node.ELEMENT_NODE) continue

      const element = node as Element
      const source = element.localName === 'img' && `image${element.getAttribute('src')?.replace(/\D/g, '')}`
      const isBlock = Boolean(source) || BLOCKS.has(element.localName)
      if (isBlock) passages.push({ element, text: source || '' })
      else if (/^(?:br|td|th|sup)$/.test(element.localName)) passages.at(-1)!.text += ' '

      visit(element, isBlock ? element : block)
      if (isBlock) passages.push({ element: block, text: '' })
    }
  }

  visit(root, root)
  return passages
    .map(passage => ({ ...passage, words: passage.text.replaceAll(UNKNOWN_MARK, '').match(RE_WORD) ?? [] }))
    .filter(({ words }) => words.length > 0)
}

function listPairs(words: string[]): string[] {
  return words.length === 1 ? words : words.slice(1).map((word, index) => `${words[index]} ${word}`)
}

/** Returns the passages of which the article has less than half. */
export function findLostPassages(passages: Passage[], article: Element): Set<Passage> {
  const kept = new Set(listPassages(article).flatMap(({ words }) => [...words, ...listPairs(words)]))

  return new Set(
    passages.filter(({ words }) => {
      const pairs = listPairs(words)
      return pairs.filter(pair => kept.has(pair)).length < pairs.length / 2
    }),
  )
}

/** Says where content was lost by the heading above it. A stylesheet that wasn't read may hide the content itself. */
export function describeLosses(passages: Passage[], lost: Set<Passage>): string[] {
  const descriptions = new Set<string>()
  let place = 'at the start'

  for (const passage of passages) {
    const { element, text } = passage
    if (lost.has(passage)) {
      descriptions.add(
        `${element.localName === 'img' ? 'images' : 'text'} that seemed to be no part of the article, ${place}`,
      )
    } else if (/^h\d$/.test(element.localName) && text.search(RE_MARK) < 0) {
      place = `under "${text.replace(/\s+/g, ' ').trim().slice(0, 60)}"`
    }
  }
  return [...descriptions]
}
