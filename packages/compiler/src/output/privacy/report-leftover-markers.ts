/**
 * Reports the markers and the ends of comments that are left in the published text. That text decides whether there is
 * a problem, whatever step caused it. The source only adds the exact line, and shows what is escaped on purpose.
 */
import type { Article } from '../../model/article.ts'
import type { TextLookup } from '../../model/compile-options.ts'
import type { Marker } from '../../parse/privacy/find-markers.ts'
import type { StrayArrow } from '../../parse/privacy/find-stray-arrows.ts'
import type { PublishedText } from './list-published-text.ts'
import { locateLine } from '../../model/article.ts'
import { extractEmbeddedImages } from '../../parse/embedded-images.ts'
import { findMarkers, isEscapedByAccident } from '../../parse/privacy/find-markers.ts'
import { findStrayArrows, findUnopenedArrow } from '../../parse/privacy/find-stray-arrows.ts'
import { findCode } from '../../parse/scanner/find-code.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { findPartitionPoint } from '../../text/partition-point.ts'

export interface ArticleSources {
  source: string
  findText?: TextLookup
}

/** The markers and arrows of a file, in order, with their lines from 1. */
interface SourceIndex {
  markers: (Marker & { line: number; isAccident: boolean })[]
  arrows: (StrayArrow & { line: number; openingLine: number })[]
  inlineArrows: SourceIndex['arrows']
}

interface LineRange {
  first: number
  last: number
}

const PRIVACY_CODES = new Set(['ambiguous-comment', 'not-hidden', 'unclosed-comment'])
const ESCAPED_MESSAGE =
  'is escaped, so it is published as text and hides nothing. Write it as <!-- … -->, or in backticks to show it'
const RANGE_FIX = 'put <!-- slide: hide start --> and <!-- slide: hide end --> around the block, unindented'

function indexSource(source: string): SourceIndex {
  const text = extractEmbeddedImages(source).text.replace(/\r\n?/g, '\n')
  const lineAt = createLineLookup(text)
  const markers = findMarkers(text)
  const lastEnd = markers.findLast(({ name }) => name === 'slide: hide end')?.offset ?? -1

  const arrows = findStrayArrows(text, findCode(text)).map(arrow => ({
    ...arrow,
    line: lineAt(arrow.offset) + 1,
    openingLine: lineAt(arrow.opening) + 1,
  }))

  return {
    markers: markers.map(marker => ({
      ...marker,
      line: lineAt(marker.offset) + 1,
      isAccident: marker.isEscaped && isEscapedByAccident(text, marker, marker.offset < lastEnd),
    })),
    arrows,
    inlineArrows: arrows.filter(({ isInline }) => isInline),
  }
}

/** Finds the entry of a range that is on its nth line, or else the next one, or else the previous one. */
function findNearest<T extends { line: number }>(entries: T[], { first, last }: LineRange, nth: number): T | undefined {
  const line = Math.min(first + nth, last)
  const at = findPartitionPoint(entries, entry => entry.line < line)
  return [entries[at], entries[at - 1]].find(entry => entry && entry.line >= first && entry.line <= last)
}

/** Returns the lines of a published text in the file that it was written in. */
function getSourceRange({ include, first, last }: PublishedText, article: Article): LineRange {
  if (include) return include.range ?? { first: 1, last: Infinity }

  const { line } = locateLine(article, first)
  return { first: line, last: line + last - first }
}

function describeMarker({ name }: Marker, { kind }: PublishedText): string {
  if (kind === 'prose')
    return `${name} is published as text, and hides nothing. Write it as an HTML comment on its own line, or in backticks to show it`

  if (kind === 'example') return `${name} hides nothing in a code block. Unless it is an example, ${RANGE_FIX}`

  const fix = name === '<!-- note:' ? 'move the note below the block' : RANGE_FIX
  return `${name} hides nothing in code or a formula: ${fix}. To show it as an example, label the block markdown`
}

export function reportLeftoverMarkers(texts: PublishedText[], article: Article, sources: ArticleSources): void {
  const { report, file } = article
  const indexes = new Map<string | undefined, SourceIndex>()
  // One cause gets one warning.
  const warnedLines = new Set(report.warnings.flatMap(({ code, line }) => (PRIVACY_CODES.has(code) ? [line] : [])))

  function getIndex({ include }: PublishedText): SourceIndex {
    const address = include?.address
    const index = indexes.get(address) ?? indexSource((address && sources.findText?.(address)) ?? sources.source)
    indexes.set(address, index)
    return index
  }

  function addDiagnostic({ include, first, kind }: PublishedText, sourceLine: number | undefined, message: string) {
    const line = (include ? undefined : sourceLine) ?? locateLine(article, first).line
    if (warnedLines.has(line)) return

    const prefix = include && sourceLine ? `in ${include.address}:${sourceLine}, ` : ''
    report[kind === 'example' ? 'notify' : 'warn'](line, prefix + message, 'not-hidden', file)
    if (kind !== 'example' && !include) warnedLines.add(line)
  }

  function reportMarkers(published: PublishedText): void {
    const markers = findMarkers(published.text).filter(
      ({ name, isExempt }) => !isExempt && (published.kind !== 'example' || name === 'slide: hide start'),
    )
    if (markers.length === 0) return

    const range = getSourceRange(published, article)
    const lineAt = createLineLookup(published.text)
    for (const marker of markers) {
      const written = findNearest(getIndex(published).markers, range, lineAt(marker.offset))
      if (!written?.isExempt) addDiagnostic(published, written?.line, describeMarker(marker, published))
      else if (written.isAccident && published.kind === 'prose')
        addDiagnostic(published, written.line, `${marker.name} ${ESCAPED_MESSAGE}`)
    }
  }

  /** Returns whether the text has the end of a comment. */
  function reportArrow(published: PublishedText): boolean {
    const { text, kind, include } = published
    const found = kind === 'example' ? undefined : findUnopenedArrow(text)
    if (!found || (found.isInline && kind !== 'prose')) return false

    const range = getSourceRange(published, article)
    const { arrows, inlineArrows } = getIndex(published)
    const arrow = findNearest(found.isInline ? inlineArrows : arrows, range, createLineLookup(text)(found.offset))
    if (!arrow) return false

    if (include || !warnedLines.has(arrow.openingLine)) addDiagnostic(published, arrow.line, arrow.message)
    return true
  }

  for (const published of texts) {
    if (published.kind === 'prose') {
      reportMarkers(published)
      reportArrow(published)
    } else if (!reportArrow(published)) {
      // After a commented-out diagram, its closing fence opens a block. The markers in it have the same cause.
      reportMarkers(published)
    }
  }
}
