import type { Html, RootContent } from 'mdast'
import { side, SIDES_END } from './sides.ts'

const RE_OPENING = /<table\b/gi
const RE_CLOSING = /<\/table\s*>/gi
const RE_PART = /(<\/?(?:table|thead|tbody|tfoot|tr|t[dh])\b[^<>]*>)/i
const RE_TAG = /<[^<>]*>/g

type Cell = RootContent[]

/**
 * Opens tables of HTML whose cells hold blocks, code above all, which no table of Markdown can:
 * the cells of a row are sides that stand beside each other, each under the name that its column has.
 * @param blocks of an article, in which such a table is several pieces of HTML with the blocks between them
 */
export function openTables(blocks: RootContent[]): RootContent[] {
  const out: RootContent[] = []
  for (let at = 0; at < blocks.length; at++) {
    const end = openedBy(blocks[at]!) > 0 ? endOfTable(blocks, at) : undefined
    if (end === undefined) {
      out.push(blocks[at]!)
      continue
    }
    out.push(...asSides(rowsOf(blocks.slice(at, end + 1)), blocks[at]!.position))
    at = end
  }
  return out
}

/** How many tables begin in a block and end behind it. */
function openedBy(block: RootContent): number {
  return block.type === 'html'
    ? (block.value.match(RE_OPENING)?.length ?? 0) - (block.value.match(RE_CLOSING)?.length ?? 0)
    : 0
}

/**
 * The block in which a table ends;
 * nothing for one that holds another, or a heading, as a page does that is set in a table.
 */
function endOfTable(blocks: RootContent[], start: number): number | undefined {
  if (openedBy(blocks[start]!) !== 1)
    return undefined
  for (let at = start + 1; at < blocks.length; at++) {
    const opened = openedBy(blocks[at]!)
    if (opened < 0)
      return opened === -1 ? at : undefined
    if (opened > 0 || blocks[at]!.type === 'heading')
      return undefined
  }
  return undefined
}

function rowsOf(blocks: RootContent[]): Cell[][] {
  const rows: Cell[][] = [[]]
  const add = (block: RootContent) => {
    const row = rows.at(-1)!
    if (row.length === 0)
      row.push([])
    row.at(-1)!.push(block)
  }
  for (const block of blocks) {
    if (block.type !== 'html') {
      add(block)
      continue
    }
    for (const part of block.value.split(RE_PART)) {
      if (/^<tr\b/i.test(part))
        rows.push([])
      else if (/^<t[dh]\b/i.test(part))
        rows.at(-1)!.push([])
      else if (!RE_PART.test(part) && (hasWords(part) || /<img\b/i.test(part)))
        add({ type: 'html', value: part, position: block.position })
    }
  }
  return rows.filter(row => row.some(cell => cell.length > 0))
}

function hasWords(html: string): boolean {
  return html.replace(RE_TAG, '').trim() !== ''
}

function asSides(rows: Cell[][], position: RootContent['position']): RootContent[] {
  const html = (value: string): Html => ({ type: 'html', value, position })
  const [first = [], ...others] = rows
  const isNamed = others.length > 0 && first.every(cell => cell.every(block => block.type === 'html'))
  const names = isNamed
    ? first.map(cell =>
        cell.map(block => (block as Html).value.replace(/<\/?(?:b|strong|p|h\d)\b[^<>]*>/gi, '').trim()).join(' '),
      )
    : []
  return (isNamed ? others : rows).flatMap(row => [
    ...row.flatMap((cell, at) => [
      ...row.length > 1 ? [html(side(''))] : [],
      ...names[at] ? [html(`<p><strong>${names[at]}</strong></p>`)] : [],
      ...cell,
    ]),
    html(SIDES_END),
  ])
}
