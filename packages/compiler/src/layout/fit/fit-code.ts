import type { Code } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { CodeLines } from '../selection/shorten-code-comments.ts'
import type { CodeLayout } from './code-layout.ts'
import type { FitContext } from './context.ts'
import type { Lead } from './fit-text.ts'
import type { LineRange } from './split-code.ts'
import { toPlainText } from '../../model/nodes.ts'
import { getLineOffsetOfBody, sortByOrder } from '../../model/slide.ts'
import { countGutterColumns, replaceCodeLines, sliceCodeLines } from '../../text/code/line-marks.ts'
import { code as codeType, padding } from '../../text/measure/geometry.ts'
import { countCodeRows, getCodeLineLength } from '../../text/measure/heights.ts'
import { measureFileBar, RE_BLANK_RUN } from '../layouts/code.ts'
import { excludeExcerpts } from '../selection/excerpts.ts'
import { shortenComments } from '../selection/shorten-code-comments.ts'
import { getCodePartTitle } from '../titles/code-title.ts'
import {
  CODE_COSTS,
  CODE_WIDTH,
  findCodeFontSize,
  fitsDensely,
  getFontSizeCost,
  getWrappedCodeHeight,
  planCodeLayout,
  splitsInsideBlock,
} from './code-layout.ts'
import { fitLead } from './fit-text.ts'
import { getAvailableHeight } from './fit-title.ts'
import { splitCode } from './split-code.ts'

/** Font size cap in px for split code, so that its parts look alike. */
const MAX_PART_FONT_SIZE = 20

/** Fits code by trying, in order: a smaller font, and splitting it with line numbers. */
export function fitCode(slide: Slide, context: FitContext): Slide[] {
  const code = slide.body.find((block): block is Code => block.type === 'code')
  if (!code) return [slide]
  // Numbered lines all stay, because the text refers to their numbers.
  if (code.value.search(RE_BLANK_RUN) >= 0 && code.data?.startLine === undefined) {
    const dense = collapseBlankRuns(code)
    return fitCode({ ...slide, body: slide.body.map(block => (block === code ? dense : block)) }, context)
  }
  const codeFile = code.data?.title
  return fitCodeBlock(codeFile ? { ...slide, props: { ...slide.props, codeFile } } : slide, code, context)
}

function collapseBlankRuns(code: Code): Code {
  const lines = code.value.replaceAll(RE_BLANK_RUN, '\n\n').trim().split('\n')
  const written = getCodeLines(code).lines
  const filled = written.flatMap((line, index) => (line.trim() === '' ? [] : index))

  let next = 0
  const sourceIndexes = lines.map(line => (line.trim() === '' ? -1 : filled[next++]!))
  return replaceCodeLines(code, lines, sourceIndexes)
}

/** The panel reaches beyond the body, so the code's padding takes none of its height. */
function getCodeHeight(slide: Slide, code: Code): number {
  return getAvailableHeight(slide) + 2 * padding.code.y - measureFileBar(code)
}

function fitCodeBlock(slide: Slide, code: Code, context: FitContext): Slide[] {
  const availableHeight = getCodeHeight(slide, code)
  const lead = fitLead(slide, availableHeight, context, code)
  const verbatim = slide.isVerbatim && fitWhole(slide, code, [lead], availableHeight)
  if (verbatim) return [verbatim]
  if (isTabular(code.value)) {
    const table = fitTerminalTable(slide, code, lead, availableHeight, context)
    if (table) return table
  }
  // A key sentence chosen by the author always stays on the slide.
  const isChosen = slide.body.some(
    block => block.type === 'paragraph' && (block.data?.keys || block.data?.passage !== undefined),
  )
  const canMoveLead = !isChosen && lead.height > 0 && lead.shown.every(({ type }) => type === 'paragraph')
  const leads = canMoveLead
    ? [lead, { shown: [], moved: [...excludeExcerpts(lead.shown), ...lead.moved], height: 0 }]
    : [lead]
  const texts = [getCodeLines(code), shortenComments(code)]
  const layouts = texts.flatMap((text, isShort) =>
    leads.map((lead, canMoveLead): CodeLayout => {
      const layout = planCodeLayout(code, text, lead, availableHeight)
      return { ...layout, cost: layout.cost + isShort * CODE_COSTS.comments + canMoveLead * CODE_COSTS.lead }
    }),
  )
  const best = layouts.reduce((best, layout) => (layout.cost < best.cost ? layout : best))
  const whole =
    splitsInsideBlock(best) && !hasPartDirective(slide, context) && fitWhole(slide, code, leads, availableHeight)
  return whole ? [whole] : buildCodeSlides(slide, code, best, availableHeight, context)
}

/** Whether `slide: this N` targets a later part of the code, which must then remain a slide of its own. */
export function hasPartDirective({ source }: Slide, { slideDirectives = [] }: FitContext): boolean {
  return slideDirectives.some(({ line, nthSlide = 1 }) => nthSlide > 1 && line >= source.first && line <= source.last)
}

/** Keeps code on one slide, with tight spacing if necessary. Uses the first of `leads` that leaves enough room. */
function fitWhole(slide: Slide, code: Code, leads: Lead[], availableHeight: number): Slide | undefined {
  const { lines } = getCodeLines(code)
  const gutter = countGutterColumns(code)
  const lead = leads.find(({ height }) => fitsDensely(lines, availableHeight - height, gutter))
  if (!lead) return undefined
  const size = findCodeFontSize(lines, availableHeight - lead.height, gutter)
  const props = size ? slide.props : { ...slide.props, denseCode: true }
  const notes = sortByOrder([...slide.notes, ...lead.moved])
  return setCodeFontSize({ ...slide, body: [...lead.shown, code], notes, props }, size ?? codeType.small)
}

function getCodeLines({ value }: Code): CodeLines {
  const lines = value.split('\n')
  return { lines, sourceIndexes: lines.map((_, i) => i) }
}

function setCodeFontSize(slide: Slide, codeSize: number): Slide {
  return { ...slide, props: { ...slide.props, codeSize } }
}

/** Whether terminal output has columns (separated by two or more spaces) that wrapping would misalign. */
function isTabular(value: string): boolean {
  const lines = value.split('\n').filter(line => line.trim() !== '')
  const withColumns = lines.filter(line => (line.trim().match(/\S {2,}(?=\S)/g)?.length ?? 0) >= 2)
  return withColumns.length >= 2 && withColumns.length >= lines.length * 0.6
}

/**
 * Truncates the lines of a terminal table that is too wide at any size, to keep its columns aligned. Returns undefined
 * if it fits.
 */
function fitTerminalTable(
  slide: Slide,
  code: Code,
  lead: Lead,
  availableHeight: number,
  { report }: FitContext,
): Slide[] | undefined {
  const widest = getCodeLineLength(CODE_WIDTH, codeType.small, countGutterColumns(code))
  const lines = code.value.split('\n')
  if (lines.every(line => countCodeRows(line, widest) === 1)) return undefined
  const cut = lines.map(line =>
    countCodeRows(line, widest) > 1
      ? `${[...line]
          .slice(0, widest - 1)
          .join('')
          .trimEnd()}…`
      : line,
  )
  report.warn(
    slide.source.first,
    'long lines of terminal output are cut on the slide; the full output is in presenter mode',
    'code-shortened',
  )
  const short: Code = { ...code, value: cut.join('\n'), data: { ...code.data, excerpt: true } }
  const notes = sortByOrder([...slide.notes, ...lead.moved, code])
  const getPartCost = (from: number, to: number): number => {
    const height = getWrappedCodeHeight(
      cut.slice(from, to).map(() => 1),
      codeType.small,
    )
    return height + (from === 0 ? lead.height : 0) <= availableHeight ? 0 : Infinity
  }
  const { parts } = splitCode(cut, getPartCost)
  return parts.map(([from, to], i) => {
    const part = sliceCodeLines(short, cut.slice(from, to), from)
    return setCodeFontSize(
      {
        ...slide,
        source: parts.length > 1 ? getPartSource(slide, code, i, [from, to - 1]) : slide.source,
        body: [
          ...(i === 0 ? lead.shown : []),
          { ...part, data: { ...part.data, part: { first: from + 1, last: to } } },
        ],
        notes: i === 0 ? notes : [],
      },
      codeType.small,
    )
  })
}

function buildCodeSlides(
  original: Slide,
  code: Code,
  layout: CodeLayout,
  availableHeight: number,
  { report }: FitContext,
): Slide[] {
  const {
    text: { lines, sourceIndexes },
    isTruncated,
    lead,
    parts,
  } = layout
  const all = getCodeLines(code).lines
  const isShort = lines.length < all.length
  const excerpt = isShort || isTruncated
  if (isTruncated)
    report.warn(
      original.source.first,
      'long lines of code are cut on the slide; the whole code is in presenter mode',
      'code-shortened',
    )
  const slide = { ...original, notes: sortByOrder([...original.notes, ...lead.moved, ...(excerpt ? [code] : [])]) }
  if (parts.length === 1 && !excerpt)
    return [
      setCodeFontSize(
        { ...slide, body: [...lead.shown, code] },
        findCodeFontSize(lines, availableHeight - lead.height, countGutterColumns(code))!,
      ),
    ]
  const isNumbered = parts.length > 1 && !isShort
  const slides = parts.map(([from, to], i): Slide => {
    const shown = lines.slice(from, to)
    const part = replaceCodeLines(code, shown, sourceIndexes.slice(from, to))
    const [first, last] = [sourceIndexes[from]!, to < lines.length ? sourceIndexes[to]! - 1 : all.length - 1]
    const titleOverride = i > 0 ? getTitleOverride(slide, getCodePartTitle(lines, from, to)) : {}
    const startLine = part.data?.startLine ?? (isNumbered ? first + 1 : undefined)
    const gutter = countGutterColumns(part, startLine !== undefined)
    const findSize = (availableHeight: number) =>
      findCodeFontSize(shown, availableHeight, gutter, parts.length > 1 ? MAX_PART_FONT_SIZE : undefined)
    const usual = findSize(availableHeight - (i === 0 ? lead.height : 0)) ?? codeType.small
    // A title that wraps leaves less height.
    const below = i > 0 ? findSize(getCodeHeight({ ...slide, ...titleOverride }, code)) : usual
    const isTitled = below !== undefined && getFontSizeCost(below) - getFontSizeCost(usual) <= CODE_COSTS.lead
    const place = { startLine, part: { first: first + 1, last: last + 1 } }
    return setCodeFontSize(
      {
        ...slide,
        ...(isTitled ? titleOverride : {}),
        source: parts.length > 1 ? getPartSource(original, code, i, [first, last]) : slide.source,
        body: [...(i === 0 ? lead.shown : []), { ...part, data: { ...part.data, ...place, excerpt } }],
        notes: i === 0 ? slide.notes : [],
      },
      isTitled ? below : usual,
    )
  })

  const smallest = Math.min(...slides.map(({ props }) => Number(props.codeSize)))
  return slides.map(part => setCodeFontSize(part, smallest))
}

/** Returns the article lines that a part comes from. The first part includes the text above it. */
function getPartSource(slide: Slide, code: Code, index: number, [first, last]: LineRange): Slide['source'] {
  const start = (code.position?.start.line ?? 0) + getLineOffsetOfBody(slide) + 1
  return { first: index === 0 ? slide.source.first : start + first, last: Math.max(start + last, slide.source.first) }
}

function getTitleOverride({ title, section }: Slide, partTitle: Slide['title'] | undefined): Partial<Slide> {
  return partTitle ? { title: partTitle, section: [...section, toPlainText(title)] } : {}
}
