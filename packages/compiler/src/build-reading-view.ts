import type { CompileOptions } from './model/compile-options.ts'
import type { OutlinePassage } from './model/outline-passage.ts'
import type { ReadingView } from './output/reading-view/create-reading-view.ts'
import type { HtmlRenderOptions } from './output/reading-view/render-html.ts'
import { findNodes } from './model/tree.ts'
import { createReadingView } from './output/reading-view/create-reading-view.ts'
import { readArticle } from './parse/read-article.ts'
import { resolveBlockLanguage } from './text/code/resolve-language.ts'
import { adaptArticle } from './transform/adaptation/adapt-article.ts'
import { resolveCaptionTargets } from './transform/caption-targets.ts'
import { trackPhotos } from './transform/images/track-photos.ts'
import { joinCjkLines } from './transform/join-cjk-lines.ts'
import { normalizeArticle } from './transform/normalize-article.ts'
import { omitLines } from './transform/omit-lines.ts'
import { pruneArticle } from './transform/prune-article.ts'

export interface ReadingOptions
  extends
    Omit<HtmlRenderOptions, 'resolveAnchor'>,
    Pick<CompileOptions, 'file' | 'language' | 'deckConfig' | 'base' | 'diagrams'>,
    Pick<CompileOptions, 'findImage' | 'findBaseImage' | 'findText' | 'omittedLines'> {
  /** The pictures and quizzes of an outline that cites the article. */
  outlinePassages?: readonly OutlinePassage[]
  /** Whether a command in a scene's `begin` may be published. Without it, none is. */
  isPublicCommand?: (command: string) => boolean
}

/** Lists the languages that `highlight` may be called with, so that their grammars can be loaded first. */
export function listCodeLanguages(source: string, { file, findText }: ReadingOptions): string[] {
  return findNodes(readArticle(source, file, findText).tree, 'code').map(resolveBlockLanguage)
}

/**
 * Compiles an article to the content of its reading view.
 * @throws {ArticleError} for an article that can't be read
 */
export function buildReadingView(source: string, options: ReadingOptions): ReadingView {
  const { file, findText, findImage, diagrams = new Map(), outlinePassages = [], isPublicCommand } = options

  const original = readArticle(source, file, findText, options)
  const language = options.deckConfig?.language ?? original.meta.language ?? options.language ?? 'en'

  const photos = trackPhotos(original, findImage)
  const normalized = normalizeArticle(original, { language, findImage: photos.findImage, diagrams })
  const adapted = adaptArticle(omitLines(normalized, options.omittedLines), language, options)
  const captioned = resolveCaptionTargets(pruneArticle(adapted.article, adapted.deckConfig), adapted.deckConfig)
  const article = joinCjkLines(photos.addToDrawings(captioned, photos.getScope(captioned)), language)

  return createReadingView(
    { article, language, deckConfig: adapted.deckConfig, outlinePassages, isPublicCommand },
    options,
  )
}
