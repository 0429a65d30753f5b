import type { CompileOptions, Deck, Diagnostic } from '#compiler'
import type { OutlineDeck } from '#compiler/outline'
import type { InputFiles } from './input-files.ts'
import type { EditorDeck, EditorDiagnostic, EditorSlide, RenderedDiagram, WorkerMethods } from './types.ts'
import { parseSync } from '@slidev/parser'
import { highlightCode } from '#client/highlight'
import { renderSlots } from '#client/markdown'
import { collectAssetRequests, compile, findAffectedLines, formatDiagnostic } from '#compiler'
import { compileOutline } from '#compiler/outline'
import {
  findDirectivePositions,
  findRangeMarkers,
  findSlideRanges,
  findSourcePassages,
  listPublicLines,
} from '#compiler/source'
import { isLeak, isWrongResult, splitDiagramContext } from '#compiler/utils'
import { findOmissions } from '#diagrams/inspect'
import { buildLesson, buildOutlineLesson } from './lesson.ts'
import { markHiddenText } from './mark-hidden-text.ts'
import { openOutline } from './open-outline.ts'
import { toEditorPassages } from './passage-text.ts'
import { createScenePlaceholders } from './scene-placeholders.ts'

type CompiledDeck = Deck & Partial<Pick<OutlineDeck, 'citations'>>

/** Presented if no slide is known to be safe. */
const EMPTY_ARTICLE = '# …\n'

const RE_ESCAPED_MARKER = /(?:\\\[|&#91;)(?=click)/gi

/** Rendering unescapes a literal `[click]`, so an empty element keeps it apart from the markers. */
async function renderNote(note: string): Promise<string> {
  const { default: html = '' } = await renderSlots(note.replace(RE_ESCAPED_MARKER, '$&<wbr>'), highlightCode)
  return html
}

const isBlocking = (warning: Diagnostic) => isLeak(warning) || isWrongResult(warning)

/** Only the open file has line numbers in the editor, so another file's location goes into the message. */
function toEditorDiagnostic(diagnostic: EditorDiagnostic & { file: string }, openFile: string): EditorDiagnostic {
  return diagnostic.file === openFile ? diagnostic : { code: diagnostic.code, message: formatDiagnostic(diagnostic) }
}

/**
 * Compiles an article or an outline for the editor, with the input files and the diagrams rendered so far.
 * @throws {ArticleError} if the article can't be compiled
 */
export async function buildEditorDeck(
  request: WorkerMethods['deck']['params'],
  files: InputFiles,
  diagrams: ReadonlyMap<string, RenderedDiagram[]>,
): Promise<EditorDeck> {
  const { file, missing, notHere } = request
  await files.loadFontParser()
  const opened = openOutline(request.source, file, files, missing)
  const source = opened?.outline.markdown ?? request.source
  const assets: Record<string, string> = {}
  const findText = files.createTextLookup()
  const assetRequests = collectAssetRequests(source, file, findText)
  // Until a diagram is redrawn for its new neighbours, the compiler uses its last drawing.
  const latest = new Map([...diagrams].map(([key, drawings]) => [splitDiagramContext(key).source, drawings]))
  const drawn = assetRequests.diagrams.flatMap(
    ({ source }) => diagrams.get(source) ?? latest.get(splitDiagramContext(source).source) ?? [],
  )
  const options: CompileOptions = {
    file,
    diagrams,
    illustrations: createScenePlaceholders(assetRequests.requests),
    findImage: files.createImageLookup(assets, missing),
    findFont: files.createFontLookup(assets, missing),
    findText,
    findSlide: () => ({ problem: notHere }),
  }
  const compileOpened = (omittedLines?: CompileOptions['omittedLines']): CompiledDeck =>
    opened
      ? compileOutline(opened.outline, opened.cited, { ...options, omittedLines })
      : compile(source, { ...options, omittedLines })

  function omitLeaks(whole: CompiledDeck): CompiledDeck {
    const leaks = whole.warnings.filter(isLeak)
    if (leaks.length === 0) return whole

    const cited = opened && { file: opened.cited.file, text: opened.citedText }
    const omittedLines = findAffectedLines(leaks, whole, { file, text: request.source }, cited)
    return omittedLines ? compileOpened(omittedLines) : compile(EMPTY_ARTICLE, { file })
  }

  const wholeDeck = compileOpened()
  const deck = request.isForAudience ? omitLeaks(wholeDeck) : wholeDeck
  const citedPassages = deck.citations?.map(({ passage }) => passage)
  const passages = findSourcePassages(request.source, deck)
  // An outline is edited as text, not with directives.
  const places = opened ? [] : findDirectivePositions(source, passages, deck)
  const ranges = opened ? [] : findSlideRanges(source, passages, deck)
  const slides: EditorSlide[] = []
  for (const { frontmatter, content, note } of parseSync(deck.text, 'slides.md').slides) {
    const { first, last } = deck.slides[slides.length]!.source
    slides.push({
      frontmatter,
      parts: await renderSlots(content, highlightCode),
      note: await renderNote(note ?? ''),
      lines: [first, last],
      place: places[slides.length],
      range: ranges[slides.length],
    })
  }
  const omissions = assetRequests.diagrams.flatMap(({ source, line }) =>
    findOmissions(source).map(warning => ({ ...warning, line: line + warning.line })),
  )
  // They explain what a slide lacks here, such as icons, or a paragraph that became a note.
  const notices = deck.notices.filter(
    ({ code }) => code === 'drawing' || code === 'image-enlarged' || code === 'ambiguous-note',
  )
  const warnings = [
    ...deck.warnings.filter(warning => !isBlocking(warning)),
    ...notices,
    ...omissions.map(omission => ({ ...omission, file })),
  ]
  const editorPassages = passages.flatMap(passage => toEditorPassages(request.source, passage))
  return {
    source: request.source,
    title: deck.title,
    language: deck.language,
    minutes: deck.minutes,
    slides,
    errors: wholeDeck.warnings.filter(isBlocking).map(error => toEditorDiagnostic(error, file)),
    warnings: warnings.map(warning => toEditorDiagnostic(warning, file)),
    passages: markHiddenText(request, editorPassages, deck),
    publicLines: listPublicLines(deck),
    hiddenRanges: findRangeMarkers(request.source).ranges.filter(({ unclosed }) => !unclosed),
    lesson: citedPassages && opened?.outline.publishSource ? buildOutlineLesson(citedPassages) : buildLesson(deck),
    citedPassages,
    pendingDiagrams: assetRequests.diagrams.filter(({ source }) => !diagrams.has(source)),
    text: deck.text,
    assets,
    drawings: Object.fromEntries([
      ...drawn.map(({ name, svg }) => [name, svg] as const),
      ...[...files.drawings].filter(([name]) => deck.text.includes(name)),
    ]),
  }
}
