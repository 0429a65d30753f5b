import type { Code } from 'mdast'
import type { Size } from '../measure/heights.ts'
import type { Slide } from '../slide.ts'
import type { Range } from './code-parts.ts'
import type { Lead, Way } from './code-ways.ts'
import type { FitContext } from './context.ts'
import type { Shown } from './remarks.ts'
import { titleOfPart } from '../code/title.ts'
import { body, code as codeType, columns } from '../measure/geometry.ts'
import { blocksHeight, codeLineLength, codeRows, px } from '../measure/heights.ts'
import { whole as wholeOf } from '../prose/excerpts.ts'
import { inOrder, linesAbove, partsOf } from '../slide.ts'
import { plainText } from '../tree.ts'
import { codeParts } from './code-parts.ts'
import { heightOf, priceOf, PRICES, sizeOf, wayOf } from './code-ways.ts'
import { fitLead } from './list.ts'
import { withShortRemarks } from './remarks.ts'
import { roomOf } from './title.ts'
import { SPARE, withSize } from './words.ts'

/** Parts of one piece of code differ in size no more than this allows, in px. */
const LARGEST_PART = 19

/** More empty lines than any slide has room for, or any code a reason. */
const RE_VOID = /(?:^|\n)(?:[ \t]*\n){8,}/g

declare module 'mdast' {
  interface CodeData {
    /** Number of the first line, when lines are numbered. */
    startLine?: number
    /** Which lines of a longer piece these are. */
    part?: { first: number, last: number }
  }
}

/**
 * Fits code: beside its text, else below it, in the smaller type, then split where it reads best, with numbered lines.
 */
export function fitCode(slide: Slide, context: FitContext): Slide[] {
  if (slide.layout === 'code-text') {
    const beside = fitBeside(slide)
    if (beside)
      return beside
    const { nodes } = slide.slots[0]!
    return fitCode({ ...slide, layout: 'code', body: [...slide.body, ...nodes], slots: [] }, context)
  }
  const code = slide.body.find((block): block is Code => block.type === 'code')
  if (!code)
    return [slide]
  if (code.value.search(RE_VOID) >= 0) {
    const dense = { ...code, value: code.value.replaceAll(RE_VOID, '\n\n').trim() }
    return fitCode({ ...slide, body: slide.body.map(block => block === code ? dense : block) }, context)
  }
  const room = roomOf(slide)
  if (slide.body.filter(block => block.type === 'code').length > 1)
    return fitSeveral(slide, room, context)
  const lead = fitLead(slide.body.filter(block => block !== code), room, context)
  if (isTabular(code.value)) {
    const table = fitTerminalTable(slide, code, lead, room, context)
    if (table)
      return table
  }
  // A sentence that its author has chosen stays, whatever room the code could use.
  const isChosen = slide.body.some(block => block.type === 'paragraph' && block.data?.keys)
  const isSaid = !isChosen && lead.height > 0 && lead.shown.every(({ type }) => type === 'paragraph')
  const leads = isSaid ? [lead, { shown: [], moved: [...wholeOf(lead.shown), ...lead.moved], height: 0 }] : [lead]
  const texts = [linesOf(code), withShortRemarks(linesOf(code).lines, code.lang ?? '')]
  const ways = texts.flatMap((text, isShort) => leads.map((lead, isSaid): Way => {
    const way = wayOf(text, lead, room)
    return { ...way, cost: way.cost + isShort * PRICES.remarks + isSaid * PRICES.lead }
  }))
  return slidesOf(slide, code, ways.reduce((best, way) => way.cost < best.cost ? way : best), room, context)
}

function linesOf({ value }: Code): Shown {
  const lines = value.split('\n')
  return { lines, places: lines.map((_, i) => i) }
}

/** A slide whose code is set in a size in px: one of the type's own has a name. */
function withCodeSize(slide: Slide, size: number): Slide {
  const named = size >= codeType.large! ? 'large' : size <= codeType.small ? 'small' : 'normal'
  const isOwn = size === codeType.large || size === codeType.size || size === codeType.small
  return withSize(isOwn ? slide : { ...slide, props: { ...slide.props, codeSize: size } }, named)
}

/** Whether some output has columns, with two spaces or more between them, which a broken line would tear apart. */
function isTabular(value: string): boolean {
  const lines = value.split('\n').filter(line => line.trim() !== '')
  const withColumns = lines.filter(line => (line.trim().match(/\S {2,}(?=\S)/g)?.length ?? 0) >= 2)
  return withColumns.length >= 2 && withColumns.length >= lines.length * 0.6
}

/**
 * A table of a terminal whose lines are too long for any size: each is cut, with a sign, so that its columns hold.
 * Nothing where it fits.
 */
function fitTerminalTable(
  slide: Slide,
  code: Code,
  lead: Lead,
  room: number,
  { report }: FitContext,
): Slide[] | undefined {
  const widest = codeLineLength(columns.full, codeType.small, false)
  const lines = code.value.split('\n')
  if (lines.every(line => codeRows(line, widest) === 1))
    return undefined
  const cut = lines.map(line =>
    codeRows(line, widest) > 1
      ? `${[...line]
        .slice(0, widest - 1)
        .join('')
        .trimEnd()}…`
      : line)
  report.warn(
    slide.source.first,
    'long lines of a terminal are cut on the slide, so that its columns hold; all of it is in the notes',
  )
  const short: Code = { ...code, value: cut.join('\n'), data: { ...code.data, excerpt: true } }
  const notes = inOrder([...slide.notes, ...lead.moved, code])
  const { parts } = codeParts(cut, (from, to) => {
    const height = heightOf(cut.slice(from, to).map(() => 1), codeType.small)
    return height + (from === 0 ? lead.height : 0) <= room ? 0 : Infinity
  })
  return parts.map(([from, to], i) => {
    const part: Code = { ...short, value: cut.slice(from, to).join('\n') }
    return withSize({
      ...slide,
      source: parts.length > 1 ? sourceOf(slide, code, i, [from, to - 1]) : slide.source,
      body: [...(i === 0 ? lead.shown : []), { ...part, data: { ...short.data, part: { first: from + 1, last: to } } }],
      notes: i === 0 ? notes : [],
    }, 'small')
  })
}

/**
 * Several pieces of code, one above the other:
 * together where they fit, else one a slide, each with the words before it.
 */
function fitSeveral(slide: Slide, room: number, context: FitContext): Slide[] {
  for (const size of ['normal', 'small'] as const) {
    if (blocksHeight(slide.body, columns.full, body, size) <= room)
      return [withSize(slide, size)]
  }
  const ends = slide.body.flatMap((block, i) => block.type === 'code' ? [i + 1] : [])
  return partsOf(
    slide,
    ends.map((end, i) => slide.body.slice(ends[i - 1] ?? 0, end)),
  ).flatMap(part => fitCode(part, context))
}

function fitBeside(slide: Slide): Slide[] | undefined {
  const code = slide.slots[0]?.nodes[0]
  if (code?.type !== 'code')
    return undefined
  const fits = (size: Size): boolean => {
    const rows = code.value
      .split('\n')
      .map(line => codeRows(line, codeLineLength(columns.code, px(codeType, size), false)))
    const spare = size === 'normal' ? 0 : SPARE
    return rows.every(count => count === 1) && heightOf(rows, px(codeType, size)) + spare <= roomOf(slide)
      && blocksHeight(slide.body, columns.besideCode, body, 'normal') + spare <= roomOf(slide)
  }
  const size = (['large', 'medium', 'normal'] as const).find(fits)
  return size && [withSize(slide, size)]
}

/** The slides that show some code in one way. */
function slidesOf(given: Slide, code: Code, way: Way, room: number, { report }: FitContext): Slide[] {
  const { text: { lines, places }, isCut, lead, parts } = way
  const all = linesOf(code).lines
  const isShort = lines.length < all.length
  const excerpt = isShort || isCut
  if (isCut)
    report.warn(given.source.first, 'long lines of code are cut on the slide; the whole code is in the notes')
  const slide = { ...given, notes: inOrder([...given.notes, ...lead.moved, ...(excerpt ? [code] : [])]) }
  if (parts.length === 1 && !excerpt)
    return [withCodeSize({ ...slide, body: [...lead.shown, code] }, sizeOf(lines, room - lead.height, false)!)]
  const isNumbered = parts.length > 1 && !isShort
  return parts.map(([from, to], i): Slide => {
    const shown = lines.slice(from, to)
    const [first, last] = [places[from]!, to < lines.length ? places[to]! - 1 : all.length - 1]
    const part = { lang: code.lang, value: all.slice(first, last + 1).join('\n') }
    const own = i > 0 ? ownTitle(slide, titleOfPart(part, all.slice(0, first).join('\n'))) : {}
    const sizeIn = (room: number) => sizeOf(shown, room, isNumbered, parts.length > 1 ? LARGEST_PART : undefined)
    const usual = sizeIn(room - (i === 0 ? lead.height : 0)) ?? codeType.small
    // A title of more lines leaves less room.
    const below = i > 0 ? sizeIn(roomOf({ ...slide, ...own })) : usual
    const isTitled = below !== undefined && priceOf(below) - priceOf(usual) <= PRICES.lead
    const place = { startLine: isNumbered ? first + 1 : undefined, part: { first: first + 1, last: last + 1 } }
    return withCodeSize({
      ...slide,
      ...(isTitled ? own : {}),
      source: parts.length > 1 ? sourceOf(given, code, i, [first, last]) : slide.source,
      body: [
        ...(i === 0 ? lead.shown : []),
        { ...code, value: shown.join('\n'), data: { ...code.data, ...place, excerpt } },
      ],
      notes: i === 0 ? slide.notes : [],
    }, isTitled ? below : usual)
  })
}

/** The article's lines that a part of some code comes from; the first part has what stands above it. */
function sourceOf(slide: Slide, code: Code, index: number, [first, last]: Range): Slide['source'] {
  const start = (code.position?.start.line ?? 0) + linesAbove(slide) + 1
  return { first: index === 0 ? slide.source.first : start + first, last: Math.max(start + last, slide.source.first) }
}

function ownTitle({ title, section }: Slide, own: Slide['title'] | undefined): Partial<Slide> {
  return own ? { title: own, section: [...section, plainText(title)] } : {}
}
