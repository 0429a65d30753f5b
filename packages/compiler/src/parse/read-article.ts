import type { RootContent } from 'mdast'
import type { ArticleMeta } from '../model/article-meta.ts'
import type { Article } from '../model/article.ts'
import type { CompileOptions, TextLookup } from '../model/compile-options.ts'
import type { ReadContext } from './context.ts'
import type { SplitArticle } from './frontmatter/frontmatter.ts'
import { ArticleError } from '../model/diagnostics.ts'
import { hasOutlineName } from '../model/outline-name.ts'
import { createCitations } from './citations/citations.ts'
import { createReadContext } from './context.ts'
import { extractEmbeddedImages, restoreEmbeddedImages } from './embedded-images.ts'
import { splitFrontMatter } from './frontmatter/frontmatter.ts'
import { hasPrivateText } from './has-private-text.ts'
import { reportInlineLimits } from './markdown/inline-limits.ts'
import { normalizeSource } from './normalize-source.ts'
import { readBody } from './read-body.ts'
import { reportCoverBackground } from './report-backgrounds.ts'
import { reportFrontmatterValues, reportUnclosedFences } from './report-problems.ts'
import { convertArticleScripts, findIgnoredScript, RE_ARTICLE_OPENING } from './speaker-notes/find-scripts.ts'
import { isDecksetFile } from './speaker-notes/is-deck.ts'
import { trackDrawingUrls } from './track-drawing-urls.ts'
import { inferHeadings } from './tree-passes/infer-headings.ts'
import { preserveVerse } from './tree-passes/preserve-verse.ts'

type ArticlePass = (blocks: RootContent[], article: Article, context: ReadContext) => RootContent[]

/** These need the whole article, so they don't run on each included file or note. */
const ARTICLE_PASSES: ArticlePass[] = [
  // A stanza's first line looks like a heading, so verse comes first.
  preserveVerse,
  inferHeadings,
  restoreEmbeddedImages,
]

/**
 * Reads only the frontmatter.
 * @throws {ArticleError} if it is invalid
 */
export function readArticleMeta(source: string, file: string): ArticleMeta {
  return splitFrontMatter(normalizeSource(source), file).meta
}

/**
 * Parses an article: frontmatter and Markdown (CommonMark and GFM).
 * @param rawSource the whole file
 * @param file the name to use in diagnostics
 * @param lookup loads included files; without it, nothing is included
 * @throws {ArticleError} for invalid frontmatter
 */
export function readArticle(
  rawSource: string,
  file: string,
  lookup: TextLookup = () => undefined,
  { deckConfig, findComponent }: Pick<CompileOptions, 'deckConfig' | 'findComponent'> = {},
): Article {
  const { text: rawText, urls: embeddedImages } = extractEmbeddedImages(rawSource)
  const source = normalizeSource(rawText)
  const split = splitFrontMatter(source, file)
  assertHasContent(split, file)

  const { meta, body, bodyLine } = split
  const { urls: drawingUrls, findText } = trackDrawingUrls(source, lookup)
  const base = createReadContext(split, file, findText)
  const { report, formulas, hiddenMacros, hiddenIds, nearMisses } = base
  const typo = meta.misspeltExtends
  if (typo) report.notify(typo.line, typo.message, 'frontmatter-value')

  // `readOutline` reports its own.
  const ignored = hasOutlineName(file) ? undefined : findIgnoredScript(body, meta.hasScripts, RE_ARTICLE_OPENING)
  if (ignored) report.notify(bodyLine + ignored.line - 1, ignored.message, 'script-not-enabled')

  const citations = createCitations(meta, findText, report)
  const configuredIds = new Set(Object.keys(deckConfig?.slides ?? {}).map(key => key.split('/')[0]!))
  const context: ReadContext = {
    ...base,
    findText,
    findComponent,
    hasPrivateText,
    citations,
    configuredIds,
    isDeckset: isDecksetFile(source),
  }
  const { text, tree } = reportInlineLimits(source, file, () => readBody(convertArticleScripts(body, meta), context))

  const article: Article = {
    file,
    meta,
    text,
    tree,
    bodyLine,
    lines: source.split('\n').length,
    report,
    dialects: base.dialects.choices,
    directives: [],
    slideDirectives: [],
    speakerNotes: [],
    formulas,
    hiddenMacros,
    hiddenIds,
    nearMisses,
    embeddedImages,
    drawingUrls,
    citations,
  }
  const children = ARTICLE_PASSES.reduce((blocks, pass) => pass(blocks, article, context), tree.children)
  article.tree = { ...tree, children }

  reportFrontmatterValues(article)
  reportCoverBackground(source, context)
  reportUnclosedFences(article)
  return article
}

function assertHasContent({ meta, body, bodyLine }: SplitArticle, file: string): void {
  if (body.trim() !== '' || meta.extends) return

  const typo = meta.misspeltExtends
  const message = typo?.message ?? 'the article is empty: write a heading or a paragraph'
  throw new ArticleError(file, typo?.line ?? bodyLine, message)
}
