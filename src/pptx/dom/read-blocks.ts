/** Reads rendered paragraphs, lists, code and tables. */
import type { TableCell, TableShape, TextParagraph, TextRun, TextShape } from '../types.ts'
import type { LinkResolver } from './read-runs.ts'
import { getBackground, getFill, getScale, isVisible, mergeRects, parsePixels, toBox, toHexColor } from './measure.ts'
import { readMarker } from './read-list-marker.ts'
import { createRun, readRuns } from './read-runs.ts'

export interface SlideContext {
  slide: Element
  resolveLink: LinkResolver
}

/** A paragraph with the viewport rectangle of its lines. */
interface MeasuredParagraph {
  paragraph: TextParagraph
  rect: DOMRect
}

/** The indent of one list level, as a multiple of the font size. */
const LIST_INDENT = 1.4
/** PowerPoint's font differs from the slide's, so a line that only just fits needs some extra width. */
const WIDTH_ALLOWANCE = 0.04

function readParagraph(element: Element, nodes: Node[], { resolveLink }: SlideContext): TextParagraph {
  const { textAlign, direction, lineHeight, fontSize } = getComputedStyle(element)
  const isRtl = direction === 'rtl'
  const isEnd = textAlign === 'end' || textAlign === (isRtl ? 'left' : 'right')
  return {
    runs: readRuns(nodes, resolveLink),
    align: textAlign === 'center' ? 'center' : isEnd ? 'end' : 'start',
    isRtl,
    lineHeight: parsePixels(lineHeight) / parsePixels(fontSize) || undefined,
  }
}

function measureParagraph(element: Element, nodes: Node[], context: SlideContext): MeasuredParagraph[] {
  const paragraph = readParagraph(element, nodes, context)
  const [first] = paragraph.runs
  if (!first) return []
  const lineHeight = first.size * (paragraph.lineHeight ?? 1.2)
  const { x, width } = element.getBoundingClientRect()
  const lines = nodes
    .flatMap(listTextRects)
    .map(({ top, height }) => new DOMRect(x, top + (height - lineHeight) / 2, width, lineHeight))
  return [{ paragraph, rect: lines.length > 0 ? mergeRects(lines) : element.getBoundingClientRect() }]
}

function listTextRects(node: Node): DOMRect[] {
  if (node instanceof Element && node.matches('.katex')) return [...node.getClientRects()]
  if (!(node instanceof Text)) return [...node.childNodes].flatMap(listTextRects)
  const range = new Range()
  range.selectNode(node)
  return node.data.trim() ? [...range.getClientRects()] : []
}

function readListItem(item: Element, position: number, level: number, context: SlideContext): MeasuredParagraph[] {
  // Each nested list and each further paragraph starts a new group.
  const groups: Node[][] = [[]]
  for (const node of item.childNodes) {
    if (node instanceof Element && node.matches('ul, ol, p:not(:first-child)')) groups.push([node], [])
    else groups.at(-1)?.push(node)
  }
  const { marker, label } = readMarker(item, position)
  // Each surface has its own accent colour.
  const markerColor = toHexColor(getComputedStyle(item).getPropertyValue('--em'))
  const indent = (level + 1) * LIST_INDENT * parsePixels(getComputedStyle(item).fontSize) * getScale(item)
  return groups.flatMap((nodes, index) => {
    const [first] = nodes
    if (first instanceof Element && first.matches('ul, ol') && index > 0) return readList(first, level + 1, context)
    return measureParagraph(item, nodes, context).map(({ paragraph, rect }) => {
      if (index > 0) return { rect, paragraph: { ...paragraph, level, indent } }
      const runs = label
        ? [
            { ...createRun(`${label} `, item, context.resolveLink), isBold: true, color: markerColor },
            ...paragraph.runs,
          ]
        : paragraph.runs
      return {
        rect,
        paragraph: {
          ...paragraph,
          runs,
          level,
          marker,
          markerColor,
          indent: marker ? indent : (indent * level) / (level + 1),
        },
      }
    })
  })
}

function readList(list: Element, level: number, context: SlideContext): MeasuredParagraph[] {
  return [...list.children].flatMap((item, index) => (isVisible(item) ? readListItem(item, index, level, context) : []))
}

/** PowerPoint counts on from `start` as long as consecutive items of a level have the same one. */
function joinNumbering(paragraphs: TextParagraph[]): TextParagraph[] {
  const sequences: ({ scheme: string; start: number; next: number } | undefined)[] = []
  return paragraphs.map(paragraph => {
    const { marker, level = 0 } = paragraph
    const previous = sequences[level]
    sequences.length = level
    if (marker?.type !== 'number') return paragraph
    const start = previous?.next === marker.start && previous.scheme === marker.scheme ? previous.start : marker.start
    sequences[level] = { scheme: marker.scheme, start, next: marker.start + 1 }
    return { ...paragraph, marker: { ...marker, start } }
  })
}

/** Starts a new column wherever a paragraph isn't below the previous one. */
function splitIntoColumns(paragraphs: MeasuredParagraph[]): MeasuredParagraph[][] {
  const columns: MeasuredParagraph[][] = []
  for (const current of paragraphs) {
    const { rect } = current
    const column = columns.findLast(candidate => {
      const last = candidate.at(-1)!.rect
      return rect.top > last.bottom - 8 && rect.left < last.right && rect.right > last.left
    })
    if (column) column.push(current)
    else columns.push([current])
  }
  return columns
}

/** Reads consecutive paragraphs, headings and lists as one text shape per column. */
export function readTextBlocks(blocks: Element[], role: TextShape['role'], context: SlideContext): TextShape[] {
  const measured = blocks.flatMap(block =>
    block.matches('ul, ol') ? readList(block, 0, context) : measureParagraph(block, [...block.childNodes], context),
  )
  return splitIntoColumns(measured).map(column => {
    const paragraphs = column.map(({ paragraph, rect }, index) => ({
      ...paragraph,
      spaceBefore: Math.max(0, rect.top - (column[index - 1]?.rect.bottom ?? rect.top)),
    }))
    const rect = mergeRects(column.map(({ rect }) => rect))
    const { align, isRtl } = column[0]!.paragraph
    const available = role === 'title' ? blocks[0]?.closest('.slide-title')?.getBoundingClientRect() : undefined
    const spare = available ? (isRtl ? rect.left - available.left : available.right - rect.right) : 0
    const extra = Math.max(spare, Math.min(rect.width * WIDTH_ALLOWANCE, 16))
    const shift = align === 'center' ? extra / 2 : (align === 'end') === isRtl ? 0 : extra
    const box = toBox(new DOMRect(rect.x - shift, rect.y, rect.width + extra, rect.height), context.slide)
    return { type: 'text', role, box, paragraphs: joinNumbering(paragraphs) }
  })
}

/** PowerPoint's tab stops are an inch apart, whatever the font. `before` is the start of the line. */
function expandTabs(text: string, before: TextRun[], tabSize: number): string {
  const start = before.reduce((length, run) => length + run.text.length, 0)
  return text
    .split('\t')
    .reduce((expanded, part) => expanded + ' '.repeat(tabSize - ((start + expanded.length) % tabSize)) + part)
}

/** Reads a code block as one paragraph per line, with its syntax colours. */
export function readCode(pre: Element, context: SlideContext): TextShape {
  const style = getComputedStyle(pre)
  const { runs, lineHeight } = readParagraph(pre, [...pre.childNodes], context)
  const blank = createRun('', pre, context.resolveLink)
  const paragraphs: TextParagraph[] = [{ runs: [blank], lineHeight }]
  for (const run of runs) {
    for (const [index, text] of run.text.split('\n').entries()) {
      if (index > 0) paragraphs.push({ runs: [blank], lineHeight })
      const line = paragraphs.at(-1)?.runs ?? []
      if (text) line.push({ ...run, text: expandTabs(text, line, Number(style.tabSize) || 1) })
    }
  }
  if (pre.closest('.slidev-code-line-numbers')) {
    const start = Number(style.getPropertyValue('--start')) || 1
    const digits = String(start + paragraphs.length - 1).length
    paragraphs.forEach(({ runs }, index) =>
      runs.unshift({ ...blank, text: `${String(start + index).padStart(digits)}  ` }),
    )
  }
  return {
    type: 'text',
    role: 'other',
    box: toBox(pre.getBoundingClientRect(), context.slide),
    paragraphs,
    fill: getFill(pre),
    padding: { x: parsePixels(style.paddingLeft), y: parsePixels(style.paddingTop) },
  }
}

function readCell(cell: Element, context: SlideContext): TableCell {
  const style = getComputedStyle(cell)
  const width = parsePixels(style.borderBottomWidth)
  return {
    paragraphs: [readParagraph(cell, [...cell.childNodes], context)],
    fill: getFill(cell),
    borderBottom: width > 0 ? { width, color: toHexColor(style.borderBottomColor, getBackground(cell)) } : undefined,
    padding: { left: parsePixels(style.paddingLeft), right: parsePixels(style.paddingRight) },
  }
}

/** Whether a table is a plain grid, without merged cells or lists. */
export function isRegularTable(table: HTMLTableElement): boolean {
  const rows = [...table.rows]
  return (
    rows.length > 0 &&
    table.querySelector('ul, ol') === null &&
    rows.every(
      ({ cells }) =>
        cells.length === rows[0]?.cells.length && [...cells].every(cell => cell.colSpan * cell.rowSpan === 1),
    )
  )
}

export function readTable(table: HTMLTableElement, context: SlideContext): TableShape {
  const rows = [...table.rows].filter(isVisible)
  return {
    type: 'table',
    box: toBox(table.getBoundingClientRect(), context.slide),
    hasHeader: rows[0]?.parentElement === table.tHead,
    columnWidths: Array.from(table.rows[0]?.cells ?? [], cell => cell.getBoundingClientRect().width),
    rows: rows.map(row => ({
      height: row.getBoundingClientRect().height,
      cells: Array.from(row.cells, cell => readCell(cell, context)),
    })),
  }
}
