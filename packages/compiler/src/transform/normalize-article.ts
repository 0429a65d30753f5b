import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { RenderedDiagrams } from '../model/compile-options.ts'
import type { ImageLookup } from '../model/image-lookup.ts'
import type { LayoutRules } from '../model/layout-rules.ts'
import { CURRENT_RULES } from '../model/layout-rules.ts'
import { resolveReferences } from '../parse/resolve-references.ts'
import { resolveCitations } from './citations/resolve-citations.ts'
import { extractDirectives } from './directives/extract-directives.ts'
import { finalizeDirectives } from './directives/finalize-directives.ts'
import { convertHtml } from './html/convert-html.ts'
import { replaceDiagrams } from './images/replace-diagrams.ts'
import { replaceImagesWithAlt, resolveImages } from './images/resolve-images.ts'
import { keepExcessCells } from './keep-excess-cells.ts'
import { keepHeadingIds } from './keep-heading-ids.ts'
import { numberFigures } from './number-figures.ts'
import { restoreFormulas } from './restore-formulas.ts'

interface NormalizeOptions {
  language: string
  findImage?: ImageLookup
  diagrams: RenderedDiagrams
  rules?: LayoutRules
}

/**
 * Prepares an article for slides and the reading view: extracts directives, and resolves references, HTML, images and
 * formulas. Speaker notes are processed separately, so no pass can merge them into public text.
 */
export function normalizeArticle(original: Article, options: NormalizeOptions): Article {
  const { language, findImage, diagrams, rules = CURRENT_RULES } = options
  const extracted = extractDirectives(original)
  const widened = rules.keepsExcessCells ? keepExcessCells(extracted) : extracted

  const article = numberFigures(resolveCitations(widened, language), language)
  const createSubArticle = (children: RootContent[]): Article => ({ ...article, tree: { type: 'root', children } })
  const resolveHtmlAndImages = (input: Article) => resolveImages(convertHtml(input), language, rules, findImage)
  const resolve = (input: Article) =>
    restoreFormulas(replaceDiagrams(resolveHtmlAndImages(resolveReferences(input)), diagrams))
  const visible = resolve(keepHeadingIds(article, resolve))

  // Resolving an image publishes its file, so images in notes are not resolved.
  const notes = convertHtml(createSubArticle(article.speakerNotes.filter(({ data }) => !data?.answer))).tree.children
  const answers = resolveHtmlAndImages(createSubArticle(article.speakerNotes.filter(({ data }) => data?.answer))).tree
    .children
  const speakerNotes = restoreFormulas(createSubArticle([...notes.map(replaceImagesWithAlt), ...answers])).tree.children
  return finalizeDirectives({ ...visible, speakerNotes })
}
