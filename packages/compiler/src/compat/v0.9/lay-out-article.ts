import type { Lines } from '../leaves.ts'
import type { Article, Directive, HidingResult, Illustrations, Options, Section, Slide } from './release.js'
import * as release from './release.js'

export interface ReleaseOptions extends Options {
  /** Set for an outline: the front matter that it inherits from its article. */
  outlineMeta?: object
  /** A browser loads it beforehand. */
  bibtexParser?: unknown
}

/** An article as 0.9.0 laid it out. */
export interface ReleasedLayout {
  article: Article
  illustrations: Illustrations
  /** The sections, divided at their breaks. */
  parts: Section[]
  /** The line on which the appendix starts. */
  appendix: number
  /** The fitted slides in order, including the hidden ones. */
  slides: Slide[]
  hiddenSlides: Slide[]
  /** Without those that `slide: this, text` moved to the notes. */
  visibleSlides: Slide[]
  /** The deck's slides, with their final titles and notes, and its added dividers. */
  finalSlides: Slide[]
  /** What the deck or the reading view left out. */
  hiddenLines: Lines[]
  /** The `hide` directives that hide nothing. */
  unmatched: Directive[]
}

export function isHiddenSlide({ directives = [] }: Slide): boolean {
  return directives.some(({ hide }) => hide)
}

function readArticle(source: string, { file, findText, deckConfig, outlineMeta }: ReleaseOptions): Article {
  const article = release.readArticle(source, file, findText, deckConfig?.slides)
  if (!outlineMeta) return article

  const tree = { ...article.tree, children: article.tree.children.map(release.demoteHeading) }
  return { ...article, tree, meta: { ...article.meta, ...outlineMeta } }
}

/** The steps of that release's `compile`, up to the output stage. */
function layOutDeck(source: string, options: ReleaseOptions): ReleasedLayout | undefined {
  const { findImage, diagrams = new Map(), outlineMeta } = options
  const hooks: Parameters<typeof release.layOutDeck>[2] = outlineMeta
    ? { keepsBoilerplate: true, createSlides: (...input) => release.buildOutlineSlides(...input, new Map()) }
    : {}

  const original = readArticle(source, options)
  const { language } = release.resolveLanguage(original, options)
  const normalized = release.normalizeArticle(original, { language, findImage, diagrams })
  const { article, deckConfig, hiddenIds } = release.adaptArticle(normalized, language, options)
  const illustrations = release.adaptIllustrations(options.illustrations ?? new Map(), article, hiddenIds)
  const context = { article, language, deckConfig, illustrations, rules: release.CURRENT_RULES }

  const hideDirectives = release.resolveHideDirectives(
    context,
    version => (outlineMeta ? article : release.rereadArticle(source, options, language, version)),
    earlier => (outlineMeta ? [] : release.splitIntoSlides(earlier, options, hooks)),
  )
  if (!hideDirectives) return undefined

  let result: HidingResult = { slides: [], extents: [] }
  const layout = release.layOutDeck(context, options, hooks, {
    ...hideDirectives,
    apply: (...input) => (result = hideDirectives.apply(...input)),
  })

  const { slides, extents } = result
  const { hidden, structure } = layout.context
  const shownBodies = new Set(release.removeExcludedSlides(slides).map(({ body }) => body))
  const attached = new Set(slides.flatMap(({ directives = [] }) => directives))
  const hasEffect = (directive: Directive) =>
    attached.has(directive) || extents.some(extent => extent.directive.line === directive.line)

  return {
    article,
    illustrations,
    parts: structure.sections,
    appendix: structure.appendix ?? Infinity,
    slides,
    hiddenSlides: slides.filter(isHiddenSlide),
    visibleSlides: slides.filter(({ body }) => shownBodies.has(body)),
    finalSlides: layout.slides,
    hiddenLines: hidden,
    unmatched: article.slideDirectives.filter(directive => directive.hide && !hasEffect(directive)),
  }
}

/** Returns undefined if 0.9.0 finds no `slide: this, hide` in the article. */
export function layOutArticle(source: string, options: ReleaseOptions): ReleasedLayout | undefined {
  if (options.bibtexParser) release.setBibtexParser(options.bibtexParser)
  release.rotateSectionCache()

  const deck = layOutDeck(source, options)
  if (!deck || deck.illustrations.size === 0 || options.outlineMeta) return deck

  // The reading view was laid out without illustrations, so it could leave out other lines than the deck.
  const reading = layOutDeck(source, { ...options, illustrations: undefined })!
  return { ...deck, hiddenLines: [...deck.hiddenLines, ...reading.hiddenLines] }
}
