import type { RootContent } from 'mdast'
import type { ArticleMeta } from '../model/article-meta.ts'
import type { Article } from '../model/article.ts'
import type { CompileOptions } from '../model/compile-options.ts'
import type { Deck } from '../model/deck.ts'
import type { Diagnostic } from '../model/diagnostics.ts'
import type { ImageLookup } from '../model/image-lookup.ts'
import type { OutlinePassage } from '../model/outline-passage.ts'
import type { Slide } from '../model/slide.ts'
import type { CheckedSlide } from './check-outline.ts'
import type { CitableBlock, CitedArticle } from './cited-article.ts'
import type { Outline, OutlineComment } from './read-outline.ts'
import type { StandaloneOutline } from './standalone-reading.ts'
import type { FailedFact } from './unverified-facts.ts'
import { compileWithHooks } from '../compile.ts'
import { listSlideDrawings } from '../layout/checks/report-drawings.ts'
import { getRole } from '../layout/layouts/registry.ts'
import { listRelativeLinks, mapLinkTargets } from '../layout/links/link-targets.ts'
import { listDrawingFiles } from '../model/drawing-location.ts'
import { getStartLine } from '../model/nodes.ts'
import { isScript } from '../model/scripts.ts'
import { findNodes } from '../model/tree.ts'
import { listFigureUrls } from '../text/prose/words.ts'
import { limitDrawings } from '../transform/images/limit-drawings.ts'
import { RE_CROP } from '../transform/images/parse-region.ts'
import { summarizeArticleWarnings } from './article-warnings.ts'
import { attachPassage } from './attach-passage.ts'
import { buildOutlineSlides, isClosingSlide } from './build-outline-slides.ts'
import { checkCoverImage } from './check-cover-image.ts'
import { createSlideChecker } from './check-outline.ts'
import { createScriptChecker } from './check-script.ts'
import { completeTimings, countMinutes, describeTiming } from './count-minutes.ts'
import { createBlockLookup } from './drawing-blocks.ts'
import { listOutlinePassages, listStandalonePassages } from './list-outline-passages.ts'
import { isNone } from './read-outline.ts'
import { listUncitedSections, reportCoverage } from './report-coverage.ts'
import { reportNearMisses } from './report-near-misses.ts'
import { describeTranslation, isSameLanguage, resolveArticleLanguage } from './translation.ts'
import { reportUnknownNames } from './unknown-names.ts'
import { createFactReporter } from './unverified-facts.ts'

/** The content and citations of an outline's slide. */
export interface SlideCitation {
  /** Line ranges of the article. */
  cites: { first: number; last: number }[]
  /** The slide's title, paragraphs, list items and table rows. */
  lines: string[]
  /** The cited paragraphs, list items, table rows and lines of code. */
  passage: string[]
}

export interface OutlineCompileOptions extends CompileOptions {
  /** Publishes the article too, as the outline's own key does. */
  publishSource?: boolean
}

export interface OutlineDeck extends Deck {
  /** One for each slide. */
  citations: SlideCitation[]
  /** What the reading view shows besides the article, or instead of it. */
  passages: OutlinePassage[]
  /** Set unless the article is published too. */
  standalone?: StandaloneOutline
  failedFacts: FailedFact[]
  /** The headings of the article's sections that no slide cites. */
  uncitedSections: string[]
  /** Set if the outline is a translation, and publishes its article. */
  articleLanguage?: string
}

/** The outline's own `draft: true` only keeps site generators from publishing it. */
function inheritMeta(own: ArticleMeta, { meta, title, language }: CitedArticle): ArticleMeta {
  const { tool, headmatter, refused, hasScripts, ...inherited } = meta
  const stated = Object.entries(own).filter(
    ([, value]) => value !== undefined && !(Array.isArray(value) && value.length === 0),
  )
  return {
    ...inherited,
    title,
    ...(Object.fromEntries(stated) as Partial<ArticleMeta>),
    language: own.language ?? language,
    look: { ...meta.look, ...own.look },
    draft: meta.draft,
  }
}

/** Of an unpublished article's front matter, only what the cover shows may describe the site. */
function omitSourceMeta(meta: ArticleMeta, own: ArticleMeta): ArticleMeta {
  return { ...meta, tags: own.tags, description: meta.subtitle ? own.description : meta.description }
}

/** Only `#` and `##` start a slide. A deeper heading is a label on it. */
function demoteHeading(block: RootContent): RootContent {
  return block.type === 'heading' && block.depth > 2
    ? { type: 'paragraph', children: [{ type: 'strong', children: block.children }], position: block.position }
    : block
}

/** Returns a function that finds the comments below the heading above a line. */
function groupComments(comments: OutlineComment[], article: Article): (line: number) => OutlineComment[] {
  const starts = article.tree.children
    .filter(({ type }) => type === 'heading')
    .map(block => getStartLine(block, article))
  return line => {
    const [start, end] = [starts.findLast(at => at <= line) ?? 0, starts.find(at => at > line) ?? Infinity]
    return comments.filter(comment => comment.line >= start && comment.line < end)
  }
}

function includeFooterLink(slide: Slide): Slide {
  return slide.footerLink ? { ...slide, body: [...slide.body, slide.footerLink] } : slide
}

function toCitation({ lines, passage }: CheckedSlide, blocks: readonly CitableBlock[]): SlideCitation {
  const cites: SlideCitation['cites'] = []
  passage.forEach((block, at) => {
    const [range, previous] = [cites.at(-1), passage[at - 1]]
    // A footnote follows the block that refers to it, but its lines are elsewhere.
    const isNext =
      previous && blocks[previous.index + 1] === block && !block.node.data?.footnote && !previous.node.data?.footnote
    if (range && isNext) range.last = block.last
    else cites.push({ first: block.first, last: block.last })
  })
  return {
    cites,
    lines: lines.map(({ text }) => text).filter(Boolean),
    passage: passage.flatMap(({ text }) => text.split('\n')).filter(text => text.trim() !== ''),
  }
}

/** A drawing's own warnings quote its labels, so they wait until its file has no private text. */
function omitQuotedLeaks({ warnings, slides }: Deck): Diagnostic[] {
  const leaking = new Set(warnings.filter(({ code }) => code === 'private-text').map(({ file }) => file))
  const sharing = listSlideDrawings(slides)
    .map(listDrawingFiles)
    .filter(files => files.some(file => leaking.has(file)))
  const quoting = new Set([...leaking, ...sharing.flat()])

  return warnings.filter(({ code, file }) => code !== 'drawing' || !quoting.has(file))
}

/**
 * Compiles an outline: one slide for each heading, with the cited passage as its article text. What the article doesn't
 * support is a warning. `options.minutes` replaces the outline's limit, and never removes slides.
 * @throws {ArticleError} with the file, the line and a suggested fix
 */
export function compileOutline(outline: Outline, cited: CitedArticle, options: OutlineCompileOptions): OutlineDeck {
  const publishesSource = outline.publishSource || Boolean(options.publishSource)
  const images = [
    ...cited.replacedImages.map(({ image }) => image),
    ...cited.blocks.flatMap(({ node }) => findNodes(node, 'image')),
  ]
  const altTexts = new Map(images.flatMap(({ url, alt }) => (alt ? [[url, alt] as const] : [])))
  const imagePaths = new Map(cited.imagePaths)
  const lookup = createBlockLookup(outline.drawings, {
    file: options.file,
    findImage: options.findImage && limitDrawings(options.findImage, cited),
    articleDrawings: cited.shownDrawings,
  })
  const findImage: ImageLookup = (url, source, access) => {
    const found = lookup.find(url, source, access)
    if ('url' in found && !url.startsWith('data:'))
      imagePaths.set(found.wholeUrl ?? found.url, url.replace(RE_CROP, ''))
    return found
  }
  const pace = outline.minutesPerSlide?.value
  let findComments: (line: number) => OutlineComment[] = () => []
  let checkFinalSlides: (slides: Slide[]) => void = () => {}
  let articleLanguage: string | undefined
  let meta = cited.meta
  let failedFacts: FailedFact[] = []
  const results = new Map<string, CheckedSlide>()
  const getKey = ({ id, source }: Slide) => `${source.first} ${id}`
  const getResult = (slide: Slide) => results.get(getKey(slide)) ?? { lines: [], passage: [] }
  const deck = compileWithHooks(
    outline.markdown,
    { ...options, findImage, minutes: undefined },
    {
      keepsBoilerplate: true,
      hasCitation: line => findComments(line).some(comment => comment.name === 'from' && !isNone(comment)),
      prepareArticle(article) {
        const tree = { ...article.tree, children: article.tree.children.map(demoteHeading) }
        findComments = groupComments(outline.comments, { ...article, tree })
        const inherited = inheritMeta(article.meta, cited)
        meta = publishesSource ? inherited : omitSourceMeta(inherited, article.meta)
        return { ...article, tree, meta }
      },
      createSlides(structure, context) {
        const { article, language } = context
        for (const { firstLine } of structure.sections.filter(({ isContinued }) => isContinued)) {
          const message = 'this text follows a break, but has no heading. Add a ## heading, or remove the text'
          article.report.warn(firstLine, message, 'citation-missing')
        }
        const { slides, kickers } = buildOutlineSlides(structure, context, altTexts)
        const written = [...slides, ...kickers].sort((a, b) => a.source.first - b.source.first)
        const getComments = (slide: Slide) => (isClosingSlide(slide) ? [] : findComments(slide.source.first))
        const source = { ...cited, imagePaths, language: resolveArticleLanguage(cited, article, language) }
        articleLanguage = isSameLanguage(source.language, language) ? undefined : source.language
        const factReporter = createFactReporter(article.report, findComments)
        failedFacts = factReporter.failed
        const checks = {
          language,
          allComments: written.flatMap(getComments),
          coverLines: outline.coverLines,
          findComments,
          factReporter,
        }
        const check = createSlideChecker(article, source, checks)
        const checkSlide = (slide: Slide) => results.set(getKey(slide), check(slide, getComments(slide)))
        written.map(includeFooterLink).forEach(checkSlide)

        checkFinalSlides = final => {
          if (article.meta.image !== cited.meta.image) checkCoverImage(final, article, checkSlide)

          const scripted = final.filter(({ notes }) => notes.some(isScript))
          const checkScript = scripted.length > 0 ? createScriptChecker(article, source, checks) : () => []
          const facts = [...results.values(), ...scripted.flatMap(slide => checkScript(slide, getResult(slide)))]
          reportUnknownNames(
            facts.flatMap(({ names = [] }) => names),
            article,
          )
          reportNearMisses(final, structure.sections, context)

          if (outline.comments.some(({ name }) => name === 'unverified')) {
            const unchecked = final.filter(slide => !getResult(slide).isCited && !getResult(slide).needsNoCitation)
            for (const slide of unchecked) factReporter.reportUnchecked(slide, getResult(slide))
            factReporter.reportRemarks(outline.markdownWithCitations)
          }

          if (articleLanguage) {
            const labels = facts.flatMap(({ translated = [] }) => translated)
            article.report.notify(1, describeTranslation(language, articleLanguage, labels), 'translation-not-checked')
          }
        }
        return slides
      },
      finishSlides(slides) {
        checkFinalSlides(slides)
        return completeTimings(slides, pace).map(slide =>
          attachPassage(slide, getResult(slide).passage, publishesSource, articleLanguage),
        )
      },
      getMinutes: countMinutes,
    },
  )

  const checked = deck.slides.map(getResult)
  const limit = options.minutes ?? outline.minutes?.value ?? Infinity
  const duration = deck.duration ?? `${deck.minutes} min`
  const overTime: Diagnostic = {
    code: 'over-time',
    file: options.file,
    line: outline.minutes?.line ?? 1,
    message: `the slides take ${duration}, more than ${limit} min. ${describeTiming(deck.slides, pace)}`,
  }
  const shownImages = checked.flatMap(({ lines }) => lines.flatMap(({ node }) => findNodes(node, 'image')))
  const citedBlocks = new Set(checked.flatMap(({ passage }) => passage))
  const coverage = reportCoverage(cited, citedBlocks, new Set(shownImages.flatMap(listFigureUrls)))
  // A heading whose own text no slide cites leads to the closest slide after it.
  function findCitingSlide(passage: string): string | undefined {
    const start = cited.blocks.find(({ sectionId }) => sectionId === passage)?.index ?? Infinity
    const distances = checked.map(slide =>
      Math.min(...slide.passage.map(({ index }) => (index < start ? Infinity : index - start))),
    )
    const closest = Math.min(...distances)
    return closest === Infinity ? undefined : deck.slides[distances.indexOf(closest)]?.alias
  }
  const dividers = deck.slides.filter(slide => getRole(slide) === 'divider')
  const published = publishesSource
    ? {
        articleLanguage,
        linkTargets: mapLinkTargets(cited.passages, findCitingSlide),
        links: cited.blocks.flatMap(({ node }) => listRelativeLinks(node)),
        passages: listOutlinePassages(deck.slides, checked, cited),
      }
    : {
        standalone: { title: deck.title, meta, dividers: dividers.map(slide => slide.formerAlias ?? slide.alias) },
        passages: listStandalonePassages(deck.slides, checked),
      }
  const fromArticle = summarizeArticleWarnings(cited)
  return {
    ...deck,
    ...published,
    failedFacts,
    remoteImages: [...deck.remoteImages, ...cited.remoteImages],
    citations: checked.map(slide => toCitation(slide, cited.blocks)),
    uncitedSections: listUncitedSections(cited, citedBlocks),
    warnings: [
      ...outline.warnings,
      ...omitQuotedLeaks(deck),
      ...(deck.minutes > limit ? [overTime] : []),
      ...fromArticle.warnings,
    ],
    notices: [...outline.notices, ...deck.notices, ...lookup.reportUnused(), ...coverage, ...fromArticle.notices],
  }
}
