/**
 * `slide: this, hide` and `hide only` name a slide, so what they hide depends on where slides break. To keep private what
 * any release hid, the article is laid out by each release's rules, and each layout hides what the one before it hid.
 */
import type { Nodes } from 'mdast'
import type { Article } from '../article/article.ts'
import type { Slide } from '../slide.ts'
import type { DeckContext } from '../slides/create-slide.ts'
import type { HidingResult } from './hide-slides.ts'
import type { LayoutRules } from './layout-rules.ts'
import { removeFigureNumbers } from '../article/number-figures.ts'
import { createReporter } from '../diagnostics.ts'
import { withCodeRules } from '../measure/code-symbols.ts'
import { findHiddenExtents } from './find-hidden-extents.ts'
import { coverNewSlides, hideSlides } from './hide-slides.ts'
import { attachRules, CURRENT_RULES, RELEASED_RULES } from './layout-rules.ts'
import { reportHiddenSlides } from './report-hidden-slides.ts'
import { restoreDrawingImages } from './restore-drawing-images.ts'

export interface HideDirectives {
  /** Hidden in any layout. Slides break where these lines start and end. */
  hiddenLines: Slide['source'][]
  /** Adds a `hide` directive to every slide that must stay hidden, and reports what the author may not expect. */
  apply: (slides: Slide[], article: Article) => HidingResult
}

/** Returns a copy whose diagnostics are discarded. */
function applyRules(article: Article, rules: LayoutRules): Article {
  const { tree } = rules.numbersFigures ? article : removeFigureNumbers(article)
  const restored = rules.compilesDrawings ? tree : restoreDrawingImages(tree)
  return { ...article, tree: attachRules(restored, rules), report: createReporter(article.file) }
}

function hasRemoteImage(node: Nodes): boolean {
  if (node.data?.remoteImages) return true
  if (node.type === 'image') return node.data?.isDownloaded === true
  return 'children' in node && node.children.some(hasRemoteImage)
}

/**
 * Returns undefined if the article has none of these directives.
 * @param deck the normalized article and its context
 * @param readWithRules returns the normalized article as a release read it
 * @param splitIntoSlides returns the fitted slides, with the directives that target them
 */
export function resolveHideDirectives(
  deck: DeckContext,
  readWithRules: (rules: LayoutRules) => Article,
  splitIntoSlides: (deck: DeckContext) => Slide[],
): HideDirectives | undefined {
  if (!deck.article.slideDirectives.some(({ hide }) => hide)) return undefined

  // Downloading an image moves slide breaks too, so today's layout without it counts as one more release.
  const hasRemoteImages = hasRemoteImage(deck.article.tree)
  const ruleSets = hasRemoteImages ? [...RELEASED_RULES, CURRENT_RULES] : RELEASED_RULES
  const releases = ruleSets.map(rules => ({ ...deck, rules, article: applyRules(readWithRules(rules), rules) }))
  const hiddenLines = withCodeRules(releases[0]!.rules, () => findHiddenExtents(releases[0]!.article, deck.language))

  let previous: HidingResult = { slides: [], extents: hiddenLines }
  for (const release of releases) {
    const slides = withCodeRules(release.rules, () => splitIntoSlides({ ...release, hiddenLines }))
    // An image that a release took for a badge can get a new slide too.
    const covered = release.rules === CURRENT_RULES ? coverNewSlides(slides, previous) : previous
    previous = hideSlides(slides, covered, release.article)
  }

  function apply(slides: Slide[], article: Article): HidingResult {
    const result = hideSlides(slides, hasRemoteImages ? coverNewSlides(slides, previous) : previous, article)
    reportHiddenSlides(result, article)
    return result
  }

  return { hiddenLines, apply }
}
