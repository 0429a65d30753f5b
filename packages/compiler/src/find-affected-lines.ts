/** Finds what a presentation leaves out for a possible leak: all that its marker may have been meant to hide. */
import type { OmittedLines } from './model/compile-options.ts'
import type { Deck } from './model/deck.ts'
import type { Diagnostic } from './model/diagnostics.ts'
import type { FoundDrawing } from './model/image-lookup.ts'
import { listSlideDrawings } from './layout/checks/report-drawings.ts'
import { ArticleError } from './model/diagnostics.ts'
import { listDrawingFiles, locateInDrawing } from './model/drawing-location.ts'
import { getStartLine } from './model/nodes.ts'
import { readArticle } from './parse/read-article.ts'

interface SourceFile {
  /** Its name in the compiler's diagnostics. */
  file: string
  text: string
}

interface Structure {
  lines: string[]
  bodyLine: number
  /** Only a heading has a depth. Comments aren't listed. */
  blocks: { line: number; depth?: number }[]
}

type AffectedDeck = Pick<Deck, 'slides'> & { citations?: { cites: OmittedLines[] }[] }

/** These are about the text itself, so subsections aren't affected. */
const LOCAL_CODES: readonly Diagnostic['code'][] = ['ambiguous-note', 'possible-secret', 'private-text']

/** A comment with a word about hiding, unlike the heading "The end". */
const MARKER_LINE = String.raw`^(?=.*(?:<!|[#%/\\]))(?=.*(?:slide|hid|priv|secret|solution|comment))`
/** Markers that work in pairs, however they are misspelled. The text between them may span sections. */
const MARKER_PAIRS = [
  {
    start: new RegExp(String.raw`${MARKER_LINE}.*(?:\b(?:start|begin)\b|\bhide[ _-](?!end|stop)\w)`, 'i'),
    end: new RegExp(String.raw`${MARKER_LINE}.*\b(?:end|stop)\b`, 'i'),
  },
  { start: /^[\s>]*:{3}.*\w/, end: /^[\s>]*:{3,}\s*$/ },
  { start: /<[!\-–—](?![^>]*>)/, end: /^(?!.*<!).*[-–—]>/ },
]
const RE_MARKER_COMMENT = /<!--(?!\s*@?include\b)/
const RE_NAMED_LINE = /\bon line (\d+)/g

/** A marker that stops the parser is skipped, so that the rest of its file can be read. */
export function blankLines(text: string, lines: readonly (number | undefined)[]): string {
  return text
    .split('\n')
    .map((line, index) => (lines.includes(index + 1) ? '' : line))
    .join('\n')
}

function readStructure({ file, text }: SourceFile, readable = text): Structure | undefined {
  try {
    const article = readArticle(readable, file)
    const blocks = article.tree.children
      .filter(block => block.type !== 'html' || !block.value.startsWith('<!--'))
      .map(block => ({ line: getStartLine(block, article), depth: block.type === 'heading' ? block.depth : undefined }))
    return { lines: text.split('\n'), bodyLine: article.bodyLine, blocks }
  } catch (error) {
    if (!(error instanceof ArticleError)) throw error

    const lines = [error, ...error.others].map(({ line }) => line)
    return readable === text ? readStructure({ file, text }, `${blankLines(text, lines)}\n`) : undefined
  }
}

function findSection(line: number, { blocks, bodyLine }: Structure, hasSubsections: boolean): OmittedLines {
  const headings = blocks.filter(({ depth }) => depth !== undefined)
  const owner = headings.findLast(heading => heading.line <= line)
  const maxDepth = owner && hasSubsections ? owner.depth! : Infinity
  const next = headings.find(heading => heading.line > line && heading.depth! <= maxDepth)
  return { first: owner?.line ?? bodyLine, last: (next?.line ?? Infinity) - 1 }
}

/** Returns the lines from a marker to its counterpart, or to the edge of the file if it has none. */
function findMarkedLines(line: number, { lines, bodyLine }: Structure): OmittedLines {
  const text = lines[line - 1] ?? ''
  const opened = MARKER_PAIRS.find(({ start }) => start.test(text))
  if (opened) {
    // The last one, because pairs can be nested.
    const last = lines.findLastIndex(other => opened.end.test(other)) + 1
    return { first: line, last: last >= line ? last : Infinity }
  }

  const closed = MARKER_PAIRS.find(({ end }) => end.test(text))
  if (!closed) return { first: line, last: line }

  const first = lines.slice(0, line - 1).findLastIndex(other => closed.start.test(other)) + 1
  return { first: Math.max(first, bodyLine), last: line }
}

function listRanges({ code, line = 1, message }: Diagnostic, structure: Structure): OmittedLines[] | undefined {
  if (line < structure.bodyLine) {
    const named = Array.from(message.matchAll(RE_NAMED_LINE), match => findSection(Number(match[1]), structure, true))
    return named.length > 0 ? named : undefined
  }
  if (LOCAL_CODES.includes(code)) return [findSection(line, structure, false)]

  const marked = code === 'unclosed-comment' ? { first: line, last: Infinity } : findMarkedLines(line, structure)
  const ranges = [marked, findSection(marked.first, structure, true), findSection(marked.last, structure, true)]

  // A marker between a section's text and the next heading may be meant for either section.
  const next = structure.blocks.find(block => block.line >= line)
  const isSingleMarker = marked.first === marked.last && RE_MARKER_COMMENT.test(structure.lines[line - 1] ?? '')
  const isAboveHeading = isSingleMarker && next?.depth !== undefined && next.line > line
  return isAboveHeading ? [...ranges, findSection(next.line, structure, true)] : ranges
}

/** Finds the lines that insert a custom slide, its snippet or a drawing. */
function findFileUses(file: string, { slides }: AffectedDeck, structure: Structure): OmittedLines[] | undefined {
  const ranges = slides.flatMap(slide => {
    if (slide.publishedFiles?.some(published => published.file === file)) return slide.source

    const hasDrawing = listSlideDrawings([slide]).some(drawing => listDrawingFiles(drawing).includes(file))
    return hasDrawing ? findSection(slide.source.first, structure, false) : []
  })
  return ranges.length > 0 ? ranges : undefined
}

/** Finds the slides that show the label or the marker on a line. Its code block may be below any other slide. */
function findBlockUses(leak: Diagnostic, { slides }: AffectedDeck, structure: Structure): OmittedLines[] {
  const hasLeak = (drawing: FoundDrawing): boolean =>
    [...drawing.labels, ...(drawing.leaks ?? [])]
      .map(item => locateInDrawing(drawing, item))
      .some(({ file, line }) => file === leak.file && line === leak.line)

  return slides
    .filter(slide => listSlideDrawings([slide]).some(hasLeak))
    .map(({ source }) => findSection(source.first, structure, false))
}

/** Finds the slides of an outline that cite an affected passage of its article. */
function findCitingSlides(
  leak: Diagnostic,
  { slides, citations = [] }: AffectedDeck,
  structure: Structure,
  cited: SourceFile,
): OmittedLines[] | undefined {
  const citedStructure = readStructure(cited)
  const ranges = citedStructure && listRanges(leak, citedStructure)
  if (!ranges) return undefined

  const isAffected = (cite: OmittedLines) => ranges.some(({ first, last }) => cite.first <= last && cite.last >= first)
  return slides
    .filter((_, index) => citations[index]?.cites.some(isAffected))
    .map(({ source }) => findSection(source.first, structure, false))
}

/**
 * Returns the `omittedLines` for a second compilation, or undefined if no slide is safe to show.
 * @param leaks the compiler's diagnostics that `isLeak` accepts
 * @param deck the first compilation
 * @param own the compiled article or outline
 * @param cited the article that an outline cites
 */
export function findAffectedLines(
  leaks: readonly Diagnostic[],
  deck: AffectedDeck,
  own: SourceFile,
  cited?: SourceFile,
): OmittedLines[] | undefined {
  const structure = readStructure(own)
  if (!structure) return undefined

  const found = leaks.map(leak => {
    if (leak.file === own.file) return listRanges(leak, structure)?.concat(findBlockUses(leak, deck, structure))
    if (leak.file === cited?.file) return findCitingSlides(leak, deck, structure, cited)
    return findFileUses(leak.file, deck, structure)
  })
  return found.every(ranges => ranges !== undefined) ? found.flat() : undefined
}
