import type { Html, RootContent } from 'mdast'
import { PANES_END } from '../../model/sentinel-characters.ts'
import { formatPaneStart } from '../dialects/shared/format-markdown.ts'

const RE_OPENING = /<table\b/gi
const RE_CLOSING = /<\/table\s*>/gi
const RE_PART = /(<\/?(?:table|thead|tbody|tfoot|tr|t[dh])\b[^<>]*>)/i
const RE_TAG = /<[^<>]*>/g

type Cell = RootContent[]

/**
 * Unwraps HTML tables whose cells contain blocks such as code, which Markdown tables can't. The cells of each row
 * become panes, titled with their column's header.
 * @param blocks the article's blocks, where such a table is several HTML nodes with other blocks between them
 */
export function unwrapBlockTables(blocks: RootContent[]): RootContent[] {
  const out: RootContent[] = []
  for (let at = 0; at < blocks.length; at++) {
    const end = countUnclosedTables(blocks[at]!) > 0 ? findTableEnd(blocks, at) : undefined
    if (end === undefined) {
      out.push(blocks[at]!)
      continue
    }
    out.push(...convertRowsToPanes(parseRows(blocks.slice(at, end + 1)), blocks[at]!.position))
    at = end
  }
  return out
}

/** Opening minus closing `<table>` tags in a block. */
function countUnclosedTables(block: RootContent): number {
  return block.type === 'html'
    ? (block.value.match(RE_OPENING)?.length ?? 0) - (block.value.match(RE_CLOSING)?.length ?? 0)
    : 0
}

/**
 * Finds the block that closes a table. Returns undefined for page layout tables, which contain a table or a heading.
 */
function findTableEnd(blocks: RootContent[], start: number): number | undefined {
  if (countUnclosedTables(blocks[start]!) !== 1) return undefined
  for (let at = start + 1; at < blocks.length; at++) {
    const opened = countUnclosedTables(blocks[at]!)
    if (opened < 0) return opened === -1 ? at : undefined
    if (opened > 0 || blocks[at]!.type === 'heading') return undefined
  }
  return undefined
}

function parseRows(blocks: RootContent[]): Cell[][] {
  const rows: Cell[][] = [[]]
  const add = (block: RootContent) => {
    const row = rows.at(-1)!
    if (row.length === 0) row.push([])
    row.at(-1)!.push(block)
  }
  for (const block of blocks) {
    if (block.type !== 'html') {
      add(block)
      continue
    }
    for (const part of block.value.split(RE_PART)) {
      if (/^<tr\b/i.test(part)) rows.push([])
      else if (/^<t[dh]\b/i.test(part)) rows.at(-1)!.push([])
      else if (!RE_PART.test(part) && (hasText(part) || /<img\b/i.test(part)))
        add({ type: 'html', value: part, position: block.position })
    }
  }
  return rows.filter(row => row.some(cell => cell.length > 0))
}

function hasText(html: string): boolean {
  return html.replace(RE_TAG, '').trim() !== ''
}

function convertRowsToPanes(rows: Cell[][], position: RootContent['position']): RootContent[] {
  const createHtml = (value: string): Html => ({ type: 'html', value, position })
  const [first = [], ...others] = rows
  const isNamed = others.length > 0 && first.every(cell => cell.every(block => block.type === 'html'))
  const names = isNamed
    ? first.map(cell =>
        cell.map(block => (block as Html).value.replace(/<\/?(?:b|strong|p|h\d)\b[^<>]*>/gi, '').trim()).join(' '),
      )
    : []
  return (isNamed ? others : rows).flatMap(row => [
    ...row.flatMap((cell, at) => [
      ...(row.length > 1 ? [createHtml(formatPaneStart(''))] : []),
      ...(names[at] ? [createHtml(`<p><strong>${names[at]}</strong></p>`)] : []),
      ...cell,
    ]),
    createHtml(PANES_END),
  ])
}
