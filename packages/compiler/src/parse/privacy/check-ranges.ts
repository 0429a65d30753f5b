import type { Span } from '../scanner/spans.ts'
import type { SourceWarning } from './context.ts'
import type { RangeMarkers } from './range-markers.ts'
import { blankMarkers, RANGE_END, RANGE_START } from './range-markers.ts'

const RE_LEADING_HEADING = /^\s*#/
const RE_LEADING_TEXT = /^\s*[^\s#]/

const UNCLOSED = `slide: hide start is never closed, so the rest of the file is hidden: add ${RANGE_END}`
/** The marker stays in the text, where it reads as the directives `hide` and `end`. */
const STRAY_END = `slide: hide end has no start, so it acts like slide: hide. Add ${RANGE_START} above the text to hide`
const DEPENDENT =
  'a hidden range changes what is private here, so all of this note or section is hidden. Put all of it in the range, or none'
const PARTIAL = 'slide: hide start hides only its range: the rest of the section is public'

/** Warns wherever more is hidden than the text between two markers. */
export function checkRanges({ ranges, strayEnds }: RangeMarkers, dependents: Span[]): SourceWarning[] {
  const unclosed = ranges.filter(range => range.unclosed)
  return [
    ...createWarnings(unclosed, 'unclosed-comment', UNCLOSED),
    ...createWarnings(strayEnds, 'ambiguous-hide', STRAY_END),
    ...createWarnings(dependents, 'ambiguous-hide', DEPENDENT),
  ]
}

function createWarnings(spans: Span[], code: SourceWarning['code'], message: string): SourceWarning[] {
  return spans.map(({ start }) => ({ offset: start, message, code }))
}

/**
 * Each marker once hid its whole section, which an author may rely on. Reports the first range that hides less.
 * `outside` is the text with spaces for its ranges.
 */
export function checkPartialRanges(text: string, outside: string, ranges: Span[]): SourceWarning[] {
  const content = blankMarkers(text)
  const coversSections = ({ start, end }: Span) =>
    RE_LEADING_HEADING.test(content.slice(start)) && !RE_LEADING_TEXT.test(outside.slice(end))

  const partial = ranges.find(range => !coversSections(range))
  return partial ? [{ offset: partial.start, message: PARTIAL, code: 'hidden-range', isNotice: true }] : []
}
