/** Reads rendered paragraphs, lists, code and tables. */
import type { TableCell, TableShape, TextParagraph, TextRun, TextShape } from '../types.ts'
import type { ClickReader } from './read-clicks.ts'
import type { LinkResolver } from './read-runs.ts'
import { getHangingIndent } from '#compiler/typography'
import { getTextInset } from '../boxes.ts'
import { fixLineBreaks } from './fix-line-breaks.ts'
import {
  getBackground,
  getFill,
  getScale,
  isVisible,
  measureFallbackWidth,
  mergeRects,
  parsePixels,
  toBox,
  toHexColor,
} from './measure.ts'
import { readMarker } from './read-list-marker.ts'
import { createRun, FORMULA_MARK, listNonTextElements, readRuns } from './read-runs.ts'

export interface SlideContext {
  slide: Element
  resolveLink: LinkResolver
  readClick: ClickReader
  /** Marks a part of a text or table that has to become an image. `rect` is in the viewport. */
  addInlineImage: (rect: DOMRect, nodes: Node[]) => void
}

/** A paragraph with the viewport rectangle of its lines. */
interface MeasuredParagraph {
  paragraph: TextParagraph
  rect: DOMRect
  /** PowerPoint decides where its lines break. */
  isWrapped?: boolean
  /** For a paragraph with images of formulas: the text after each, up to the next formula or the end of the line. */
  tails?: MeasuredParagraph[]
  /** An image replaces the whole paragraph. */
  isImage?: boolean
}

/** The indent of one list level, as a multiple of the font size. */
const LIST_INDENT = 1.4
/** PowerPoint's font differs from the slide's, so a line that only just fits needs some extra width. */
const WIDTH_ALLOWANCE = 0.04
/** A short label has a box of just its own width, in which a wider font would break a word. */
const LABEL_ALLOWANCE = 0.3
const MAX_LABEL_WIDTH = 160
/** In font sizes. A big figure is wider than other labels, and as short. */
const MAX_LABEL_LENGTH = 5

function readParagraph(element: Element, nodes: Node[], { resolveLink, readClick }: SlideContext): TextParagraph {
  const { textAlign, direction, lineHeight, fontSize } = getComputedStyle(element)
  const isRtl = direction === 'rtl'
  const isEnd = textAlign === 'end' || textAlign === (isRtl ? 'left' : 'right')
  return {
    runs: readRuns(nodes, resolveLink),
    align: textAlign === 'center' ? 'center' : isEnd ? 'end' : 'start',
    isRtl,
    lineHeight: parsePixels(lineHeight) / parsePixels(fontSize) || undefined,
    click: readClick(element),
  }
}

/** A formula's inline box is only as high as its line, so this measures its parts. */
function measureElement(element: Element): DOMRect {
  const parts = [...element.querySelectorAll('.katex-html > *')]
  const { x, y, width, height } = mergeRects(
    (parts.length > 0 ? parts : [element]).map(part => part.getBoundingClientRect()),
  )
  return new DOMRect(x, y - 1, width, height + 2)
}

/** Leaves out an element's padding, except for a list item's, which holds its marker. */
function getTextColumn(element: Element): { x: number; width: number } {
  const { x, width } = element.getBoundingClientRect()
  if (element.matches('li')) return { x, width }

  const { paddingLeft, paddingRight } = getComputedStyle(element)
  const left = parsePixels(paddingLeft) * getScale(element)
  return { x: x + left, width: width - left - parsePixels(paddingRight) * getScale(element) }
}

/** Text can't flow around an image, so what follows a formula on its line moves to a text box of its own. */
function splitAtFormulas(paragraph: TextParagraph, rect: DOMRect, formulas: DOMRect[]): MeasuredParagraph {
  const lineHeight = rect.height / (paragraph.runs.filter(({ text }) => text === '\n').length + 1)
  const createPart = (): TextParagraph => ({
    ...paragraph,
    runs: [],
    lineHeight: lineHeight / paragraph.runs[0]!.size!,
  })
  const main = createPart()
  const tails: MeasuredParagraph[] = []
  let [current, top] = [main, rect.top]
  for (const run of paragraph.runs) {
    if (run.text === '\n') [current, top] = [main, top + lineHeight]
    // An empty run keeps the height of a line that starts with a formula.
    current.runs.push(run.text === FORMULA_MARK ? { ...run, text: '' } : run)
    if (run.text !== FORMULA_MARK) continue
    const left = formulas[tails.length]!.right
    current = createPart()
    tails.push({ paragraph: current, rect: new DOMRect(left, top, rect.right - left, lineHeight) })
  }
  return {
    paragraph: main,
    rect,
    tails: tails.filter(({ paragraph }) => paragraph.runs.some(({ text }) => text.trim())),
  }
}

/**
 * Only the formulas become images, and the text keeps the slide's line breaks. Centred or right-to-left text would move
 * against the images, so there the whole paragraph becomes one.
 */
function measureParagraph(element: Element, nodes: Node[], context: SlideContext): MeasuredParagraph[] {
  const paragraph = readParagraph(element, nodes, context)
  const images = listNonTextElements(nodes).filter(isVisible)
  const size = paragraph.runs[0]?.size ?? 0
  if (size === 0 && images.length === 0) return []
  const lineHeight = size * (paragraph.lineHeight ?? 1.2)
  const { x, width } = getTextColumn(element)
  const lines = nodes
    .flatMap(listTextRects)
    .map(({ top, height }) => new DOMRect(x, top + (height - lineHeight) / 2, width, lineHeight))
  const rect = lines.length > 0 ? mergeRects(lines) : element.getBoundingClientRect()
  const isWrapped = rect.height > lineHeight * 1.5
  if (images.length === 0) return [{ paragraph, rect, isWrapped }]

  const imageRects = images.map(measureElement)
  const isAnchored = paragraph.align === 'start' && !paragraph.isRtl
  const isOnOneLine = (image: Element) =>
    image.matches('.katex:not(.katex-display *)') && image.getClientRects().length === 1
  if (isAnchored && images.every(isOnOneLine)) {
    images.forEach((image, index) => context.addInlineImage(imageRects[index]!, [image]))
    const runs = readRuns(fixLineBreaks(nodes), context.resolveLink)
    return [splitAtFormulas({ ...paragraph, runs }, rect, imageRects)]
  }
  const area = mergeRects([rect, ...imageRects])
  context.addInlineImage(area, nodes)
  return [{ paragraph, rect: area, isImage: true }]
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
    return measureParagraph(item, nodes, context).map(({ paragraph, ...measures }) => {
      if (index > 0) return { ...measures, paragraph: { ...paragraph, level, indent } }
      const runs = label
        ? [
            { ...createRun(`${label} `, item, context.resolveLink), isBold: true, color: markerColor },
            ...paragraph.runs,
          ]
        : paragraph.runs
      return {
        ...measures,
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

/** Text may wrap differently in PowerPoint, so what must line up with an image starts a shape of its own. */
function splitAtImages(column: MeasuredParagraph[]): MeasuredParagraph[][] {
  const parts: MeasuredParagraph[][] = [[]]
  for (const current of column) {
    if (current.isImage) parts.push([])
    else if (current.tails && parts.at(-1)!.some(({ isWrapped }) => isWrapped)) parts.push([current])
    else parts.at(-1)!.push(current)
  }
  return parts.filter(part => part.length > 0)
}

/** Reads consecutive paragraphs, headings and lists as one text shape per column. */
export function readTextBlocks(blocks: Element[], role: TextShape['role'], context: SlideContext): TextShape[] {
  const measured = blocks.flatMap(block =>
    block.matches('ul, ol') ? readList(block, 0, context) : measureParagraph(block, [...block.childNodes], context),
  )
  const columns = splitIntoColumns(measured).map(splitAtImages)
  const tails = measured.flatMap(({ tails = [] }) => tails.map(tail => [tail]))
  return [...columns.flat(), ...tails].map(column => {
    const rect = mergeRects(column.map(({ rect }) => rect))
    const getInset = ({ left, right }: DOMRect, isRtl?: boolean) => (isRtl ? rect.right - right : left - rect.left)
    const paragraphs = column.map(({ paragraph, rect }, index) => ({
      ...paragraph,
      indent: paragraph.indent ?? (paragraph.align === 'start' ? getInset(rect, paragraph.isRtl) : 0),
      spaceBefore: Math.max(0, rect.top - (column[index - 1]?.rect.bottom ?? rect.top)),
    }))
    const { align, isRtl, runs } = column[0]!.paragraph
    const available = role === 'title' ? blocks[0]?.closest('.slide-title')?.getBoundingClientRect() : undefined
    const spare = available ? (isRtl ? rect.left - available.left : available.right - rect.right) : 0
    const maxLabelWidth = Math.max(MAX_LABEL_WIDTH, MAX_LABEL_LENGTH * (runs[0]?.size ?? 0))
    const isLabel = column.length === 1 && !column[0]!.isWrapped && rect.width < maxLabelWidth
    const extra = Math.max(spare, isLabel ? rect.width * LABEL_ALLOWANCE : Math.min(rect.width * WIDTH_ALLOWANCE, 16))
    const shift = align === 'center' ? extra / 2 : (align === 'end') === isRtl ? 0 : extra
    const box = toBox(new DOMRect(rect.x - shift, rect.y, rect.width + extra, rect.height), context.slide)
    const isContinuation = !columns.some(([first]) => first === column)
    return { type: 'text', role: isContinuation ? 'other' : role, box, paragraphs: joinNumbering(paragraphs) }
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
  const { runs, lineHeight, click } = readParagraph(pre, [...pre.childNodes], context)
  const blank = createRun('', pre, context.resolveLink)
  const paragraphs: TextParagraph[] = [{ runs: [blank], lineHeight, click }]
  for (const run of runs) {
    for (const [index, text] of run.text.split('\n').entries()) {
      if (index > 0) paragraphs.push({ runs: [blank], lineHeight, click })
      const line = paragraphs.at(-1)?.runs ?? []
      if (text) line.push({ ...run, text: expandTabs(text, line, Number(style.tabSize) || 1) })
    }
  }

  const hasNumbers = pre.closest('.slidev-code-line-numbers') !== null
  const start = Number(style.getPropertyValue('--start') || 1)
  const lines = pre.querySelectorAll('code > .line')
  const digits = String(start + Math.max(lines.length, paragraphs.length) - 1).length
  const signs = pre.querySelector('.sign')?.textContent.length ?? 0
  for (const [index, paragraph] of paragraphs.entries()) {
    const code = paragraph.runs.map(({ text }) => text).join('')
    const line = lines[index] ?? pre
    const number = hasNumbers && isVisible(line) ? `${String(start + index).padStart(digits)}  ` : ''
    if (number) paragraph.runs.unshift({ ...blank, text: number })
    // PowerPoint can't animate an empty paragraph.
    if (number || code.trim()) paragraph.click = context.readClick(line)

    // Any line may wrap once the text is edited, or in another font.
    const columns = number.length + signs + getHangingIndent(code.slice(signs))
    paragraph.indent = measureFallbackWidth([{ ...(runs[0] ?? blank), text: ' '.repeat(columns) }])
    paragraph.isHanging = true
  }

  const box = toBox(pre.getBoundingClientRect(), context.slide)
  // Beside a drawing, the code is centred on a taller panel.
  const spare =
    style.alignContent === 'center' ? box.height - (pre.firstElementChild ?? pre).getBoundingClientRect().height : 0
  const top = Math.max(parsePixels(style.paddingTop), spare / 2)

  const fill = getFill(pre)
  const radius = fill ? parsePixels(style.borderTopLeftRadius) : 0
  const reduce = (padding: number) => Math.max(0, padding - getTextInset(radius))
  return {
    type: 'text',
    role: 'other',
    box,
    paragraphs,
    fill,
    radius,
    padding: { left: reduce(parsePixels(style.paddingLeft)), top: reduce(top), right: 0, bottom: 0 },
  }
}

/** In px, about a space. */
const CELL_IMAGE_GAP = 6

/**
 * A cell can't hold images, so they lie on top of it. Returns how far its text is from the cell's left edge, or
 * undefined if the text runs around them and has become part of one image.
 */
function addCellImages(cell: Element, images: Element[], context: SlideContext): number | undefined {
  const nodes = [...cell.childNodes]
  const texts = nodes.flatMap(listTextRects)
  const area = mergeRects(images.map(measureElement))
  if (!images.every(image => image.matches('img')) || texts.some(({ left }) => left < area.right - 1)) {
    context.addInlineImage(mergeRects([...texts, area]), nodes)
    return undefined
  }

  for (const image of images) context.addInlineImage(image.getBoundingClientRect(), [image.closest('a') ?? image])
  return texts.length > 0 ? area.right + CELL_IMAGE_GAP - cell.getBoundingClientRect().left : 0
}

function readCell(cell: Element, context: SlideContext): TableCell {
  const nodes = [...cell.childNodes]
  const images = listNonTextElements(nodes).filter(isVisible)
  const textInset = images.length > 0 ? addCellImages(cell, images, context) : 0
  const style = getComputedStyle(cell)
  const width = parsePixels(style.borderBottomWidth)
  const paragraph = readParagraph(cell, images.length > 0 && !textInset ? [] : nodes, context)
  // Without a run, a cell would have PowerPoint's default size of 18 pt, and its row would grow.
  if (paragraph.runs.length === 0) paragraph.runs.push(createRun('', cell, context.resolveLink))
  return {
    paragraphs: [paragraph],
    fill: getFill(cell),
    borderBottom: width > 0 ? { width, color: toHexColor(style.borderBottomColor, getBackground(cell)) } : undefined,
    padding: { left: textInset || parsePixels(style.paddingLeft), right: parsePixels(style.paddingRight) },
  }
}

/** Whether a table is a plain grid, without merged cells, lists or a caption. */
export function isRegularTable(table: HTMLTableElement): boolean {
  const rows = [...table.rows]
  return (
    rows.length > 0 &&
    table.querySelector('ul, ol, caption') === null &&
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
    click: context.readClick(table),
    hasHeader: rows[0]?.parentElement === table.tHead,
    columnWidths: Array.from(table.rows[0]?.cells ?? [], cell => cell.getBoundingClientRect().width),
    rows: rows.map(row => ({
      height: row.getBoundingClientRect().height,
      cells: Array.from(row.cells, cell => readCell(cell, context)),
    })),
  }
}
