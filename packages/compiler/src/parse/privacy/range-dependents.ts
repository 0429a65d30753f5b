/** Private text outside a hidden range whose marker would stop working once the range is removed. */
import type { Root } from 'mdast'
import type { Span } from '../scanner/spans.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { getSpan, readSpan } from '../scanner/spans.ts'
import { findNoteSpans } from '../speaker-notes/extract-notes.ts'
import { RANGE_END, RANGE_START } from './range-markers.ts'
import { removeSpans } from './remove-spans.ts'
import { getHeadingDepth } from './source-block.ts'
import { findSection } from './visibility.ts'

/** Replaces the range markers with spaces. */
export function blankMarkers(text: string): string {
  return [RANGE_START, RANGE_END].reduce((rest, marker) => rest.replaceAll(marker, ' '.repeat(marker.length)), text)
}

/** Finds the speaker notes that are no longer recognized, or end early, without the ranges. */
export function findDependentNotes(text: string, ranges: Span[]): Span[] {
  const remaining = removeSpans(text, ranges)
  const lineAt = createLineLookup(text)
  const remainingLineAt = createLineLookup(remaining)
  const kept = findNoteSpans(remaining).spans
  const isInRange = (offset: number) => ranges.some(({ start, end }) => start <= offset && offset < end)

  const findKept = ({ start }: Span) => kept.find(note => remainingLineAt(note.start) === lineAt(start))
  const lost = findNoteSpans(blankMarkers(text), text).spans.filter(note => isInRange(note.start) || !findKept(note))

  // A range leaves blank lines, which end a note that is a paragraph or a quote.
  const joined = joinAroundRanges(text, ranges)
  const shortened = findNoteSpans(joined, text).spans.filter(note => {
    const rest = findKept(note)
    return rest && remainingLineAt(rest.end) < lineAt(joined.slice(0, note.end).trimEnd().length)
  })

  return [...lost, ...shortened]
}

/** Replaces each range with spaces, including the line break above it if it has its lines to itself. */
function joinAroundRanges(text: string, ranges: Span[]): string {
  return ranges.reduce((joined, { start, end }) => {
    const from = text[start - 1] === '\n' && text[end] === '\n' ? start - 1 : start
    return joined.slice(0, from) + ' '.repeat(end - from) + joined.slice(end)
  }, text)
}

/** Finds the text of each `slide: hide`, `slide: this, hide` and `slide: skip` that the ranges interfere with. */
export function findDependentSections(text: string, tree: Root, ranges: Span[], comments: Span[]): Span[] {
  const content = blankMarkers(text)
  const blocks = tree.children.map(getSpan)
  const depths = tree.children.map(node => getHeadingDepth({ nodes: [node] }))
  const headings = blocks.filter((_, index) => depths[index])
  const directives = comments.flatMap(span => {
    const [, options] = /^<!--\s*slide:([\s\S]*)-->$/.exec(readSpan(text, span)) ?? []
    return options ? [{ span, ...parseDirective(options).directive }] : []
  })
  const skipEnds = [
    ...headings,
    ...tree.children
      .filter(({ type }) => type === 'thematicBreak')
      .map(getSpan)
      .filter(({ start }) => text.startsWith('---', start)),
    ...directives
      .filter(directive => !directive.nthSlide && !directive.skip && (directive.break || directive.text))
      .map(({ span }) => span),
  ]

  const isCut = ({ start, end }: Span) =>
    ranges.some(range => /\S/.test(content.slice(Math.max(start, range.start), Math.min(end, range.end))))
  const isSwallowed = ({ start }: Span) => isCut({ start, end: start + 1 })

  return directives.flatMap(({ span, hide, skip, nthSlide }): Span[] => {
    if (!hide && !skip) return []
    const index = blocks.findLastIndex(({ start }) => start <= span.start)
    if (!hide) {
      const next = blocks.slice(index + 1).find(block => skipEnds.some(({ start }) => start === block.start))
      const { start } = tree.children[index]?.type === 'table' ? blocks[index]! : span
      const skipped = { start, end: next?.start ?? text.length }
      return isSwallowed(span) || losesEnd(skipped, skipEnds) ? [skipped] : []
    }

    const ownText = {
      start: headings.findLast(({ start }) => start <= span.start)?.start ?? 0,
      end: headings.find(({ start }) => start > span.start)?.start ?? text.length,
    }
    // Any change to the section moves its slide breaks.
    if (nthSlide) return isCut(ownText) || losesEnd(ownText, headings) ? [ownText] : []

    const section = findSection(depths, index)
    const extent = section ? { start: ownText.start, end: blocks[section.end]?.start ?? text.length } : ownText
    // The only remaining `#` heading is the title, where the directive hides no subsections.
    const mayBecomeTitle = section?.depth === 1 && headings.some(isSwallowed)
    const sectionEnds = blocks.filter((_, other) => depths[other] && depths[other]! <= (section?.depth ?? Infinity))
    return isSwallowed(span) || isSwallowed(extent) || mayBecomeTitle || losesEnd(extent, sectionEnds) ? [extent] : []
  })

  /** Whether a range takes the block that ends a span, so that the text after the range would join the span. */
  function losesEnd({ end }: Span, possibleEnds: Span[]): boolean {
    if (!isSwallowed({ start: end, end: text.length })) return false
    const next = blocks.find(
      block => block.start > end && /\S/.test(content.slice(block.start, block.end)) && !isCut(block),
    )
    return next !== undefined && !possibleEnds.some(({ start }) => start === next.start)
  }
}
