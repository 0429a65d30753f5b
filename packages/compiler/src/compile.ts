import type { RootContent } from 'mdast'
import type { LayoutHooks } from './layout/lay-out-deck.ts'
import type { DeckContext } from './layout/slides/create-slide.ts'
import type { Article } from './model/article.ts'
import type { CompileOptions } from './model/compile-options.ts'
import type { Deck } from './model/deck.ts'
import { checkSlideOptions } from './layout/check-slide-options.ts'
import { layOutDeck } from './layout/lay-out-deck.ts'
import { rotateSectionCache } from './layout/section-cache.ts'
import { ArticleError } from './model/diagnostics.ts'
import { toPlainText } from './model/nodes.ts'
import { createDeck } from './output/create-deck.ts'
import { trackFrontMatterImages } from './output/report-remote-images.ts'
import { reportTemplateVariables } from './output/report-template-variables.ts'
import { reportInlineLimits } from './parse/markdown/inline-limits.ts'
import { readArticle } from './parse/read-article.ts'
import { guessLanguage } from './text/prose/guess-language.ts'
import { adaptArticle } from './transform/adaptation/adapt-article.ts'
import { adaptIllustrations } from './transform/adaptation/adapt-illustrations.ts'
import { resolveCaptionTargets } from './transform/caption-targets.ts'
import { limitDrawings } from './transform/images/limit-drawings.ts'
import { trackPhotos } from './transform/images/track-photos.ts'
import { normalizeArticle } from './transform/normalize-article.ts'
import { omitLines } from './transform/omit-lines.ts'
import { pruneArticle } from './transform/prune-article.ts'

/**
 * Compiles an article to a Slidev deck and verifies that Slidev parses it as intended.
 * @throws {ArticleError} with the file, the line and a suggested fix
 */
export function compile(source: string, options: CompileOptions): Deck {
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
interface CompileHooks extends LayoutHooks {
  prepareArticle?: (article: Article) => Article
}

/** Runs the stages: parse, transform, layout and output. */
export function compileWithHooks(source: string, options: CompileOptions, hooks: CompileHooks): Deck {
  const { file, findText, findImage, diagrams = new Map() } = options
  rotateSectionCache()

  const parsed = options.parsed ?? readArticle(source, file, findText, options)
  const original = hooks.prepareArticle?.(parsed) ?? parsed
  const { language, isLanguageGuessed } = resolveLanguage(original, options)

  const photos = trackPhotos(original, findImage)
  const normalized = reportInlineLimits(source, file, () =>
    normalizeArticle(original, { language, findImage: photos.findImage, diagrams }),
  )
  const adapted = adaptArticle(omitLines(normalized, options.omittedLines), language, options)
  const illustrations = adaptIllustrations(options.illustrations ?? new Map(), adapted.article, adapted.hiddenIds)

  const captioned = resolveCaptionTargets(pruneArticle(adapted.article, adapted.deckConfig), adapted.deckConfig)
  const scope = photos.getScope(captioned)
  const article = photos.addToDrawings(captioned, scope)
  const context: DeckContext = { article, language, deckConfig: adapted.deckConfig, illustrations }

  const frontMatterImages = trackFrontMatterImages(article, findImage && limitDrawings(findImage, scope))
  const layout = layOutDeck(context, { ...options, findImage: frontMatterImages.find }, hooks)
  reportTemplateVariables(layout.slides, article, source)

  const deck = createDeck(layout, context, options, { source, article: original })
  return { ...deck, isLanguageGuessed, remoteImages: [...frontMatterImages.missing, ...deck.remoteImages] }
}

function resolveLanguage(article: Article, options: CompileOptions): Pick<Deck, 'language' | 'isLanguageGuessed'> {
  const declared = options.deckConfig?.language ?? article.meta.language ?? options.language
  const language = declared ?? guessLanguage(sampleText(article.tree.children))
  return { language: language ?? 'en', isLanguageGuessed: language === undefined }
}

/** Returns the text of the first blocks, without code, for language detection. */
function sampleText(blocks: RootContent[]): string {
  const words = blocks.slice(0, 200).flatMap(block => (block.type === 'html' && block.data?.note) || block)
  return toPlainText(words.filter(({ type }) => type !== 'code'))
}
