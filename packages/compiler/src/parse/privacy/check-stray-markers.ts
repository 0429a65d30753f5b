/** Reports the markers that hide text, but may be a part of their sentence. The text stays hidden either way. */
import type { DialectSelection } from '../dialects/select-dialects.ts'
import type { HiddenSpan } from '../scanner/spans.ts'
import type { SourceWarning } from './context.ts'
import { isDialect } from '../dialects/registry.ts'
import { MASK, RE_LINE_CONTENT, readSpan } from '../scanner/spans.ts'

type MarkedSpan = HiddenSpan & { marker: string }

/** Where a span's markers are in their lines. */
interface Placement {
  startsLine: boolean
  opensInSentence: boolean
  /** The opening marker has text after it, and the sentence goes on after the closing one. */
  closesInSentence: boolean
}

/** The comment markers that a dialect's authors know, by its name. */
const DIALECT_MARKERS: Record<string, RegExp> = {
  criticmarkup: /^\{[>~-]/,
  kramdown: /^\{::/,
  latex: /^\\/,
  mdx: /^\{\/\*/,
  obsidian: /^%%/,
  org: /^@@/,
  templates: /^\{[{%]|^<%/,
}

/** An ATX, setext or HTML heading, below a text's first line. */
const RE_HEADING = /\n[ \t>]*(?:#{1,6}[ \t]|<h[1-6][\s>])|\S[ \t]*\n {0,3}(?:=+|-+)[ \t]*$/m
const RE_BLOCK_START = /^(?:[ \t>]|(?:[-*+]|\d{1,9}[.)])[ \t])*$/
/** The end of a sentence, a tag, another comment or a table cell. */
const RE_BOUNDARY = /(?:[.!?…。！？][)"'”’»*_]{0,3}|(?:[\w"'/]|--)>|[}|]|%%)$/
const RE_TABLE_ROW = /^[ \t>]*\| /
const RE_CONTINUATION = /^[ \t]*[\p{Ll}\p{Lo}\d,.;:)]/u
const RE_PARAGRAPH_BREAK = /\n[ \t>]*\n/
const CONTEXT_LENGTH = 200

/** `text` has its code masked. */
export function containsHeading(text: string): boolean {
  return RE_HEADING.test(text)
}

/**
 * Returns an error for each marker in a sentence that hides a heading, and a notice for the others in a sentence.
 * @param text Markdown with its code masked
 * @param spans those without a `marker` are skipped
 * @param dialects those of the file
 */
export function checkStrayMarkers(text: string, spans: HiddenSpan[], dialects?: DialectSelection): SourceWarning[] {
  const placed = spans
    .filter((span): span is MarkedSpan => span.marker !== undefined)
    .map(span => ({ span, isStray: isInSentence(span, readPlacement(text, span)) }))
  // An author who writes one clear comment knows what its marker does.
  const knownMarkers = new Set(placed.filter(({ isStray }) => !isStray).map(({ span }) => span.marker))
  const patterns = dialects?.syntaxes.filter(isDialect).flatMap(({ name }) => DIALECT_MARKERS[name] ?? [])
  const isKnown = (marker: string) => knownMarkers.has(marker) || patterns?.some(pattern => pattern.test(marker))

  return placed.flatMap(({ span, isStray }): SourceWarning[] => {
    if (!isStray) return []

    const { start: offset, marker } = span
    const source = readSpan(text, span)
    const toShow = `To show the text, put ${marker} in backticks`
    if (containsHeading(source)) {
      const message = `${marker} inside a sentence hides the text up to its closing marker, including a heading. ${toShow}. To hide it, put each marker on a line of its own`
      return [{ offset, message, code: 'hidden-heading' }]
    }

    if (isKnown(marker) || isHiddenByMarkdown(marker, source)) return []

    const message = `${marker} inside a sentence hides the text up to its closing marker. ${toShow}`
    return [{ offset, message, code: 'ambiguous-comment', isNotice: true }]
  })
}

function readPlacement(text: string, { start, end, marker }: MarkedSpan): Placement {
  const before = text
    .slice(Math.max(0, start - CONTEXT_LENGTH), start)
    .split('\n')
    .at(-1)!
  const [afterOpening = ''] = text.slice(start + marker.length, start + CONTEXT_LENGTH).split('\n')
  const startsLine = RE_BLOCK_START.test(before)
  const leavesCell = RE_TABLE_ROW.test(before) && text.slice(start, end).includes('\n')
  const closesInCode = text[end - 1] === MASK
  const goesOn = closesInCode || RE_CONTINUATION.test(text.slice(end, end + CONTEXT_LENGTH))

  return {
    startsLine,
    opensInSentence: leavesCell || (!startsLine && !RE_BOUNDARY.test(before.trimEnd())),
    closesInSentence: RE_LINE_CONTENT.test(afterOpening) && goesOn,
  }
}

function isInSentence({ marker }: MarkedSpan, { startsLine, opensInSentence, closesInSentence }: Placement): boolean {
  const isHtmlBlock = startsLine && isHtml(marker)
  return !isHtmlBlock && (opensInSentence || closesInSentence)
}

/** Any Markdown renderer hides HTML that ends in its paragraph. */
function isHiddenByMarkdown(marker: string, source: string): boolean {
  return isHtml(marker) && !RE_PARAGRAPH_BREAK.test(source)
}

function isHtml(marker: string): boolean {
  return /^<[!a-z]/.test(marker)
}
