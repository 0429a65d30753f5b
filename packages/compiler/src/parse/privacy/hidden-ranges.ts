/** Removes the text between `slide: hide start` and `slide: hide end`. Line numbers are preserved. */
import type { Root } from 'mdast'
import type { Span } from '../scanner/spans.ts'
import type { PrivacyContext, SourceWarning } from './context.ts'
import type { RangeMarkers } from './range-markers.ts'
import { LINE_JOINER } from '../../model/sentinel-characters.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { parseCached } from '../markdown/parse.ts'
import { getSpan, MASK, maskSpans, mergeSpans, RE_BLANK_LINE, readSpan } from '../scanner/spans.ts'
import { addWarnings } from './context.ts'
import { blankMarkers, findDependentNotes, findDependentSections } from './range-dependents.ts'
import { findRangeMarkers, RANGE_END, RANGE_START } from './range-markers.ts'
import { findDefinitions } from './remove-orphaned-footnotes.ts'
import { removeSpans } from './remove-spans.ts'
import { repairComments } from './repair-comments.ts'

interface RemovedRanges {
  text: string
  removed: string[]
  warnings: SourceWarning[]
}

export function removeHiddenRanges(text: string, context: PrivacyContext): string {
  const { text: remaining, removed, warnings } = cutRanges(text)
  context.hidden.ranges = removed
  addWarnings(warnings, text, context)
  return remaining
}

function cutRanges(text: string): RemovedRanges {
  if (!text.includes(RANGE_START) && !text.includes(RANGE_END)) return { text, removed: [], warnings: [] }
  const markers = findRangeMarkers(text)
  const ranges = mergeSpans(markers.ranges)
  const tree = parseCached(text)

  const outside = maskSpans(text, ranges).replaceAll(MASK, ' ')
  const dependents = [
    ...findDependentNotes(text, ranges),
    ...findDependentSections(text, tree, ranges, markers.otherComments),
  ]
    .map(({ start, end }) => ({ start, end: start + outside.slice(start, end).trimEnd().length }))
    .filter(({ start, end }) => start < end)
  const spans = mergeSpans<Span>([...ranges, ...dependents])

  const lines = removeSpans(
    text,
    spans.flatMap(span => splitAfterFirstLine(text, span)),
  ).split('\n')
  bridgeTables(lines, text, spans)
  restoreDefinitions(lines, text, tree, spans)
  const warnings = createWarnings(markers, dependents)
  return {
    text: lines.join('\n'),
    removed: spans.map(span => readSpan(text, span)),
    warnings: warnings.length > 0 ? warnings : createPartialNotice(text, outside, ranges),
  }
}

/** Returns a test for whether a 0-based line lies between the markers of a hidden range. */
export function createHiddenLineTest(source: string): (line: number) => boolean {
  const text = repairComments(source)
  if (!text.includes(RANGE_START)) return () => false
  const lineAt = createLineLookup(text)
  const { ranges } = findRangeMarkers(text)
  return line => ranges.some(({ start, end, unclosed }) => lineAt(start) < line && (unclosed || line < lineAt(end)))
}

/** Keeps a range that starts in one paragraph and ends in another from joining them. */
function splitAfterFirstLine(text: string, { start, end }: Span): Span[] {
  const followsText = /\p{L}/u.test(text.slice(text.lastIndexOf('\n', start) + 1, start))
  if (!followsText || !RE_BLANK_LINE.test(text.slice(start, end))) return [{ start, end }]
  const lineEnd = text.indexOf('\n', start)
  return [
    { start, end: lineEnd },
    { start: lineEnd + 1, end },
  ]
}

const RE_EMPTY_LINE = /^[ \t>]*$/
const RE_DELIMITER_ROW = /^(?=.*\|)(?=.*-)([ \t>]*)[|:-][ \t|:-]*$/

/** Fills the hidden lines of a table with placeholder rows, because a blank line would end it. */
function bridgeTables(lines: string[], text: string, spans: Span[]): void {
  const masked = maskSpans(text, spans).split('\n')
  let prefix: string | undefined
  let gap: number[] = []
  for (const [index, line] of lines.entries()) {
    if (RE_EMPTY_LINE.test(line)) {
      if (masked[index]?.includes(MASK)) gap.push(index)
      else prefix = undefined
      continue
    }
    if (!line.includes('|')) prefix = undefined
    if (prefix !== undefined) for (const hidden of gap) lines[hidden] = `${prefix}|${LINE_JOINER}|`
    prefix ??= RE_DELIMITER_ROW.exec(line)?.[1]
    gap = []
  }
}

/** Puts back the link and footnote definitions that the remaining text uses. */
function restoreDefinitions(lines: string[], text: string, tree: Root, spans: Span[]): void {
  const lineAt = createLineLookup(text)
  const definitions = new Map<string, Span>()
  for (const node of findDefinitions(tree.children).toReversed()) {
    const span = getSpan(node)
    definitions.set(findLabels(readSpan(text, span))[0] ?? '', span)
  }

  const used = new Set(findLabels(lines.join('\n')))
  for (const label of used) {
    const definition = definitions.get(label)
    if (!definition || !spans.some(({ start, end }) => start < definition.start && definition.end <= end)) continue
    const source = cutRanges(readSpan(text, definition)).text
    const restored = source.split('\n')
    lines.splice(lineAt(definition.start), restored.length, ...restored)
    findLabels(source).forEach(nested => used.add(nested))
  }
}

function findLabels(text: string): string[] {
  return Array.from(text.matchAll(/\[([^[\]]+)\]/g), ([, label = '']) =>
    label.trim().replace(/\s+/g, ' ').toLowerCase(),
  )
}

function createWarnings({ ranges, strayEnds }: RangeMarkers, dependents: Span[]): SourceWarning[] {
  const warn = (spans: Span[], code: SourceWarning['code'], message: string) =>
    spans.map(({ start }) => ({ offset: start, message, code }))
  return [
    ...warn(
      ranges.filter(({ unclosed }) => unclosed),
      'unclosed-comment',
      `slide: hide start is never closed, so the rest of the file is hidden: add ${RANGE_END}`,
    ),
    // It stays in the text, where it reads as the directives `hide` and `end`.
    ...warn(
      strayEnds,
      'ambiguous-hide',
      `slide: hide end has no start, so it acts like slide: hide. Add ${RANGE_START} above the text to hide`,
    ),
    ...warn(
      dependents,
      'ambiguous-hide',
      'a hidden range changes what is private here, so all of this note or section is hidden. Put all of it in the range, or none',
    ),
  ]
}

/** Each marker once hid its whole section, which an author may rely on. Reports the first range that hides less. */
function createPartialNotice(text: string, outside: string, ranges: Span[]): SourceWarning[] {
  const content = blankMarkers(text)
  const partial = ranges.find(
    ({ start, end }) => !/^\s*#/.test(content.slice(start)) || /^\s*[^\s#]/.test(outside.slice(end)),
  )
  const message = 'slide: hide start hides only its range: the rest of the section is public'
  return partial ? [{ offset: partial.start, message, code: 'hidden-range', isNotice: true }] : []
}
