import type { Blockquote, Paragraph, PhrasingContent, RootContent, Text } from 'mdast'
import { plainText } from '../../tree.ts'

/** Lines that make a stanza, at least. */
const FEWEST = 3
/** Letters that a line of a text has room for, whatever this one has. */
const USUAL = 60
const RE_BEGINS = /^[^\p{L}\p{N}]*\p{Lu}/u

/** `To: all`: lines of a letter's head, or a list of names and values. */
const RE_FIELD = /^[^\s:]+(?: [^\s:]+)?:\s/

/** The lines of a paragraph, at their ends or where a word processor broke them. */
function linesOf({ children }: Paragraph): PhrasingContent[][] {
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

/** Whether lines end where their author wants it: each has a capital, and the next word would have found room. */
function isVerse(lines: string[], room: number): boolean {
  return lines.length >= FEWEST
    && lines.every(line => RE_BEGINS.test(line) && line.length <= USUAL)
    && !lines.every(line => RE_FIELD.test(line))
    && lines.slice(1).every((line, at) => lines[at]!.length + 1 + line.split(' ')[0]!.length <= room)
}

/** Keeps the lines of poems, which Markdown would join: each stanza is a quotation. */
export function keepVerse(blocks: RootContent[], text: string): RootContent[] {
  const room = Math.max(USUAL, ...text.split('\n').map(({ length }) => length))
  return blocks.map((block) => {
    const lines = block.type === 'paragraph' ? linesOf(block) : []
    if (block.type !== 'paragraph' || !isVerse(lines.map(line => plainText(line)), room))
      return block
    const children = lines.flatMap((line, at) => at === 0 ? line : [{ type: 'break' } as const, ...line])
    return { type: 'blockquote', position: block.position, children: [{ ...block, children }] } satisfies Blockquote
  })
}
