import type { RootContent } from 'mdast'
import type { ArticleStructure } from './layout/sections/build-structure.ts'
import type { DeckContext } from './layout/slides/create-slide.ts'
import type { LinkTargets } from './layout/slides/link-targets.ts'
import type { TransformContext } from './layout/transform-context.ts'
import type { ArticleDefaults } from './model/article-meta.ts'
import type { Article } from './model/article.ts'
import type { FontFace } from './model/branding.ts'
import type { CompileOptions } from './model/compile-options.ts'
import type { DeckEntry } from './model/deck-config.ts'
import type { Diagnostic } from './model/diagnostics.ts'
import type { RemoteImage } from './model/image-lookup.ts'
import type { LayoutVersion } from './model/layout-rules.ts'
import type { Slide } from './model/slide.ts'
import { checkSlideOptions } from './check-slide-options.ts'
import { rereadArticle } from './compat/reread-article.ts'
import { resolveHideDirectives } from './compat/resolve-hide-directives.ts'
import { rotateSectionCache } from './layout/section-cache.ts'
import { buildStructure } from './layout/sections/build-structure.ts'
import { joinDeckPages } from './layout/sections/join-deck-pages.ts'
import { isMarked, isMostlyProse } from './layout/selection/select-text.ts'
import { skipBoilerplate } from './layout/selection/skip-boilerplate.ts'
import { SLIDE_TRANSFORMS, SPLIT_TRANSFORMS } from './layout/slide-transforms.ts'
import { attachSpeakerNotes } from './layout/slides/attach-speaker-notes.ts'
import { buildSlides } from './layout/slides/build-slides.ts'
import { createClosingSlide, createCoverSlide } from './layout/slides/cover-and-closing.ts'
import { listRelativeLinks, mapAnchorsToPassages, mapLinkTargets } from './layout/slides/link-targets.ts'
import { listSlideDrawings, reportDrawings } from './layout/slides/report-drawings.ts'
import { reportOmittedContent } from './layout/slides/report-omitted-content.ts'
import { createAnchorResolver, findMovedSections } from './layout/slides/route-aliases.ts'
import { getSlideTimings, getTotalMinutes } from './layout/slides/timing.ts'
import { findUnmatchedEntries } from './layout/slides/unmatched-config.ts'
import { locateLine } from './model/article.ts'
import { mergeBranding, resolveBranding } from './model/branding.ts'
import { ArticleError } from './model/diagnostics.ts'
import { CURRENT_RULES } from './model/layout-rules.ts'
import { getEndLine, getStartLine, toPlainText } from './model/nodes.ts'
import { overlaps } from './model/slide.ts'
import { reportExposedContent } from './output/privacy/report-exposed-content.ts'
import { assertPublicSceneFiles } from './output/privacy/scene-files.ts'
import { reportRemoteImages, trackFrontMatterImages } from './output/report-remote-images.ts'
import { createHeadmatter } from './output/slidev/headmatter.ts'
import { serializeDeck, serializeSlide } from './output/slidev/serialize-deck.ts'
import { assertChangesReadBack } from './output/slidev/verify-round-trip.ts'
import { applyDefaults } from './parse/frontmatter/apply-defaults.ts'
import { reportInlineLimits } from './parse/markdown/inline-limits.ts'
import { readArticle } from './parse/read-article.ts'
import { withAuthorFont } from './text/measure/author-font.ts'
import { guessLanguage } from './text/prose/guess-language.ts'
import { adaptArticle, adaptIllustrations } from './transform/adaptation/adapt-article.ts'
import { joinCjkLines } from './transform/join-cjk-lines.ts'
import { normalizeArticle } from './transform/normalize-article.ts'
import { createPublicFilter } from './transform/public-content.ts'

/** A compiled deck. */
export interface Deck {
  /** The whole text of slides.md. */
  text: string
  title: string
  language: string
  /** No language was declared and detection failed, so English is assumed. */
  isLanguageGuessed: boolean
  slides: Slide[]
  /** Where the article's blocks begin. `depth`: of a heading, unless it was generated for a quiz or an exercise. */
  blocks: { line: number; isHeading: boolean; depth?: number }[]
  /** The article without notes and hidden content, with line numbers: for outputs that show more than the slides. */
  publicBlocks: { block: RootContent; first: number; last: number }[]
  /** Where links from other articles lead. */
  linkTargets: LinkTargets
  /** The URLs of its public links to other files. */
  links: string[]
  /** Its public images on other sites that have no copy. */
  remoteImages: RemoteImage[]
  /** Source ranges of the slides removed by `slide: this, hide`. */
  hidden: Slide['source'][]
  /** Most of the article is prose that its slides leave out, so an outline would make a better talk. */
  isMostlyProse: boolean
  /** Speaking time, in minutes. */
  minutes: number
  warnings: Diagnostic[]
  /** About valid input whose effect may surprise. */
  notices: Diagnostic[]
}

/**
 * Compiles an article to a Slidev deck and verifies that Slidev parses it as intended.
 * @throws {ArticleError} with the file, the line and a suggested fix
 */
export function compile(source: string, { plan, ...rest }: CompileOptions & { plan?: DeckEntry }): Deck {
  // `plan` is the released name.
  const options = { deckConfig: plan, ...rest }
  const { deck: deckConfig, problems = [] } = options.deckConfig ? checkSlideOptions(options.deckConfig) : {}
  const hooks = options.base ? {} : { prepareArticle: assertStandalone }
  const deck = compileWithHooks(source, { ...options, deckConfig }, hooks)
  const select = (isNotice: boolean) =>
    problems.flatMap(({ severity, ...diagnostic }) => ((severity === 'notice') === isNotice ? [diagnostic] : []))
  return { ...deck, warnings: [...select(false), ...deck.warnings], notices: [...select(true), ...deck.notices] }
}

function assertStandalone(article: Article): Article {
  const { file, meta } = article
  if (!meta.extends) return article
  throw new ArticleError(
    file,
    meta.extends.line,
    `extends: ${meta.extends.name} works only with the podium command, which includes the talk. ` +
      'Edit this file in a text editor, and view it with "podium present"',
  )
}

/** The steps in which an outline differs from an article. */
interface CompileHooks {
  prepareArticle?: (article: Article) => Article
  /** Text that looks like a byline or a biography stays on its slide. */
  keepsBoilerplate?: boolean
  createSlides?: (structure: ArticleStructure, context: DeckContext) => Slide[]
  /** Runs after all transforms. */
  finishSlides?: (slides: Slide[]) => Slide[]
  getMinutes?: (slides: Slide[]) => number
}

export function compileWithHooks(source: string, options: CompileOptions, hooks: CompileHooks): Deck {
  const { getMinutes = getTotalMinutes } = hooks
  const { file, findImage, diagrams = new Map() } = options
  rotateSectionCache()
  const parsed = options.parsed ?? readArticle(source, file, options.findText, options.deckConfig?.slides)
  const original = hooks.prepareArticle?.(parsed) ?? parsed
  const declaredLanguage = options.deckConfig?.language ?? original.meta.language ?? options.language
  const guessed = declaredLanguage === undefined ? guessLanguage(sampleText(original.tree.children)) : undefined
  const language = declaredLanguage ?? guessed ?? 'en'

  const normalized = reportInlineLimits(source, file, () =>
    normalizeArticle(original, { language, findImage, diagrams }),
  )
  const { article: adapted, deckConfig, hiddenIds } = adaptArticle(normalized, language, options)
  const illustrations = adaptIllustrations(options.illustrations ?? new Map(), adapted, hiddenIds)
  const deck: DeckContext = { article: adapted, language, deckConfig, illustrations, rules: CURRENT_RULES }
  const readVersion = (version: LayoutVersion) =>
    hooks.createSlides ? adapted : rereadArticle(source, options, language, version)
  // The slides of an outline break only at its headings, under any rules.
  const hideDirectives = resolveHideDirectives(deck, readVersion, other =>
    hooks.createSlides ? [] : splitIntoSlides(other, options, hooks),
  )

  const frontMatterImages = trackFrontMatterImages(adapted, findImage)
  const draftOptions = { ...options, findImage: frontMatterImages.find }
  const draft = createDraft({ ...deck, hiddenLines: hideDirectives?.hiddenLines }, draftOptions, hooks)
  const { slides: draftSlides, faces, branding } = draft
  const context: TransformContext = { ...draft.context, hideDirectives }
  const { article, structure, hidden } = context
  const slides = withAuthorFont(faces, () => {
    const transformed = SLIDE_TRANSFORMS.reduce((current, transform) => transform(current, context), draftSlides)
    return hooks.finishSlides?.(transformed) ?? transformed
  })
  reportOmittedContent(slides, draftSlides, illustrations, context)

  const minutes = getMinutes(slides)
  const moved = options.short ? {} : findMovedSections(structure, slides, hidden)
  const headmatter = {
    ...createHeadmatter(article.meta, language),
    ...branding,
    ...deckConfig?.headmatter,
    ...(branding.look && { look: mergeBranding(deckConfig?.headmatter?.look, branding.look) }),
    ...options.headmatter,
    ...(Object.keys(moved).length > 0 && { moved: Object.assign(moved, deckConfig?.headmatter?.moved) }),
    duration: `${minutes}min`,
    slides: slides.length,
    totalMinutes: minutes,
  }
  const moments = getSlideTimings(slides)
  const located = slides.map(slide => restoreSourceLines(slide, article))
  const texts = located.map((slide, i) =>
    serializeSlide(slide, slide.source.file ?? file, language, i === 0 ? headmatter : undefined, moments[i]),
  )
  const text = serializeDeck(texts)
  assertChangesReadBack(texts, file)
  const filter = createPublicFilter(adapted, hidden)
  const publicBlocks = filter
    .filterBlocks(adapted.tree.children)
    .map(block => ({ block, first: getStartLine(block, article), last: getEndLine(block, article) }))
  assertPublicSceneFiles(article, hidden, filter.isVisible)
  reportExposedContent(article, {
    source,
    findText: options.findText,
    filter,
    illustrations: options.illustrations,
    files: [...new Set(slides.flatMap(({ publishedFiles = [] }) => publishedFiles))],
    drawings: listSlideDrawings(slides),
  })
  const remoteImages = [...frontMatterImages.missing, ...reportRemoteImages(adapted, filter)]
  reportDrawings(
    slides,
    publicBlocks.map(({ block }) => block),
    article.report,
  )
  return {
    text,
    title: structure.title,
    language,
    isLanguageGuessed: declaredLanguage === undefined && guessed === undefined,
    slides: located,
    blocks: locateBlocks(article, original),
    publicBlocks,
    linkTargets: mapLinkTargets(mapAnchorsToPassages(structure, filter), createAnchorResolver(slides, structure)),
    links: publicBlocks.flatMap(({ block }) => listRelativeLinks(block)),
    remoteImages,
    hidden,
    isMostlyProse: isMostlyProse(slides),
    minutes,
    warnings: [...findUnmatchedEntries(deckConfig, structure, draftSlides), ...article.report.warnings],
    notices: article.report.notices,
  }
}

/** Gives a slide of an adapted talk the lines of its own file. */
function restoreSourceLines(slide: Slide, article: Article): Slide {
  if (!article.locateLine) return slide
  const [first, last] = [locateLine(article, slide.source.first), locateLine(article, slide.source.last)]
  const lines = { first: first.line, last: last.file === first.file ? Math.max(first.line, last.line) : first.line }
  return { ...slide, source: { ...lines, ...(first.file !== article.file && { file: first.file }) } }
}

/** The slides before fitting, and what the transforms need. */
interface Draft {
  slides: Slide[]
  context: TransformContext
  /** The author's font, in which the text is measured. */
  faces: FontFace[]
  branding: Omit<ReturnType<typeof resolveBranding>, 'faces'>
}

function createDraft(deck: DeckContext, options: CompileOptions, hooks: CompileHooks): Draft {
  const { language, deckConfig, rules, hiddenLines = [] } = deck
  const { createSlides = createDraftSlides } = hooks

  const joinsPages = rules.joinsMarpPages && !hooks.createSlides
  const paged = joinsPages ? joinDeckPages(deck.article, hiddenLines, deckConfig?.slides) : deck.article
  const keepsBoilerplate = hooks.keepsBoilerplate ?? paged !== deck.article
  const joined = rules.joinsCjkLines ? joinCjkLines(paged, language) : paged
  const { article, structure } = prepareSections(joined, hiddenLines, keepsBoilerplate, options.defaults)
  const { report } = article

  const { faces: authorFaces, ...branding } = resolveBranding(article.meta.look, options, report.warn)
  const faces = rules.measuresAuthorFont ? authorFaces : []
  const slides = withAuthorFont(faces, () => createSlides(structure, { ...deck, article }))

  return {
    slides,
    faces,
    branding,
    context: { article, report, structure, language, options, hiddenLines, hidden: [] },
  }
}

function splitIntoSlides(deck: DeckContext, options: CompileOptions, hooks: CompileHooks): Slide[] {
  const { slides, faces, context } = createDraft(deck, options, hooks)
  return withAuthorFont(faces, () =>
    SPLIT_TRANSFORMS.reduce((current, transform) => transform(current, context), slides),
  )
}

/** Splits the article into sections, and moves a byline to its authors. */
function prepareSections(
  article: Article,
  hiddenLines: Slide['source'][],
  keepsBoilerplate: boolean,
  defaults: readonly ArticleDefaults[] = [],
): Pick<TransformContext, 'article' | 'structure'> {
  const structure = buildStructure(article)
  const isKept = (block: RootContent) =>
    keepsBoilerplate ||
    isMarked(block, { article }) ||
    hiddenLines.some(lines =>
      overlaps(lines, { first: getStartLine(block, article), last: getEndLine(block, article) }),
    )
  const { sections, authors } = skipBoilerplate(structure.sections, article.meta.authors, isKept)
  const meta = defaults.reduce(applyDefaults, { ...article.meta, authors })
  return { article: { ...article, meta }, structure: { ...structure, sections } }
}

/** Creates the cover, the body, the closing slide and the appendix, before fitting. */
function createDraftSlides(structure: ArticleStructure, context: DeckContext): Slide[] {
  const { article, language, deckConfig, illustrations } = context
  const body = buildSlides(structure, context)
  const isAppendix = ({ source }: Slide) => source.first >= (structure.appendix ?? Infinity)
  return [
    ...attachSpeakerNotes(
      [createCoverSlide(article, structure, deckConfig, illustrations)],
      structure.ends.cover.annotations,
      language,
    ),
    ...body.filter(slide => !isAppendix(slide)),
    ...attachSpeakerNotes(
      [createClosingSlide(article, structure, language, deckConfig, illustrations)],
      structure.ends.end.annotations,
      language,
    ),
    ...body.filter(isAppendix),
  ]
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

/** Returns the text of the first blocks, without code, for language detection. */
function sampleText(blocks: RootContent[]): string {
  const words = blocks.slice(0, 200).flatMap(block => (block.type === 'html' && block.data?.note) || block)
  return toPlainText(words.filter(({ type }) => type !== 'code'))
}
