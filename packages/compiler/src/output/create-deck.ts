import type { DeckLayout } from '../layout/lay-out-deck.ts'
import type { DeckContext } from '../layout/slides/create-slide.ts'
import type { Article } from '../model/article.ts'
import type { CompileOptions, PublishedFile } from '../model/compile-options.ts'
import type { Deck } from '../model/deck.ts'
import type { Section } from '../model/section.ts'
import type { Slide } from '../model/slide.ts'
import { listSlideDrawings, reportDrawings } from '../layout/checks/report-drawings.ts'
import { listRelativeLinks, mapAnchorsToPassages, mapLinkTargets } from '../layout/links/link-targets.ts'
import { createAnchorResolver } from '../layout/links/route-aliases.ts'
import { formatDuration } from '../layout/slides/running-times.ts'
import { getSlideTimings } from '../layout/slides/timing.ts'
import { isAcceptedLine, locateLine } from '../model/article.ts'
import { getLineRange, getStartLine } from '../model/nodes.ts'
import { createPublicFilter, listPublicBlocks } from '../transform/public-content.ts'
import { findOmittedText } from './find-omitted-text.ts'
import { listCodeFiles } from './list-code-files.ts'
import { reportExposedContent } from './privacy/report-exposed-content.ts'
import { reportCodeBlocks } from './report-code-blocks.ts'
import { reportRemoteImages } from './report-remote-images.ts'
import { reportUnusedOptions } from './report-unused-options.ts'
import { createHeadmatter } from './slidev/headmatter.ts'
import { serializeDeck, serializeSlide } from './slidev/serialize-deck.ts'
import { serializeNotes } from './slidev/speaker-notes.ts'
import { assertChangesReadBack } from './slidev/verify-round-trip.ts'

interface OriginalArticle {
  /** The file's text. */
  source: string
  /** Before normalization. */
  article: Article
}

/** Writes the Slidev Markdown, and checks what is about to be published. */
export function createDeck(
  layout: DeckLayout,
  deck: DeckContext,
  options: CompileOptions,
  original: OriginalArticle,
): Omit<Deck, 'isLanguageGuessed'> {
  const { slides, minutes, configWarnings } = layout
  const { article, structure, language, report } = layout.context

  const headmatter = createHeadmatter(layout, deck.deckConfig?.headmatter)
  const timings = getSlideTimings(slides)
  const located = slides.map(slide => restoreSourceLines(moveNotesToFile(slide, language, options), article))
  const texts = located.map((slide, i) =>
    serializeSlide(slide, slide.source.file ?? options.file, language, i === 0 ? headmatter : undefined, timings[i]),
  )
  assertChangesReadBack(texts, options.file)

  const filterBlocks = createPublicFilter(deck.article)
  const publicBlocks = listPublicBlocks(deck.article)
  const closing = { title: slides.at(-1)?.title ?? [], blocks: structure.closingBlocks }
  const sections = [...structure.sections, closing].map(({ title, blocks }) => ({
    title,
    blocks: filterBlocks(blocks),
  }))
  const passages = mapAnchorsToPassages(structure, filterBlocks)

  const { findText, illustrations } = options
  const files = listPublishedFiles(slides)
  reportExposedContent(article, {
    source: original.source,
    findText,
    illustrations,
    files: listPublishedFiles(slides.filter(({ source }) => !isAcceptedLine(article, source.first))),
    drawings: listSlideDrawings(slides),
  })

  const remoteImages = reportRemoteImages(deck.article)
  reportDrawings(slides, publicBlocks, report)
  reportCodeBlocks(deck.article)
  reportUnusedOptions(deck.article)

  return {
    text: serializeDeck(texts),
    title: structure.title,
    language,
    dialects: original.article.dialects,
    slides: located.map((slide, i) => ({ ...slide, chapter: findChapter(slides[i]!, structure.sections) })),
    blocks: locateBlocks(article, original.article),
    publicBlocks: publicBlocks.map(block => ({ block, ...getLineRange(block, article) })),
    linkTargets: mapLinkTargets(passages, createAnchorResolver(slides, structure)),
    links: publicBlocks.flatMap(block => listRelativeLinks(block)),
    codeFiles: [...listCodeFiles(deck.article), ...files.flatMap(({ path }) => (path ? { path, isPart: false } : []))],
    remoteImages,
    ...findOmittedText(sections, slides, layout.context),
    density: article.meta.density,
    minutes,
    duration: timings[0] && formatDuration(timings[0].total),
    warnings: [...configWarnings, ...report.warnings],
    notices: report.notices,
  }
}

function findChapter({ layout, source }: Slide, sections: Section[]): string | undefined {
  if (layout === 'cover' || layout === 'end') return undefined
  return sections.findLast(
    ({ level, above, firstLine }) => level > 0 && above.length === 0 && firstLine <= source.first,
  )?.id
}

function listPublishedFiles(slides: Slide[]): PublishedFile[] {
  return [...new Set(slides.flatMap(({ publishedFiles = [] }) => publishedFiles))]
}

/** A custom slide that replaces its heading's slide gets that slide's script and notes. */
function moveNotesToFile(slide: Slide, language: string, { file, addSlideNote }: CompileOptions): Slide {
  if (slide.file === undefined || slide.notes.length === 0 || !addSlideNote) return slide

  const { note } = serializeNotes(slide, language, false)
  return { ...slide, file: addSlideNote(slide.file, note, `${file} ${slide.alias}`) }
}

/** Gives a slide of an adapted talk the lines of its own file. */
function restoreSourceLines(slide: Slide, article: Article): Slide {
  if (!article.locateLine) return slide
  const [first, last] = [locateLine(article, slide.source.first), locateLine(article, slide.source.last)]
  const lines = { first: first.line, last: last.file === first.file ? Math.max(first.line, last.line) : first.line }
  return { ...slide, source: { ...lines, ...(first.file !== article.file && { file: first.file }) } }
}

/** `original` is the article before normalization, which adds headings for quizzes and exercises. */
function locateBlocks(article: Article, original: Article): Deck['blocks'] {
  const authored = new Set(
    original.tree.children
      .filter(({ type }) => type === 'heading' || type === 'html')
      .map(block => getStartLine(block, original)),
  )
  return article.tree.children.map(block => ({
    line: getStartLine(block, article),
    isHeading: block.type === 'heading',
    ...(block.type === 'heading' && authored.has(getStartLine(block, article)) && { depth: block.depth }),
  }))
}
