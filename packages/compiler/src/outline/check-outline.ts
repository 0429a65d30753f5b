import type { Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { Reporter } from '../model/diagnostics.ts'
import type { Slide } from '../model/slide.ts'
import type { CitableBlock, CitedArticle } from './cited-article.ts'
import type { Outline, OutlineComment } from './read-outline.ts'
import type { SlideLine } from './slide-lines.ts'
import type { UnknownName } from './unknown-names.ts'
import type { FactProblem, FactReporter } from './unverified-facts.ts'
import { getPlacedBlocks, getRole } from '../layout/layouts/registry.ts'
import { createReporter } from '../model/diagnostics.ts'
import { createText } from '../model/nodes.ts'
import { createParagraph } from '../model/slide.ts'
import { findNodes } from '../model/tree.ts'
import { getFigureUrl, listFigureUrls, listLeaves } from '../text/prose/words.ts'
import { isClosingSlide } from './build-outline-slides.ts'
import { createFactChecker } from './check-facts.ts'
import { createFormulaChecker } from './check-formulas.ts'
import { describeCitation, resolveCitations } from './citations.ts'
import { listCreditLines, lowercaseStockWords } from './credit-lines.ts'
import { createPrivateTextFinder } from './find-private-text.ts'
import { isNone } from './read-outline.ts'
import { countSlideWords, listLabelLines, listSlideLines } from './slide-lines.ts'

/** What a slide shows, and the article's blocks that it cites. */
export interface CheckedSlide {
  lines: SlideLine[]
  passage: CitableBlock[]
  /** It has citations, and all of them were found. */
  isCited?: boolean
  /** It is compared with the whole article instead. */
  needsNoCitation?: boolean
  repeatsPrivateText?: boolean
  /** Not reported yet, because one warning lists a name's uses on all slides. */
  names?: UnknownName[]
  /** What can't be compared with an article in another language. One notice lists it for all slides. */
  translated?: string[]
}

interface SlideCheckerOptions extends Pick<Outline, 'coverLines'> {
  language: string
  allComments: readonly OutlineComment[]
  factReporter: FactReporter
}

const MAX_WORDS = 45
/** An image this many blocks from a cited one belongs to the passage. */
const MAX_FIGURE_DISTANCE = 2

/** Returns the text of the `adds:` among some comments. */
export function joinAdditions(comments: readonly OutlineComment[]): string {
  return comments.flatMap(({ name, value }) => (name === 'adds' ? value : [])).join('\n')
}

/** The numbers that a slide may state by counting: "three lessons" above three items or rows. */
export function countItems(blocks: readonly RootContent[]): number[] {
  return blocks.flatMap(block => [
    ...findNodes(block, 'list').map(({ children }) => children.length),
    ...findNodes(block, 'table').map(({ children }) => children.length - 1),
  ])
}

/** A quiz's wrong choices are meant to differ from the article. */
export function listWrongChoices(blocks: readonly RootContent[]): Nodes[] {
  return blocks
    .filter(block => block.type === 'list')
    .flatMap(({ children, data }) =>
      data?.answerKey?.includes(true) ? children.filter((_, at) => !data.answerKey![at]) : [],
    )
    .flatMap(listLeaves)
}

export function reportPrivateText({ line, file }: SlideLine, report: Reporter): void {
  report.warn(
    line,
    'this repeats private text of the article. Remove it, or make it public there',
    'private-text',
    file,
  )
}

/** The cover's are in the front matter. */
function listTitleLines(slide: Slide, coverLines: Outline['coverLines']): SlideLine[] {
  const { first } = slide.source
  const { subtitle } = slide.props
  const lines = getRole(slide) === 'cover' ? coverLines : {}
  const subtitles = typeof subtitle === 'string' ? [createParagraph([createText(subtitle)])] : []

  return [
    ...listSlideLines([createParagraph(slide.title)], lines.title ?? first),
    ...listSlideLines(subtitles, lines.subtitle ?? first),
  ]
}

/**
 * Creates the check of an outline's slides against the article. It reports to the outline's reporter.
 * @returns a function that takes a slide and the comments below its heading
 */
export function createSlideChecker(
  outline: Article,
  cited: CitedArticle,
  { language, allComments, coverLines, factReporter }: SlideCheckerOptions,
): (slide: Slide, comments: readonly OutlineComment[]) => CheckedSlide {
  const { report, bodyLine } = outline
  const { blocks, imagePaths } = cited
  const checkerOptions = { language, allAdditions: joinAdditions(allComments) }
  const checkFacts = createFactChecker(cited, outline, checkerOptions)
  let checkUncitedFacts: typeof checkFacts | undefined
  const checkFormulas = createFormulaChecker(blocks, report)
  const findPrivateText = createPrivateTextFinder(cited)
  const figures = blocks.flatMap(({ node }, at) =>
    findNodes(node, 'image').map(image => ({
      url: getFigureUrl(image),
      at,
      isDrawing: Boolean(image.data?.svgDrawing),
    })),
  )
  const replacedFigures = cited.replacedImages.map(({ image, line }) => ({
    url: getFigureUrl(image),
    at: blocks.findLastIndex(({ first }) => first <= line),
  }))
  let dividers = 0

  /** Returns the indexes of the blocks with the slide's images. */
  function checkFigures(lines: SlideLine[], indexes: Set<number>, additions: string): number[] {
    const isNear = (at: number) => [...indexes].some(index => Math.abs(index - at) <= MAX_FIGURE_DISTANCE)
    return lines.flatMap(({ node, line }) =>
      findNodes(node, 'image').flatMap(image => {
        const url = getFigureUrl(image)
        const places = [...figures, ...replacedFigures].filter(figure => figure.url === url).map(({ at }) => at)
        const near = places.find(isNear)
        if (near !== undefined) return near
        if (image.data?.drawing)
          return figures
            .filter(figure => listFigureUrls(image).includes(figure.url) && isNear(figure.at))
            .map(({ at }) => at)

        const [first] = places
        const name = imagePaths.get(url) ?? 'this image'
        const beside =
          first === undefined
            ? undefined
            : (blocks.findLast(({ key }, at) => at <= first && first - at <= MAX_FIGURE_DISTANCE && key !== '') ??
              blocks[first])
        if (additions.includes(name.replace(/^.*\//, ''))) return []

        const fix = name.endsWith('.drawing.svg') ? "Use a drawing's classes instead of colours, or declare" : 'Declare'
        const message = beside
          ? `${name} is not beside the cited passage, but ${beside.place}. If you mean that one, ${describeCitation(beside, blocks)}`
          : `${name} is not in the article. ${fix} it with <!-- adds: ${name} -->`
        report.warn(line, message, 'figure-not-in-source')
        return []
      }),
    )
  }

  /** Whether the passage has a figure whose labels can't be read, and which the slide doesn't show. */
  function hasUnshownFigure(lines: SlideLine[], passage: CitableBlock[]): boolean {
    const shown = lines.flatMap(({ node }) => findNodes(node, 'image')).flatMap(listFigureUrls)
    const isInPassage = (position: number) =>
      passage.some(
        ({ index, sectionId }) =>
          Math.abs(index - position) <= MAX_FIGURE_DISTANCE && sectionId === blocks[position]?.sectionId,
      )
    return figures.some(figure => !figure.isDrawing && !shown.includes(figure.url) && isInPassage(figure.at))
  }

  /** A drawing's claims are its labels, unless it is the article's own. */
  function listClaims(line: SlideLine): SlideLine[] {
    const { node, drawing } = line
    if (!drawing || node.type !== 'image') return [line]
    return figures.some(({ url }) => url === getFigureUrl(node)) ? [] : listLabelLines(drawing)
  }

  return (slide, comments) => {
    const role = getRole(slide)
    const line = slide.source.first
    const shown = getPlacedBlocks(slide)
    const content = [...listTitleLines(slide, coverLines), ...listSlideLines(shown, bodyLine, slide.notes)]
    const credits = listCreditLines(slide, outline)
    const lines = [...content, ...credits]
    const citations = comments.filter(({ name }) => name === 'from')
    const added = comments.filter(({ name }) => name === 'adds')
    const additions = joinAdditions(added)
    const warn = (problem: FactProblem) => factReporter.warn(line, problem)

    // Every other warning quotes the slide, and so would print the private text.
    const leaks = lines.map(findPrivateText)
    for (const leak of leaks.filter(leak => leak !== undefined)) reportPrivateText(leak, report)
    const checked = { lines, repeatsPrivateText: leaks.some(Boolean) }
    const wrongChoices = listWrongChoices(shown)
    const claims = lines
      .filter(({ node }, index) => !leaks[index] && !wrongChoices.includes(node))
      .flatMap(claim => (credits.includes(claim) ? lowercaseStockWords(claim) : listClaims(claim)))
    const words = countSlideWords(content)
    if (words > MAX_WORDS && role !== 'cover')
      report.warn(line, `this slide has ${words} words, more than ${MAX_WORDS}. Aim for 25`, 'too-many-words')
    for (const comment of [...added, ...citations.filter(isNone)])
      report.notify(
        comment.line,
        `not checked: ${isNone(comment) ? 'the whole slide' : comment.value}`,
        'author-addition',
      )
    if (slide.slots.some(({ markup }) => markup))
      report.notify(
        line,
        "scenes and exercises aren't checked. Compare this one with the article yourself",
        'author-addition',
      )
    if (citations.length > 0 && citations.every(isNone)) return { ...checked, passage: [] }

    checkFormulas(claims, additions, warn)

    const { cited: indexes, isComplete } = resolveCitations(
      citations.filter(one => !isNone(one)),
      blocks,
      report,
    )
    const getPassage = (more: number[] = []) =>
      [...new Set([...indexes, ...more])].sort((a, b) => a - b).flatMap(at => blocks[at] ?? [])
    const recordUncitedFacts = () => {
      const record = (problem: FactProblem) => factReporter.record(line, problem)
      // Its warnings are dropped, because the citation comes first.
      checkUncitedFacts ??= createFactChecker(
        cited,
        { ...outline, report: createReporter(outline.file) },
        checkerOptions,
      )
      checkUncitedFacts({ lines: claims, passage: blocks, additions, counts: countItems(shown), warn: record })
    }

    if (!isComplete) {
      recordUncitedFacts()
      return { ...checked, passage: getPassage() }
    }
    if (indexes.size > 0) {
      const passage = getPassage(checkFigures(lines, indexes, additions))
      const counts = countItems([...shown, ...passage.map(({ node }) => node)])
      const mayRedrawFigure = hasUnshownFigure(lines, passage)
      const { names, labels, translated } = checkFacts({
        lines: claims,
        passage,
        additions,
        counts,
        mayRedrawFigure,
        warn,
      })
      if (labels.length > 0) {
        const message = `not checked: ${labels.join(', ')}. The cited text lacks these labels, so compare them with its figure`
        report.notify(line, message, 'labels-not-checked')
      }
      return { ...checked, passage, isCited: true, names, translated }
    }
    // These need no citation, so the whole article is their source.
    if (role === 'cover' || role === 'divider' || isClosingSlide(slide)) {
      const counts = role === 'divider' ? [++dividers] : []
      const { names, translated } = checkFacts({ lines: claims, passage: blocks, additions, counts, warn })
      return { ...checked, passage: [], needsNoCitation: true, names, translated }
    }

    const message = 'this slide cites nothing. Add <!-- from: "six words of the article" --> or <!-- from: none -->'
    // A list of contacts is not from the article.
    const signsOff = slide.props.finalClaim && shown.some(({ type }) => type === 'list')
    report[signsOff ? 'notify' : 'warn'](line, message, 'citation-missing')
    if (!signsOff) recordUncitedFacts()
    return { ...checked, passage: [] }
  }
}
