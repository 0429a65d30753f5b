import type { Paragraph, PhrasingContent, RootContent } from 'mdast'
import { toPlainText, withData } from '../../model/nodes.ts'

/** A caption prefix: Pandoc's colon, optionally after the word "Table". */
const RE_OPENING = /^(?:(?:table|tableau|tabelle|tabla|tabella|tabel)\s?)?:\s+/i
/** A numbered prefix stays part of the caption. */
const RE_NUMBERED = /^(?:table|tableau|tabelle|tabla|tabella|tabel)\s\d+(?:\.\d+)*\s?[:.–—-]\s/i
/** Attributes such as the ID and column widths. */
const RE_ATTRIBUTES = /\s*\{[^{}]*\}\s*$/

/** Flags caption paragraphs next to a table: `: Ponds {#tbl-ponds}`, `Table: Ponds`. */
export function markTableCaptions(blocks: RootContent[]): RootContent[] {
  const isBeside = (at: number) => [at - 1, at + 1].some(next => blocks[next]?.type === 'table')
  return blocks.map((block, at) => (block.type === 'paragraph' && isBeside(at) ? toCaption(block) : block))
}

function toCaption(block: Paragraph): Paragraph {
  const content = toPlainText(block)
  const [first, ...rest] = block.children
  if (first?.type !== 'text' || !(RE_OPENING.test(content) || RE_NUMBERED.test(content))) return block
  const children: PhrasingContent[] = [{ ...first, value: first.value.replace(RE_OPENING, '') }, ...rest]
  const last = children.at(-1)!
  if (last.type === 'text') children.splice(-1, 1, { ...last, value: last.value.replace(RE_ATTRIBUTES, '') })
  const tableId = /#(tbl[-:][\w:-]*\w)/.exec(RE_ATTRIBUTES.exec(content)?.[0] ?? '')?.[1]
  return withData({ ...block, children }, { caption: true, tableId })
}
