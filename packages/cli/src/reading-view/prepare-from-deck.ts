import type { SlideInfo } from '@slidev/types'
import type { BrandingConfig } from '#client/themes'
import type { DeckEdits } from '../deck/merge/describe-edits.ts'
import type { ArticleSource } from '../deck/project-config.ts'
import type { OutlineContent } from '../deck/types.ts'
import type { SiteLesson } from '../site/site.ts'
import type { PreparedReading, ReadingViewOptions } from './build.ts'
import type { SlideIndex } from './index-slides.ts'
import type { DeckFigures } from './read-slide-figures.ts'
import { basename, dirname, join } from 'node:path'
import { listPhotoUrls } from '#client/pictures'
import { collectAssetRequests } from '#compiler'
import { EMPTY_ARTICLE } from '#compiler/outline'
import { loadBaseArticle } from '../deck/base-article.ts'
import { addBaseDiagrams, createBaseImageLookup } from '../deck/base-assets.ts'
import { createImageLookup } from '../deck/image-lookup.ts'
import { createTextLookup } from '../deck/include-lookup.ts'
import { readMergeBase } from '../deck/merge/merge-base.ts'
import { resolveArticle } from '../deck/project-config.ts'
import { readSource } from '../deck/read-source.ts'
import { renderArticleDiagrams } from '../deck/render-diagrams.ts'
import { loadSlides, readSlides } from '../slidev/restore-deck.ts'
import { loadArticleDiagrams } from './article-diagrams.ts'
import { createBrandingAssets, createTitleFontAssets, generatePrintColourCss } from './branding-assets.ts'
import { prepareReading } from './build.ts'
import { indexSlides } from './index-slides.ts'
import { insertSlideFigures } from './insert-slide-figures.ts'
import { loadOutlineAssets } from './outline-assets.ts'
import { getPublishedSource } from './published-source.ts'

/** A compiled deck and its article. */
export interface ReadableDeck extends Partial<ArticleSource>, Pick<ReadingViewOptions, 'downloads'> {
  entry: string
  article: string
  language: string
  /** The article that an outline cites. */
  citedArticle?: ArticleSource
  outline?: OutlineContent
  edits?: DeckEdits
  lesson?: SiteLesson
}

/** A prepared reading view and its assets (path relative to the page → bytes). */
export interface DeckReading extends PreparedReading {
  files: Map<string, Uint8Array>
  slides: SlideIndex
  /** With the custom slides, and without hidden ones. */
  visibleSlides: SlideInfo[]
}

/** An unedited deck has the article's figures, and one that can't be merged may have older ones. */
async function loadDeckFigures(
  edits: DeckEdits | undefined,
  entry: string,
  language: string,
  includePortrait: boolean,
): Promise<DeckFigures | undefined> {
  if (!edits || !readMergeBase(edits.text)) return undefined

  const { readSlideFigures } = await import('./read-slide-figures.ts')
  return readSlideFigures(edits.text, entry, { language, includePortrait })
}

/** Compiles a deck's article for the reading view. Without `siteOptions`, the result is only for print. */
export async function prepareDeckReading(
  { entry, language: deckLanguage, citedArticle, outline, edits, lesson, ...located }: ReadableDeck,
  siteOptions?: Pick<ReadingViewOptions, 'links' | 'address'>,
): Promise<DeckReading> {
  const { article, path, config }: ArticleSource =
    getPublishedSource({ citedArticle, outline }) ??
    (located.path === undefined ? await resolveArticle(located.article) : { ...located, path: located.path })
  const { source, embedded } = outline?.standalone ? { source: EMPTY_ARTICLE } : await readSource(path, article)
  const language = outline?.articleLanguage ?? deckLanguage
  const page = join(dirname(entry), 'index.html')
  const imageFiles = createImageLookup(path, page, embedded)
  const { find, files, drawings } = imageFiles
  const extended = await loadBaseArticle(source, { article, config }, language)
  const findText = extended?.extendLookup(createTextLookup(path)) ?? createTextLookup(path)
  const requests = collectAssetRequests(source, article, findText).diagrams
  const drawn = await addBaseDiagrams(await renderArticleDiagrams(requests, article, page, path), extended, page)
  const compiled = await readSlides(entry)
  const deck = compiled.map(({ frontmatter }) => frontmatter)
  const slides = indexSlides(deck, citedArticle !== undefined)
  const look = (deck[0]?.look ?? {}) as BrandingConfig
  const branding = createBrandingAssets(look, dirname(entry), !siteOptions)
  const diagrams = await loadArticleDiagrams(drawn, article, siteOptions !== undefined)
  const added = outline && (await loadOutlineAssets(outline, { entry, ...located }, siteOptions !== undefined))
  // The lookup adds the article's drawings later, while it compiles.
  for (const [name, svg] of added?.drawings ?? []) drawings.set(name, svg)
  const ownContent = await prepareReading({
    source,
    standalone: outline?.standalone,
    file: article,
    language,
    deckConfig: extended?.config ?? config,
    base: extended?.base,
    findImage: find,
    findBaseImage: createBaseImageLookup(imageFiles, extended, page),
    findText,
    lessonLinks: lesson?.links,
    downloads: located.downloads,
    diagrams: drawn.diagrams,
    svgs: { diagrams: new Map([...diagrams, ...(added?.diagrams ?? [])]), drawings },
    omittedLines: edits?.omittedLines,
    slideEdits: edits?.slides,
    deckFigures: await loadDeckFigures(edits, entry, language, siteOptions !== undefined),
    outlinePassages: outline?.passages,
    findOutlineText: createTextLookup(located.path ?? path),
    isDark: deck[0]?.colorSchema === 'dark',
    slideOf: id => slides.findOwn(id)?.route,
    ...(siteOptions ?? { links: {} }),
  })
  const visibleSlides = await loadSlides(entry)
  const prepared = await insertSlideFigures(ownContent, visibleSlides, slides)
  const reading = { ...prepared.reading }
  if (reading.meta.authors.length === 0) reading.meta = { ...reading.meta, authors: lesson?.authors ?? [] }
  // The lookup also found the images of hidden slides, which must not be published.
  const visibleContent = JSON.stringify(reading.passages)
  const figures = reading.passages.flatMap(passage => passage.figures ?? [])
  const visibleDrawings = figures.map(({ name }) => drawings.get(name) ?? '')
  const shown = [visibleContent, ...visibleDrawings.flatMap(svg => listPhotoUrls(svg))].join('\n')
  const images = [...files]
    .filter(([name]) => shown.includes(`images/${basename(name)}`))
    .map(([name, bytes]) => [name.slice(dirname(page).length + 1), bytes] as const)
  const titleFont = await createTitleFontAssets(look, reading.title + visibleContent + visibleDrawings.join(''))
  return {
    ...prepared,
    reading,
    slides,
    visibleSlides,
    context: {
      ...prepared.context,
      outlineLanguage: language === deckLanguage ? undefined : deckLanguage,
      brandingCss: branding.style + titleFont.style,
      printColourCss: generatePrintColourCss(look),
    },
    files: new Map([...images, ...(added?.images ?? []), ...branding.files, ...titleFont.files]),
  }
}
