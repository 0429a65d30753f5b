/** Checks the files that are published without Podium's markers being applied to them. */
import type { PublishedFileKind } from '../../model/compile-options.ts'
import type { Leak } from '../../model/diagnostics.ts'
import type { DrawingSource, FoundImage } from '../../model/image-lookup.ts'
import type { CodeSpans } from '../../parse/scanner/find-code.ts'
import type { Span } from '../../parse/scanner/spans.ts'
import { locateInDrawing } from '../../model/drawing-location.ts'
import { parseMarkdown } from '../../parse/markdown/parse.ts'
import { findAcceptedLines } from '../../parse/privacy/find-accepted-lines.ts'
import { findMarkers, isHidingDirective, isMarkdownLanguage } from '../../parse/privacy/find-markers.ts'
import { findStrayArrows } from '../../parse/privacy/find-stray-arrows.ts'
import { findCode } from '../../parse/scanner/find-code.ts'
import { scanSource } from '../../parse/scanner/scan-source.ts'
import { maskSpans, readSpan } from '../../parse/scanner/spans.ts'
import { createLineLookup } from '../../text/line-lookup.ts'
import { findSlideMarkers } from './find-slide-markers.ts'

const FIXES: Record<PublishedFileKind, string> = {
  'custom slide': 'Remove the text, or hide its slide with hide: true',
  'drawing': 'Remove the elements, or put them inside one comment',
  'code snippet': 'Remove the lines from the file',
}

/** Returns the text in which markers are hidden themselves, or are examples. */
function findIgnoredSpans(text: string, code: CodeSpans): Span[] {
  const { html } = scanSource(text, code).comments

  return [
    ...code.inline,
    ...code.blocks.filter(block => isMarkdownLanguage(readSpan(text, block).replace(/^\s*[`~]+/, ''))),
    ...html.filter(comment => !isHidingDirective(readSpan(text, comment).replace(/^\P{L}+/u, ''))),
  ]
}

export function findFileLeaks(text: string, kind: PublishedFileKind): Leak[] {
  const code = kind === 'custom slide' ? findCode(text) : { blocks: [], inline: [] }
  const isMarkup = kind !== 'code snippet'
  const markers = findMarkers(isMarkup ? maskSpans(text, findIgnoredSpans(text, code)) : text)
  const arrows = isMarkup ? findStrayArrows(text, code) : []

  const lineAt = createLineLookup(text)
  const createLeak = (offset: number, message: string): Leak => ({ line: lineAt(offset) + 1, message })
  const arrowMessage =
    'the comment above ends at an earlier arrow, so the text up to this --> is public. Remove that text'

  const leaks = [
    ...markers
      .filter(({ isExempt }) => !isExempt)
      .map(({ offset, name }) => createLeak(offset, `${name} hides nothing in a ${kind}. ${FIXES[kind]}`)),
    ...arrows.filter(({ isPaired }) => !isPaired).map(({ offset }) => createLeak(offset, arrowMessage)),
  ]
  if (kind !== 'custom slide') return leaks

  for (const offset of findSlideMarkers(text, code)) {
    const leak = createLeak(offset, `this marker hides nothing in a ${kind}. ${FIXES[kind]}`)
    if (!leaks.some(({ line }) => line === leak.line)) leaks.push(leak)
  }
  return leaks
}

/** Empties the lines of a custom slide that `slide: public` covers, so that no check reports them. */
export function blankAcceptedLines(text: string, kind: PublishedFileKind): string {
  if (kind !== 'custom slide' || !text.includes('slide:')) return text

  const accepted = findAcceptedLines(parseMarkdown(text), text)
  return text
    .split('\n')
    .map((line, index) => (accepted.has(index) ? '' : line))
    .join('\n')
}

/** Checks a drawing's source, whose comments the compiled drawing lacks. It is reported only if an output shows it. */
export function attachDrawingLeaks(image: FoundImage, source: string, shared: DrawingSource[] = []): FoundImage {
  const sharedLeaks = shared.flatMap(drawing =>
    findFileLeaks(drawing.source, 'drawing').map(leak => ({ ...leak, ...locateInDrawing(drawing, leak) })),
  )
  const leaks = [...findFileLeaks(source, 'drawing'), ...sharedLeaks]

  return image.drawing && leaks.length > 0 ? { ...image, drawing: { ...image.drawing, leaks } } : image
}
