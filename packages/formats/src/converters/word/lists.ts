import type { Code, List, ListItem, Paragraph } from 'mdast'
import type { ListMarker } from './numbering.ts'
import type { WordParagraph } from './paragraphs.ts'
import { getSpanText, hasText, isBlank, toPhrasing } from '../office/spans-to-markdown.ts'
import { prependLabel, TAB_WIDTH } from './paragraphs.ts'

declare module 'mdast' {
  interface ListItemData {
    /** The item's text starts with its own marker, such as "b)". */
    hasLabel?: boolean
  }
}

interface OpenList {
  list: List
  marker: ListMarker
}

const MAX_CODE_INDENT = 80

/** Bullets that say something about their item. */
const CHECKBOXES: [RegExp, boolean][] = [
  [/^[☐□❑❒◻⬜]$/u, false],
  [/^[☑☒]$/u, true],
]

/** Positive if `a` is nested more deeply. Styles such as "List Bullet 2" nest by indentation alone. */
function compareDepth(a: ListMarker, b: ListMarker): number {
  const indent = a.listId === b.listId || a.indent === undefined || b.indent === undefined ? 0 : a.indent - b.indent
  return a.level - b.level || indent
}

/** Turns the paragraphs' indents into four spaces per tab stop. */
export function joinCodeLines(paragraphs: WordParagraph[]): string {
  const margin = paragraphs.reduce(
    (least, { indent, spans }) => (spans.some(hasText) ? Math.min(least, indent) : least),
    Infinity,
  )
  return paragraphs
    .map(({ spans, indent }) => {
      const spaces = Math.min(Math.max(0, Math.round((4 * (indent - margin)) / TAB_WIDTH)), MAX_CODE_INDENT)
      return spans
        .map(getSpanText)
        .join('')
        .replaceAll(/^(?=.)/gm, ' '.repeat(spaces))
    })
    .join('\n')
    .replace(/^\n+/, '')
    .trimEnd()
}

/**
 * Nests consecutive list paragraphs. Markdown can only count 1, 2, 3, so any other marker becomes the start of a
 * bulleted item's text.
 */
export function buildLists(paragraphs: WordParagraph[]): (List | Paragraph | Code)[] {
  const result: (List | Paragraph | Code)[] = []
  const open: OpenList[] = []
  const codeLines = new Map<Code, WordParagraph[]>()
  for (const paragraph of paragraphs) {
    const { marker, spans } = paragraph
    if (!marker) continue
    const number = marker.isBullet ? undefined : /^(0|[1-9]\d{0,8})[.)]?$/.exec(marker.label)?.[1]
    const hasLabel = !marker.isBullet && number === undefined
    const text: Paragraph = { type: 'paragraph', children: toPhrasing(hasLabel ? prependLabel(paragraph) : spans) }
    open.length = open.findLastIndex(list => compareDepth(list.marker, marker) <= 0) + 1
    const last = open.at(-1)
    if (marker.label === '') {
      const siblings = last?.list.children.at(-1)?.children ?? result
      const isCode = paragraph.role === 'code' && spans.every(span => hasText(span) || isBlank(span))
      const above = siblings.at(-1)
      if (isCode && above?.type === 'code') {
        codeLines.get(above)?.push(paragraph)
      } else if (isCode) {
        const code: Code = { type: 'code', value: '' }
        codeLines.set(code, [paragraph])
        siblings.push(code)
      } else {
        siblings.push(text)
      }
      continue
    }
    const checked = CHECKBOXES.find(([pattern]) => pattern.test(marker.label))?.[1]
    const item: ListItem = { type: 'listItem', spread: false, checked, children: [text], data: { hasLabel } }
    const sibling = last && compareDepth(last.marker, marker) === 0 ? open.pop() : undefined
    const next = sibling?.list.ordered ? String((sibling.list.start ?? 1) + sibling.list.children.length) : undefined
    const isContinued = sibling && sibling.marker.isBullet === marker.isBullet && next === number
    const list: List = isContinued
      ? sibling.list
      : { type: 'list', ordered: number !== undefined, start: Number(number ?? 1), spread: false, children: [] }
    if (!isContinued) (open.at(-1)?.list.children.at(-1)?.children ?? result).push(list)
    list.children.push(item)
    open.push({ list, marker })
  }
  for (const [code, lines] of codeLines) code.value = joinCodeLines(lines)
  return result
}
