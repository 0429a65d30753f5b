/** Converts paragraphs to lists, code and prose. */
import type { Element } from '@xmldom/xmldom'
import type { PhrasingContent, RootContent } from 'mdast'
import type { Mark, Span } from '../office/spans-to-markdown.ts'
import type { WarningSink } from '../types.ts'
import type { ListMarker } from '../word/numbering.ts'
import type { WordParagraph } from '../word/paragraphs.ts'
import type { SourceParagraph, TextRun } from './read-paragraphs.ts'
import type { SlideServices, SourceSlide } from './types.ts'
import { createText, formatOrdinal } from '#compiler/source'
import { isColourful } from '../colours.ts'
import { decodeSymbols } from '../office/decode-symbol-fonts.ts'
import { convertFormula } from '../office/formulas.ts'
import { readFillColor } from '../office/read-colors.ts'
import {
  getSpanText,
  groupAdjacent,
  hasWords,
  isBlank,
  markColours,
  markGaps,
  removeMarks,
  toPhrasing,
} from '../office/spans-to-markdown.ts'
import { findChild, findDescendants, getAttribute, getChildren, getName } from '../office/xml.ts'
import { buildLists, joinCodeLines } from '../word/lists.ts'
import { readThemeFont } from './read-frames.ts'
import { findFillChild } from './read-paint.ts'
import { readFont, readInherited } from './read-paragraphs.ts'
import { getTarget } from './read-presentation.ts'
import { findInherited, readFlag } from './read-shapes.ts'

export interface TextContext extends Pick<SlideServices, 'report'> {
  slide: SourceSlide
}

/** A paragraph in the form that the Word converter builds lists from. */
export interface Line extends WordParagraph {
  /** Among all paragraphs of its shape, as animations count them. */
  index: number
}

const RE_MONOSPACE = /courier|consolas|\bmono\b|menlo|monaco|lucida console|\bcode\b/i
const RE_CODE_LINE = /[{}]\s*$|\)\s*;\s*$|^\s*(?:#include|def \w+\(|\/\/)/
const RE_SENTENCE = /^\s*\p{Lu}.*? \p{Ll}+,? \p{Ll}+ \p{Ll}+[ .]/u
const RE_NUMBERING = /^(alpha|roman)?(Lc|Uc)?.*?(ParenBoth|ParenR)?$/
const TWIPS_PER_LEVEL = 720

function readMarks({ sources }: TextRun, { colors }: SourceSlide): Mark[] {
  // What a whole placeholder inherits is its design, not emphasis.
  const own = sources[0]?.localName === 'rPr' ? sources[0] : undefined
  const baseline = Number.parseFloat(own?.getAttribute('baseline') ?? '')
  const marks: Record<Mark, unknown> = {
    strong: readFlag(own, 'b'),
    em: readFlag(own, 'i'),
    u: (own?.getAttribute('u') || 'none') !== 'none',
    del: (readInherited(sources, 'strike') ?? 'noStrike') !== 'noStrike',
    mark: isColourful(readFillColor(findChild(own, 'a:highlight'), colors)),
    sup: baseline > 0,
    sub: baseline < 0,
  }
  return (Object.keys(marks) as Mark[]).filter(mark => marks[mark])
}

function convertFormulas(wrapper: Element, isAlone: boolean, warnings: WarningSink): PhrasingContent[] {
  const formulas = getName(wrapper) === 'm:oMath' ? [wrapper] : findDescendants(wrapper, ['m:oMath'])
  return formulas.flatMap((formula): PhrasingContent[] => {
    // PowerPoint stores italic letters as such, and TeX makes them italic itself.
    const plain = convertFormula(formula, warnings).replaceAll(
      /[\u210E\u{1D434}-\u{1D467}\u{1D6E2}-\u{1D714}]/gu,
      letter => letter.normalize('NFKC'),
    )
    const tex = plain
      .replaceAll(/\s+/g, ' ')
      .replace(/^(?:\\? )+/, '')
      .replace(/(?<![\\ ])(?:\\? )+$/, '')
    const delimiter = isAlone && formulas.length === 1 ? '$$' : '$'

    // A space that was typed inside the formula separates it from the text.
    const typed = formula.textContent ?? ''
    const createSpace = (edge: RegExp) => (edge.test(typed) ? [createText(' ')] : [])
    return tex
      ? [...createSpace(/^\s/), { type: 'html', value: delimiter + tex + delimiter }, ...createSpace(/\s$/)]
      : []
  })
}

function convertRun(run: TextRun, { runs }: SourceParagraph, { slide, report }: TextContext): Span[] {
  const warnings: WarningSink = { add: () => report('symbol without a Unicode form') }
  const plain = { marks: [], size: run.size, isCode: false }
  const name = getName(run.element)
  if (name === 'a:br') return [{ ...plain, node: { type: 'break' } }]
  if (name !== 'a:r' && name !== 'a:fld') {
    const isAlone = runs.every(other => other === run || !other.text.trim())
    return convertFormulas(run.element, isAlone, warnings).map(node => ({ ...plain, node }))
  }

  // The symbol font is only for the private use area. Applied to more, it would turn sentences into symbols.
  const font = readFont(run, 'a:latin')
  const symbols = run.text.replaceAll(/[\uF020-\uF0FF]/g, symbol =>
    decodeSymbols(symbol, readFont(run, 'a:sym') || font, warnings),
  )
  const link = findChild(run.sources[0], 'a:hlinkClick')
  const color = readFillColor(findFillChild(run.sources[0]), slide.colors)

  return [
    {
      node: createText(decodeSymbols(symbols, font, warnings).replaceAll(/[\n\r\v]|_x000B_/g, ' ')),
      marks: readMarks(run, slide),
      size: run.size,
      isCode: RE_MONOSPACE.test(font) && !RE_MONOSPACE.test(readThemeFont(slide)),
      link: link && (getTarget(slide, getAttribute(link, 'r:id')?.value) ?? ''),
      colour: isColourful(color) ? color : undefined,
    },
  ]
}

function convertRuns(paragraph: SourceParagraph, context: TextContext): Span[] {
  return paragraph.runs.flatMap(run => convertRun(run, paragraph, context))
}

function formatNumber(scheme: string, value: number): string {
  const [, system, letterCase, parentheses] = RE_NUMBERING.exec(scheme) ?? []
  const type = system === 'alpha' ? 'a' : system ? 'i' : '1'
  const number = formatOrdinal(value, letterCase === 'Uc' ? type.toUpperCase() : type)
  return parentheses === 'ParenBoth' ? `(${number})` : number + (parentheses ? ')' : '.')
}

function findBullet({ sources }: SourceParagraph): Element | undefined {
  return sources.flatMap(getChildren).find(child => /^a:bu(?:None|Char|AutoNum|Blip)$/.test(getName(child)))
}

function isTabulated({ runs }: SourceParagraph): boolean {
  const text = runs.map(({ text }) => text).join('')
  return text.trim().includes('\t')
}

/** Converts and numbers the paragraphs. */
export function readLines(paragraphs: SourceParagraph[], context: TextContext): Line[] {
  const counters: ({ scheme: string; count: number } | undefined)[] = []

  function readMarker(paragraph: SourceParagraph): ListMarker | undefined {
    const { level, sources } = paragraph
    const bullet = findBullet(paragraph)
    const start = Number(bullet?.getAttribute('startAt') || 1)
    const scheme = bullet?.localName === 'buAutoNum' ? `${start} ${bullet.getAttribute('type')}` : ''
    const count = counters[level]?.scheme === scheme ? counters[level].count + 1 : start
    counters.length = level
    counters[level] = { scheme, count }

    const marker = { listId: '', level, isBullet: !scheme }
    if (scheme) return { ...marker, label: formatNumber(bullet?.getAttribute('type') ?? '', count) }
    if (!bullet || bullet.localName === 'buNone') return undefined

    const font = findInherited(sources, 'a:buFont')?.getAttribute('typeface') ?? ''
    return { ...marker, label: /^wingdings$/i.test(font) ? '•' : bullet.getAttribute('char') || '•' }
  }

  const spansByParagraph = paragraphs.map(paragraph => convertRuns(paragraph, context))
  if (paragraphs.filter(isTabulated).length > 1) context.report('alignment of columns with tabs')

  const words = spansByParagraph.flat().filter(hasWords)
  const isAllBold = paragraphs.length > 1 && words.every(({ marks }) => marks.includes('strong'))

  return paragraphs.map((paragraph, index): Line => {
    const spans = removeMarks(spansByParagraph[index] ?? [], isAllBold ? ['strong'] : [])
    const isEmpty = spans.every(isBlank)
    const marker = isEmpty ? undefined : readMarker(paragraph)

    // A whole sentence or list item in a monospace font is a matter of taste.
    const isMonospace = !isEmpty && spans.every(span => span.isCode || isBlank(span))
    const isCode = isMonospace && !marker && !RE_SENTENCE.test(spans.map(getSpanText).join(''))
    const prose = spans.map(span => ({ ...span, isCode: span.isCode && !isMonospace }))

    return {
      type: 'word-paragraph',
      role: isCode ? 'code' : 'text',
      level: 0,
      spans: isCode ? spans : markColours(markGaps(prose)),
      marker,
      indent: paragraph.level * TWIPS_PER_LEVEL,
      index,
    }
  })
}

export const isEmptyLine = ({ spans }: Line): boolean => spans.every(isBlank)

const hasFormula = (lines: Line[]) => lines.some(({ spans }) => spans.some(({ node }) => node.type === 'html'))

/** Code isn't always in a monospace font. */
function looksLikeCode(lines: Line[]): boolean {
  const texts = lines.flatMap(({ spans }) => spans.map(getSpanText).join('').split('\n')).filter(text => text.trim())
  return (
    !hasFormula(lines) && texts.length > 2 && texts.filter(text => RE_CODE_LINE.test(text)).length >= texts.length / 2
  )
}

/** If empty lines divide the text, the lines between them are one paragraph. A formula needs its own. */
function splitParagraphs(lines: Line[]): Line[][] {
  const groups = groupAdjacent(lines, isEmptyLine).flatMap(({ key, items }) => (key ? [] : [items]))
  return groups.length > 1 && !hasFormula(lines) ? groups : groups.flat().map(line => [line])
}

function convertProse(lines: Line[]): RootContent[] {
  if (looksLikeCode(lines)) return [{ type: 'code', value: joinCodeLines(lines) }]

  // An empty line belongs to the code above it.
  let role: Line['role'] = 'text'
  return groupAdjacent(lines, line => (isEmptyLine(line) ? role : (role = line.role))).flatMap(
    ({ key, items }): RootContent[] => {
      if (key === 'code') return [{ type: 'code', value: joinCodeLines(items) }]
      return splitParagraphs(items).map(paragraph => ({
        type: 'paragraph',
        children: toPhrasing(joinLines(paragraph, { type: 'break' })),
      }))
    },
  )
}

export function convertLines(lines: Line[]): RootContent[] {
  let isInList = false
  const placed = lines.flatMap((line): Line[] => {
    if (isEmptyLine(line)) return isInList ? [] : [line]

    // An indented paragraph without a bullet continues the item above it.
    isInList = line.marker !== undefined || (isInList && line.indent > 0)
    const continuation = { listId: '', level: line.indent / TWIPS_PER_LEVEL, isBullet: true, label: '' }
    return [isInList ? { ...line, marker: line.marker ?? continuation } : line]
  })

  return groupAdjacent(placed, ({ marker }) => marker !== undefined).flatMap(({ key, items }) =>
    key ? buildLists(items) : convertProse(items),
  )
}

/** For a title or a cell, which can't hold blocks. */
export function joinLines(lines: Line[], separator: PhrasingContent): Span[] {
  const createSpan = (node: PhrasingContent): Span => ({ node, marks: [], size: 0, isCode: false })
  return lines
    .filter(line => !isEmptyLine(line))
    .flatMap(({ spans, marker }, index) => [
      ...(index > 0 ? [createSpan(separator)] : []),
      ...(marker ? [createSpan(createText(`${marker.isBullet ? '•' : marker.label} `))] : []),
      ...spans.map(span => (span.node.type === 'break' ? createSpan(separator) : span)),
    ])
}
