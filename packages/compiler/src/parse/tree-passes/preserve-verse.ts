import type { Paragraph, PhrasingContent, RootContent, Text } from 'mdast'
import type { Article } from '../../model/article.ts'
import { toPlainText } from '../../model/nodes.ts'
import { hasNode } from '../../model/tree.ts'

const MIN_STANZA_LINES = 3
/** Assumed minimum wrap width, in characters. */
const DEFAULT_LINE_WIDTH = 60
/** A capital, or a house number or postcode before a word. */
const RE_BEGINS = /^(?:[^\p{L}\p{N}]*\p{Lu}|\d[\w/-]*,?\s\p{L})/u

/** A field such as `To: all`, in a letter header or a list of values. */
const RE_FIELD = /^[^\s:]+(?: [^\s:]+)?:\s/

/** Splits a paragraph at soft and hard line breaks. */
function splitLines({ children }: Paragraph): PhrasingContent[][] {
  const lines: PhrasingContent[][] = [[]]
  for (const child of children) {
    if (child.type === 'break') {
      lines.push([])
      continue
    }
    const [first = '', ...others] = child.type === 'text' ? child.value.split('\n') : []
    lines.at(-1)!.push(child.type === 'text' ? { ...child, value: first } : child)
    lines.push(...others.map(value => [{ type: 'text', value } satisfies Text]))
  }
  const isEmpty = (node: PhrasingContent) => node.type === 'text' && node.value === ''
  return lines.map(line => line.filter(node => !isEmpty(node))).filter(line => line.length > 0)
}

/** Whether the breaks are deliberate: no line starts in lowercase, and the next word would have fitted on it. */
function isVerse(lines: string[], lineWidth: number): boolean {
  return (
    lines.length >= MIN_STANZA_LINES &&
    lines.every(line => RE_BEGINS.test(line) && line.length <= DEFAULT_LINE_WIDTH) &&
    lines.slice(1).every((line, at) => lines[at]!.length + 1 + line.split(' ')[0]!.length <= lineWidth)
  )
}

/** Preserves the line breaks of a stanza, an address or a list of values. */
export function preserveVerse(blocks: RootContent[], { text }: Article): RootContent[] {
  const lineWidth = Math.max(DEFAULT_LINE_WIDTH, ...text.split('\n').map(({ length }) => length))

  return blocks.map(block => {
    if (block.type !== 'paragraph') return block
    // Badges are often written one per line.
    if (hasNode(block, ({ type }) => type === 'image' || type === 'imageReference')) return block

    const lines = splitLines(block)
    const texts = lines.map(line => toPlainText(line))
    if (!isVerse(texts, lineWidth)) return block

    const children = lines.flatMap((line, index) => (index === 0 ? line : [{ type: 'break' } as const, ...line]))
    return { ...block, children, data: { ...block.data, isVerse: !texts.every(line => RE_FIELD.test(line)) } }
  })
}
