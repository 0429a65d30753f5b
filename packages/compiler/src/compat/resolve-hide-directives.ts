/**
 * `slide: this, hide` and `hide only` name a slide, so what they hide depends on where slides break. To keep private what
 * any release hid, the article is laid out by each release's rules, and each layout hides what the one before it hid.
 */
import type { Image, Nodes } from 'mdast'
import type { DeckContext } from '../layout/slides/create-slide.ts'
import type { Article } from '../model/article.ts'
import type { HideDirectives, HidingResult } from '../model/hide-directives.ts'
import type { LayoutRules, LayoutVersion } from '../model/layout-rules.ts'
import type { Slide } from '../model/slide.ts'
import { createReporter } from '../model/diagnostics.ts'
import { canDownloadImages, CURRENT_RULES, RELEASED_RULES } from '../model/layout-rules.ts'
import { withData } from '../model/nodes.ts'
import { hasNode, rewriteTree } from '../model/tree.ts'
import { withCodeRules } from '../text/measure/code-symbols.ts'
import { removeFigureNumbers } from '../transform/number-figures.ts'
import { findHiddenExtents } from './find-hidden-extents.ts'
import { coverNewSlides, hideSlides } from './hide-slides.ts'
import { reportHiddenSlides } from './report-hidden-slides.ts'

const RELEASED_VERSIONS: LayoutVersion[] = RELEASED_RULES.map(rules => ({ rules }))

/** An article with remote images has also been laid out before their download, and by 0.8.0 after it. */
const DOWNLOAD_VERSIONS: LayoutVersion[] = [
  { rules: CURRENT_RULES },
  ...RELEASED_RULES.filter(canDownloadImages).map(rules => ({ rules, usesDownloads: true })),
]

/** Passes the rules along with the content, for the functions that receive only nodes. */
export function attachRules<T extends Nodes>(tree: T, rules: LayoutRules): T {
  return rewriteTree(tree, { exit: node => withData(node, { rules }) as Nodes })
}

/** Releases up to 9d3ebe8a laid a `.drawing.svg` out as an ordinary image. */
function restoreDrawingImage(node: Nodes): Image | undefined {
  if (node.type !== 'image' || !node.data?.svgDrawing) return undefined

  const { drawing, svgDrawing, ...data } = node.data
  return { ...node, data: { ...data, ...svgDrawing.statedSize } }
}

/** Returns a copy with a reporter of its own. */
export function applyRules(article: Article, rules: LayoutRules): Article {
  const { tree } = rules.numbersFigures ? article : removeFigureNumbers(article)
  const restored = rules.compilesDrawings ? tree : rewriteTree(tree, { enter: restoreDrawingImage })
  return { ...article, tree: attachRules(restored, rules), report: createReporter(article.file) }
}

function isDownloadedImage(node: Nodes): boolean {
  return node.type === 'image' && node.data?.isDownloaded === true
}

function isRemoteImage(node: Nodes): boolean {
  return Boolean(node.data?.remoteImages) || isDownloadedImage(node)
}

/**
 * Returns undefined if the article has none of these directives.
 * @param deck the normalized article and its context
 * @param readVersion returns the normalized article as a release read it
 * @param splitIntoSlides returns the fitted slides, with the directives that target them
 */
export function resolveHideDirectives(
  deck: DeckContext,
  readVersion: (version: LayoutVersion) => Article,
  splitIntoSlides: (deck: DeckContext) => Slide[],
): HideDirectives | undefined {
  if (!deck.article.slideDirectives.some(({ hide }) => hide)) return undefined

  const createRelease = (version: LayoutVersion): DeckContext => ({
    ...deck,
    rules: version.rules,
    article: applyRules(readVersion(version), version.rules),
  })
  const releases = RELEASED_VERSIONS.map(createRelease)
  // The latest release can have downloaded an image that is now left out, such as a dark variant.
  const hasRemoteImages = [deck, releases.at(-1)!].some(({ article }) => hasNode(article.tree, isRemoteImage))
  // Each layout can hide more. Without downloads these are left out, so that a download never hides less.
  const downloads = hasRemoteImages ? DOWNLOAD_VERSIONS.map(createRelease) : []
  if ([deck, ...downloads].some(({ article }) => hasNode(article.tree, isDownloadedImage))) releases.push(...downloads)

  const hiddenLines = withCodeRules(releases[0]!.rules, () => findHiddenExtents(releases[0]!.article, deck.language))

  let previous: HidingResult = { slides: [], extents: hiddenLines }
  for (const release of releases) {
    const slides = withCodeRules(release.rules, () => splitIntoSlides({ ...release, hiddenLines }))
    // An image that a release took for a badge can get a new slide too.
    const covered = hasRemoteImages && canDownloadImages(release.rules) ? coverNewSlides(slides, previous) : previous
    previous = hideSlides(slides, covered, release.article)
  }

  function apply(slides: Slide[], article: Article): HidingResult {
    const result = hideSlides(slides, coverNewSlides(slides, previous), article)
    reportHiddenSlides(result, previous, article)
    return result
  }

  return { hiddenLines, apply }
}
