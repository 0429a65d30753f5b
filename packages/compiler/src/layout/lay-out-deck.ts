import type { RootContent } from 'mdast'
import type { ArticleDefaults } from '../model/article-meta.ts'
import type { Article } from '../model/article.ts'
import type { FontFace } from '../model/branding.ts'
import type { CompileOptions } from '../model/compile-options.ts'
import type { Diagnostic } from '../model/diagnostics.ts'
import type { Slide } from '../model/slide.ts'
import type { ArticleStructure } from './sections/build-structure.ts'
import type { SlideTransform } from './slide-transforms.ts'
import type { DeckContext } from './slides/create-slide.ts'
import type { TransformContext } from './transform-context.ts'
import { resolveBranding } from '../model/branding.ts'
import { applyDefaults } from '../parse/frontmatter/apply-defaults.ts'
import { withAuthorFont } from '../text/measure/author-font.ts'
import { joinCjkLines } from '../transform/join-cjk-lines.ts'
import { reportCredits } from './checks/report-credits.ts'
import { reportMissedCallouts } from './checks/report-missed-callouts.ts'
import { reportOmittedContent } from './checks/report-omitted-content.ts'
import { reportSmallFormulas } from './checks/report-small-formulas.ts'
import { findUnmatchedEntries } from './checks/unmatched-config.ts'
import { buildStructure } from './sections/build-structure.ts'
import { joinDeckPages } from './sections/join-deck-pages.ts'
import { isMarked } from './selection/select-text.ts'
import { skipBoilerplate } from './selection/skip-boilerplate.ts'
import { SLIDE_TRANSFORMS } from './slide-transforms.ts'
import { buildSlides } from './slides/build-slides.ts'
import { getTotalMinutes } from './slides/timing.ts'
import { addCoverAndClosing } from './title-slides/cover-and-closing.ts'

/** The steps in which an outline differs from an article. */
export interface LayoutHooks {
  /** Text that looks like a byline or a biography stays on its slide. */
  keepsBoilerplate?: boolean
  /** Only an outline has citations. With this hook, its section with `slide: end` can be a final claim. */
  hasCitation?: (line: number) => boolean
  createSlides?: (structure: ArticleStructure, context: DeckContext) => Slide[]
  /** Runs after all transforms. */
  finishSlides?: (slides: Slide[]) => Slide[]
  getMinutes?: (slides: Slide[]) => number
}

/** The slides before fitting, and what the transforms need. */
interface Draft {
  slides: Slide[]
  context: TransformContext
  /** The author's font, in which the text is measured. */
  faces: FontFace[]
  branding: Omit<ReturnType<typeof resolveBranding>, 'faces'>
}

/** The final slides, and what the output stage needs to know about them. */
export interface DeckLayout extends Pick<Draft, 'context' | 'branding'> {
  slides: Slide[]
  /** Speaking time. */
  minutes: number
  /** About the entries of the deck config that match no slide. */
  configWarnings: Diagnostic[]
}

/** Turns a normalized article into slides. */
export function layOutDeck(deck: DeckContext, options: CompileOptions, hooks: LayoutHooks): DeckLayout {
  const { finishSlides = slides => slides, getMinutes = getTotalMinutes } = hooks
  const draft = createDraft(deck, options, hooks)
  const { faces, context } = draft

  const transforms: SlideTransform[] = [...SLIDE_TRANSFORMS, finishSlides]
  const slides = withAuthorFont(faces, () =>
    transforms.reduce((current, transform) => transform(current, context), draft.slides),
  )
  reportOmittedContent(slides, draft.slides, deck.illustrations, context)
  reportSmallFormulas(slides, context)
  reportMissedCallouts(slides, context)
  withAuthorFont(faces, () => reportCredits(slides, context))

  return {
    slides,
    context,
    branding: draft.branding,
    minutes: getMinutes(slides),
    configWarnings: findUnmatchedEntries(deck.deckConfig, context, draft.slides),
  }
}

function createDraft(deck: DeckContext, options: CompileOptions, hooks: LayoutHooks): Draft {
  const { language, deckConfig } = deck
  const { createSlides = createDraftSlides } = hooks

  const paged = hooks.createSlides ? deck.article : joinDeckPages(deck.article, deckConfig?.slides)
  const keepsBoilerplate = hooks.keepsBoilerplate ?? paged !== deck.article
  const joined = joinCjkLines(paged, language)
  const meta = { ...joined.meta, bareHeadings: deckConfig?.bareHeadings ?? joined.meta.bareHeadings }
  const { article, structure } = prepareSections({ ...joined, meta }, { ...hooks, keepsBoilerplate }, options.defaults)
  const { report } = article

  const { faces, ...branding } = resolveBranding(article.meta.look, options, report.warn)
  const slides = withAuthorFont(faces, () => createSlides(structure, { ...deck, article }))

  return {
    slides,
    faces,
    branding,
    context: { article, report, structure, language, options },
  }
}

/** Splits the article into sections, and moves a byline to its authors. */
function prepareSections(
  article: Article,
  { keepsBoilerplate, hasCitation }: LayoutHooks,
  defaults: readonly ArticleDefaults[] = [],
): Pick<TransformContext, 'article' | 'structure'> {
  const structure = buildStructure(article, hasCitation)
  const isKept = (block: RootContent) => keepsBoilerplate || isMarked(block, { article })
  const { sections, authors } = skipBoilerplate(structure.sections, article.meta.authors, isKept)
  const meta = defaults.reduce(applyDefaults, { ...article.meta, authors })
  return { article: { ...article, meta }, structure: { ...structure, sections } }
}

/** Creates the cover, the body, the closing slide and the appendix, before fitting. */
function createDraftSlides(structure: ArticleStructure, context: DeckContext): Slide[] {
  return addCoverAndClosing(buildSlides(structure, context), structure, context)
}
