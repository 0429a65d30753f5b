/** In documents that are formatted by hand, indentation and line breaks say what belongs together. */
import type { Span } from '../office/spans-to-markdown.ts'
import type { WordBlock, WordParagraph } from './paragraphs.ts'
import { getSpanText, groupAdjacent, hasText, isBlank } from '../office/spans-to-markdown.ts'
import { isWordParagraph } from './paragraphs.ts'

/** In twips. Indents that were dragged with the mouse differ by less. */
export const INDENT_TOLERANCE = 100
const MAX_TERM_LENGTH = 60
/** A short line that starts with a date, a time or "Week 1", and a colon or a dash. */
const RE_ENTRY = /^(?:\p{L}{1,12}[.,]? ){0,2}\d[\d/.:-]{0,10}(?::| [–-]) [^\t\n]{1,120}$/u
const MIN_ENTRIES = 4
const RE_TYPED_MARKER = /^\s*(?:[•·▪●-]|\d{1,3}[.)]|\(?[a-z]\))\s/i

const getText = (spans: Span[]) => spans.map(getSpanText).join('')

/** Text or code without a number or bullet of its own. */
export function isUnmarked(block: WordBlock | undefined): block is WordParagraph {
  return isWordParagraph(block) && !block.marker && (block.role === 'text' || block.role === 'code')
}

export const isIndentedBelow = (block: WordParagraph, above: WordParagraph): boolean =>
  block.indent > above.indent + INDENT_TOLERANCE

/** Splits a paragraph whose lines, ended with Shift+Enter, are a typed list, or code and the text around it. */
export function splitAtLineBreaks(block: WordBlock): WordBlock[] {
  if (!isUnmarked(block) || block.role !== 'text') return [block]
  const lines = groupAdjacent(block.spans, span => span.node.type === 'break').flatMap(({ key, items }) =>
    key || items.every(isBlank) ? [] : [items],
  )
  const isCode = (line: Span[]) => line.some(hasText) && line.every(span => isBlank(span) || span.isCode)
  const hasCode = lines.some(isCode) && lines.every(line => isCode(line) || !line.some(span => span.isCode))
  const isList = lines.filter(line => RE_TYPED_MARKER.test(getText(line))).length > 1
  return lines.length > 1 && (hasCode || isList)
    ? lines.map(spans => ({ ...block, spans, role: isCode(spans) ? 'code' : 'text' }))
    : [block]
}

/** Makes bullets of two or more short lines in a row that each have an indented description. */
export function markTerms(blocks: WordBlock[]): WordBlock[] {
  const result = [...blocks]
  const findEnd = (at: number) => {
    const term = blocks[at]
    if (!isUnmarked(term) || term.role !== 'text' || !term.spans.some(hasText)) return at
    if (getText(term.spans).length > MAX_TERM_LENGTH) return at
    let end = at + 1
    for (let next = blocks[end]; isUnmarked(next) && next.role === 'text' && isIndentedBelow(next, term);)
      next = blocks[++end]
    return end > at + 1 ? end : at
  }
  for (let at = 0; at < blocks.length; at++) {
    const terms: number[] = []
    for (let end = findEnd(at); end > at; end = findEnd(at)) {
      terms.push(at)
      at = end
    }
    for (const index of terms.length > 1 ? terms : [])
      result[index] = {
        ...(blocks[index] as WordParagraph),
        marker: { listId: 'typed', level: 0, isBullet: true, label: '•' },
      }
  }
  return result
}

/** Makes bullets of a schedule that was typed as lines, which would otherwise be summarized as prose. */
export function markSchedules(blocks: WordBlock[]): WordBlock[] {
  const isEntry = (block: WordBlock) =>
    isUnmarked(block) && block.role === 'text' && RE_ENTRY.test(getText(block.spans))
  const marker = { listId: 'typed', level: 0, isBullet: true, label: '•' }
  return groupAdjacent(blocks, isEntry).flatMap(({ key, items }): WordBlock[] =>
    key && items.length >= MIN_ENTRIES ? items.map(block => ({ ...(block as WordParagraph), marker })) : items,
  )
}

/** A paragraph that is indented as far as a list item's text continues that item. */
export function markContinuations(blocks: WordBlock[]): WordBlock[] {
  let open: WordParagraph[] = []
  /** The last paragraph outside a list. */
  let body = 0
  return blocks.map(block => {
    if (isWordParagraph(block) && block.marker && block.role !== 'heading') {
      if (block.marker.label) open = [...open.filter(item => isIndentedBelow(block, item)), block]
      return block
    }
    if (isUnmarked(block) && block.spans.every(isBlank) && open.length === 0) return block
    // A typed marker stands at the paragraph's indent, unless it hangs.
    const owner =
      isUnmarked(block) && block.indent > body + INDENT_TOLERANCE
        ? open.findLast(item => (item.isHanging ? !isIndentedBelow(item, block) : isIndentedBelow(block, item)))
        : isUnmarked(block) && (block.role === 'code' || !block.spans.some(hasText))
          ? // An image or code between a worksheet's question and its choices.
            open.slice(-1).find(({ marker }) => marker && marker.level < 0)
          : undefined
    if (owner?.marker) return { ...(block as WordParagraph), marker: { ...owner.marker, isBullet: true, label: '' } }
    open = []
    body = isWordParagraph(block) && block.role === 'text' && block.spans.some(hasText) ? block.indent : 0
    return block
  })
}
