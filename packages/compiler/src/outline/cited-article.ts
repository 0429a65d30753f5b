import type { RootContent } from 'mdast'
import type { ArticleMeta } from '../model/article-meta.ts'
import type { Article } from '../model/article.ts'
import type { CompileOptions, TextLookup } from '../model/compile-options.ts'
import type { CodeFile } from '../model/deck.ts'
import type { Diagnostic } from '../model/diagnostics.ts'
import type { PositionedDirective } from '../model/directive.ts'
import type { FoundDrawing, FoundImage, ImageLookup, RemoteImage } from '../model/image-lookup.ts'
import type { DrawingScope } from '../transform/images/limit-drawings.ts'
import type { ReplacedImage } from './migrations/list-replaced-images.ts'
import { mapAnchorsToPassages } from '../layout/links/link-targets.ts'
import { splitIntoSections } from '../layout/sections/build-structure.ts'
import { skipBoilerplate } from '../layout/selection/skip-boilerplate.ts'
import { splitCues } from '../layout/slides/captions.ts'
import { getEndLine, getStartLine, toPlainText } from '../model/nodes.ts'
import { listCredits } from '../model/slide-credits.ts'
import { findNodes } from '../model/tree.ts'
import { listCodeFiles } from '../output/list-code-files.ts'
import { listPublishedText } from '../output/privacy/list-published-text.ts'
import { reportExposedContent } from '../output/privacy/report-exposed-content.ts'
import { reportCodeBlocks } from '../output/report-code-blocks.ts'
import { reportRemoteImages } from '../output/report-remote-images.ts'
import { reportInlineLimits } from '../parse/markdown/inline-limits.ts'
import { readArticle } from '../parse/read-article.ts'
import { guessLanguage } from '../text/prose/guess-language.ts'
import { foldText, getLeafText, listLeaves } from '../text/prose/words.ts'
import { limitDrawings } from '../transform/images/limit-drawings.ts'
import { trackPhotos } from '../transform/images/track-photos.ts'
import { normalizeArticle } from '../transform/normalize-article.ts'
import { removeFigureNumbers } from '../transform/number-figures.ts'
import { createPublicFilter, listAnswers, listPublicBlocks } from '../transform/public-content.ts'
import { listReplacedImages } from './migrations/list-replaced-images.ts'

/** A public block of the article. */
export interface CitableBlock {
  node: RootContent
  /** Its position among the article's blocks. */
  index: number
  /** Plain text, with a line for each list item, table row and line of code. */
  text: string
  /** The text, its matrices and answers, and the titles of its images, links, code and an omitted image below it. */
  fullText: string
  /** The answers to its question, which the reading view shows too. */
  answers?: string[]
  /** The text of the `slide: credit` directives below it, which `fullText` has too. */
  credits?: string[]
  /** The folded text, in which citations are looked up. */
  key: string
  first: number
  last: number
  /** Where it is, for messages: `on the article's line 12`. */
  place: string
  /** Set on headings. */
  depth?: number
  /** The id of its passage in the reading view. */
  sectionId: string
  /** The headings above it, outermost first. */
  headings: string[]
}

/** The article that an outline cites. */
export interface CitedArticle extends DrawingScope {
  file: string
  title: string
  language: string
  /** It is declared or detected. Otherwise, English is assumed. */
  isLanguageKnown: boolean
  meta: ArticleMeta
  blocks: CitableBlock[]
  codeFiles: CodeFile[]
  /** The ID of each public passage, by anchor. */
  passages: Map<string, string>
  /** Each image's URL as an outline must write it, by its resolved URL. */
  imagePaths: Map<string, string>
  /** By resolved URL. A drawing has no size. */
  imageSizes: Map<string, Pick<FoundImage, 'width' | 'height'>>
  /** The images that an outline may show, although the article no longer does. */
  replacedImages: ReplacedImage[]
  /** The article and its included files, private text included. Only for detecting leaks: never print it. */
  unfilteredText: string
  /** The drawings that only its private text refers to. Never print their labels. */
  privateDrawings: FoundDrawing[]
  /** Its public images on other sites that have no copy. */
  remoteImages: RemoteImage[]
  /** A warning for each image that its public text lacks. */
  missingImages: Diagnostic[]
  /** Other problems in reading the article, which affect its reading view. */
  warnings: Diagnostic[]
}

export interface CitedArticleOptions extends CompileOptions {
  /** It was converted from another format, so its line numbers mean nothing to its author. */
  isImported?: boolean
  /** Reads the drawings of private text, to detect them on a slide. Its files must never be published. */
  findPrivateImage?: ImageLookup
}

/** The title stands for the introduction, which ends at a heading of any depth. */
export const TITLE_DEPTH = 7

/** An image's title is often its caption or credit. A remote image has become a link. */
function listTitles(node: RootContent): string[] {
  return [
    ...[...findNodes(node, 'image'), ...findNodes(node, 'link')].flatMap(({ title }) => title || []),
    ...findNodes(node, 'code').flatMap(({ data }) => data?.title ?? []),
  ]
}

/** Returns their TeX, because a formula's plain text joins the cells 7 and 10 to 710. */
function listMatrices(node: RootContent): string[] {
  const formulas = [...findNodes(node, 'math'), ...findNodes(node, 'inlineMath')]
  return formulas.map(({ data }) => data.tex).filter(tex => tex.includes('\\begin'))
}

/** Adds a directive's answers to the block above it. A quiz's directive is on its heading, above the choices. */
function attachAnswers(directive: PositionedDirective, [heading, ...body]: CitableBlock[]): void {
  const block = body.findLast(({ first }) => first <= directive.line) ?? body[0] ?? heading!
  const answers = listAnswers({ directives: [directive] })
    .flatMap(listLeaves)
    .map(getLeafText)

  block.answers = [...(block.answers ?? []), ...answers]
  block.fullText = [block.fullText, ...answers].join('\n')
}

/** An outline may repeat a credit, which is public although it is in a comment. */
function attachCredits(article: Article, blocks: CitableBlock[]): void {
  for (const { text, line } of listCredits(article)) {
    const block = blocks.findLast(({ first }) => first <= line) ?? blocks[0]
    if (!block) continue

    block.credits = [...(block.credits ?? []), text]
    block.fullText += `\n${text}`
  }
}

function findPrivateDrawings(urls: string[], blocks: CitableBlock[], findImage?: ImageLookup): FoundDrawing[] {
  const shown = new Set(blocks.flatMap(({ node }) => findNodes(node, 'image')).map(({ data }) => data?.drawing))

  return urls
    .filter(url => !blocks.some(block => block.text.includes(url)))
    .flatMap(url => {
      const found = findImage?.(url)
      return found && 'url' in found && found.drawing && !shown.has(found.drawing.name) ? [found.drawing] : []
    })
}

/** A warning about an image that isn't published is left out, because it quotes the file's name. */
function findMissingImages(article: Article): Diagnostic[] {
  const published = listPublishedText(listPublicBlocks(article), article)
  return article.report.warnings.filter(
    ({ code, line = 0 }) =>
      code === 'image-not-loaded' && published.some(({ first, last }) => first <= line && line <= last),
  )
}

/**
 * Reads the public text of an article, as the reading view shows it. `findImage` is called for every public image, so
 * pass a lookup whose files aren't published.
 * @throws {ArticleError} if the article can't be read
 */
export function readCitedArticle(source: string, options: CitedArticleOptions): CitedArticle {
  const { file, deckConfig } = options
  const texts = [source]
  const findText: TextLookup = (url, callbacks) => {
    const text = options.findText?.(url, callbacks)
    texts.push(text ?? '')
    return text
  }
  const imagePaths = new Map<string, string>()
  const imageSizes: CitedArticle['imageSizes'] = new Map()
  const findImage: ImageLookup = (url, svg, access) => {
    const found = options.findImage?.(url, svg, access) ?? { problem: "can't be found" }
    if ('url' in found && !url.startsWith('data:'))
      imagePaths.set(found.url, (!found.wholeUrl && found.relativePath) || url)
    if ('url' in found && !found.drawing) imageSizes.set(found.url, { width: found.width, height: found.height })
    return found
  }
  const original = readArticle(source, file, findText, options)
  const sample = original.tree.children.slice(0, 200).filter(({ type }) => type !== 'code')
  const knownLanguage =
    deckConfig?.language ?? original.meta.language ?? options.language ?? guessLanguage(toPlainText(sample))
  const language = knownLanguage ?? 'en'
  const photos = trackPhotos(original, findImage)
  const normalized = reportInlineLimits(source, file, () =>
    normalizeArticle(original, { language, findImage: photos.findImage, diagrams: new Map() }),
  )
  const scope = photos.getScope(normalized)
  const findPrivateImage = options.findPrivateImage && limitDrawings(options.findPrivateImage, scope)
  // A citation quotes the source, which has no figure numbers.
  const article = removeFigureNumbers(photos.addToDrawings(normalized, scope))
  const filterBlocks = createPublicFilter(article)
  const { title, sections, coverAnchors } = splitIntoSections(article)
  const blocks: CitableBlock[] = []
  for (const [position, section] of sections.entries()) {
    const content = filterBlocks(section.blocks)
    // The heading of a private section is private too.
    if (content.length === 0 && !section.hasChildren && section.blocks.length > 0) continue
    const headings = [...section.above, toPlainText(section.title)]
    const addBlock = (node: RootContent, first: number, last: number, depth?: number) => {
      const text = listLeaves(node).map(getLeafText).join('\n')
      const place = options.isImported ? `under "${headings.at(-1)}"` : `on the article's line ${first}`
      blocks.push({
        node,
        index: blocks.length,
        text,
        fullText: [text, ...listTitles(node), ...listMatrices(node)].join('\n'),
        key: foldText(text),
        first,
        last,
        place,
        depth,
        sectionId: section.id,
        headings,
      })
    }
    const { firstLine, level } = section
    const start = blocks.length
    addBlock({ type: 'heading', depth: 2, children: section.title }, firstLine, firstLine, level || TITLE_DEPTH)
    for (const node of content.filter(({ data }) => !data?.skipped || data.footnote !== undefined)) {
      if (node.data?.missing) blocks.at(-1)!.fullText += ['', ...listTitles(node)].join('\n')
      else addBlock(splitCues(node).shown, getStartLine(node, article), getEndLine(node, article))
    }

    const end = sections[position + 1]?.firstLine ?? Infinity
    const directives = article.directives.filter(({ line }) => line >= firstLine && line < end)
    for (const directive of directives) attachAnswers(directive, blocks.slice(start))
  }
  attachCredits(article, blocks)
  reportExposedContent(article, { source, findText: options.findText })
  reportCodeBlocks(article)
  const remoteImages = reportRemoteImages(article)
  const missingImages = findMissingImages(article)
  const publicSections = sections.map(section => ({ ...section, blocks: filterBlocks(section.blocks) }))
  const meta = { ...article.meta, authors: skipBoilerplate(publicSections, article.meta.authors, () => false).authors }
  return {
    file,
    title,
    language,
    isLanguageKnown: knownLanguage !== undefined,
    meta,
    blocks,
    passages: mapAnchorsToPassages({ sections, coverAnchors }, filterBlocks),
    imagePaths,
    imageSizes,
    ...scope,
    codeFiles: listCodeFiles(article),
    replacedImages: listReplacedImages(original, article.tree.children, { language, findImage }),
    unfilteredText: texts.join('\n'),
    privateDrawings: findPrivateDrawings(scope.namedDrawings, blocks, findPrivateImage),
    remoteImages,
    missingImages,
    warnings: article.report.warnings.filter(warning => !missingImages.includes(warning)),
  }
}
