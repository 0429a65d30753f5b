/** Builds a lesson's part of the search index, only from what its reading view and its slides show. */
import type { SlideInfo } from '@slidev/types'
import type { SearchPassage, SearchStep } from '#client/site'
import type { ReadingPassage } from '#compiler'
import type { PagePicture } from './page-picture.ts'
import type { DeckReading } from './prepare-from-deck.ts'
import { getStepId } from '#client/pictures'
import { cleanText } from '#client/prerender'
import { extractAnnotatedCode } from './code-figure.ts'
import { extractHtmlText, listSvgLabels } from './html-text.ts'
import { getTermId, mapOwnAliases } from './link-glossary.ts'
import { listShownSteps } from './page-picture.ts'
import { getPagePassages } from './passages.ts'
import { getQuestionPictureId, isAskedByPicture } from './question-picture.ts'

/** Scores, clock times and single letters. */
const RE_MEANINGLESS_LABEL = /^(?:[\d\s\p{P}\p{S}]*|[a-z])$/iu
const RE_COMMENT = /<!--[\s\S]*?(?:-->|$)/g
const RE_HEADING = /^#+ (.*)/m
const RE_INLINE_MARKUP = /<\/?[a-z][^>]*>|\{\{.*?\}\}|[*`]/gi

type PassageText = Pick<SearchPassage, 'text' | 'explanation'>

interface SearchSlide {
  route: string
  title: string
  content: string
  /** The ID of the passage that it belongs to. */
  section: string
}

/** Slidev would also take a custom slide's title from a comment. */
function getSlideTitle({ frontmatter, content }: SlideInfo): string {
  const written = frontmatter.title ?? RE_HEADING.exec(content.replace(RE_COMMENT, ''))?.[1] ?? ''
  return cleanText(String(written).replace(RE_INLINE_MARKUP, '')).trim()
}

/** A slide that neither starts nor cites a passage continues the previous slide's. */
function listSlides({ visibleSlides, slides }: DeckReading, passages: readonly ReadingPassage[]): SearchSlide[] {
  let section = passages[0]?.id ?? ''

  return visibleSlides.map((slide, index) => {
    const { routeAlias: route = String(index + 1), cites } = slide.frontmatter
    section = passages.find(({ id }) => slides.findOwn(id)?.route === route)?.id ?? cites?.[0] ?? section
    return { route, title: getSlideTitle(slide), content: slide.content, section }
  })
}

/** Lists the labels that aren't in `known`, and adds them to it. */
function listNewLabels(html: string, known = new Set<string>()): string[] {
  const labels = new Set(listSvgLabels(html).filter(label => !known.has(label) && !RE_MEANINGLESS_LABEL.test(label)))
  for (const label of labels) known.add(label)
  return [...labels]
}

/** If the first step asks a question, the others answer it. */
function listPictureSteps(
  id: string,
  picture: PagePicture,
  slide: string | undefined,
  asksQuestion: boolean,
): SearchStep[] {
  const knownLabels = new Set<string>()

  return listShownSteps(picture).flatMap(({ frame, caption, click }, index): SearchStep[] => {
    const labels = listNewLabels(frame.wide, knownLabels)
    if (!caption && labels.length === 0) return []

    return [
      {
        id: getStepId(id, index),
        ...(slide && { slide, click: click ?? index }),
        ...(caption && { caption }),
        ...(labels.length > 0 && { labels }),
        ...(asksQuestion && index > 0 && { isAnswer: true }),
      },
    ]
  })
}

function listSteps(passage: ReadingPassage, { context, slides }: DeckReading, deck: SearchSlide[]): SearchStep[] {
  const { id, config, figures = [], bodyHtml } = passage
  const ownSlides = deck.filter(({ section, route }) => section === id || route === slides.findOwn(id)?.route)
  const findSlide = (markup: string) => ownSlides.find(({ content }) => content.includes(markup))?.route

  const askingId = isAskedByPicture(passage, context.pictures) && getQuestionPictureId(passage, context.pictures)

  const own = context.pictures.get(id)
  const tag = config.diagram ? `name="${config.diagram}"` : `<${config.component ?? 'Scene'}`
  const ownSteps = own ? listPictureSteps(id, own, findSlide(tag), id === askingId) : []

  const figureSteps = figures.flatMap(figure => {
    const picture = context.pictures.get(figure.id)
    return picture
      ? listPictureSteps(figure.id, picture, findSlide(`name="${figure.name}"`), figure.id === askingId)
      : []
  })

  // A picture without steps is part of the text.
  const labels = listNewLabels(bodyHtml)
  const slide = findSlide('<Diagram')
  return [...ownSteps, ...figureSteps, ...(labels.length > 0 ? [{ id, labels, ...(slide && { slide }) }] : [])]
}

/** Leaves out the answer. A question's explanation gives it away, so it is kept apart, and no result quotes it. */
function getPassageText(passage: ReadingPassage, { context }: DeckReading): PassageText {
  const { leadHtml, bodyHtml, question, choices, answerHtml } = passage
  const join = (...lines: (string | undefined)[]) => lines.filter(Boolean).join('\n')
  const lead = extractHtmlText(leadHtml)

  const annotated = answerHtml && extractAnnotatedCode(passage, context.codeFigures)
  if (annotated)
    return { text: extractHtmlText(annotated.code), explanation: join(lead, extractHtmlText(annotated.rest)) }

  const prose = join(lead, extractHtmlText(bodyHtml))
  if (isAskedByPicture(passage, context.pictures)) return { text: join(question, ...choices), explanation: prose }

  return { text: join(prose, question, ...choices) }
}

/** Lists the titles that no heading and no earlier slide has. */
function listSlideTitles(deck: readonly SearchSlide[], headings: readonly string[]): SearchPassage[] {
  const getKey = (title: string) => title.toLowerCase().replace(/[^\p{L}\p{N}+#]/gu, '')
  const known = new Set(['', ...headings.map(getKey)])

  return deck
    .filter(({ title }) => !known.has(getKey(title)) && known.add(getKey(title)))
    .map(({ section, title, route }) => ({ id: section, heading: title, text: '', slide: route }))
}

export function listSearchPassages(prepared: DeckReading): SearchPassage[] {
  const { reading, context } = prepared
  const passages = getPagePassages(reading).filter(({ kind }) => kind !== 'name')
  const deck = listSlides(prepared, passages)
  const ownAliases = mapOwnAliases(passages)

  const sections = passages
    .filter(({ continues }) => continues === undefined)
    .map((passage): SearchPassage => {
      // An outline's slides split a section, which is still one result.
      const rest = passages.filter(({ continues }) => continues === passage.id)
      const steps = [passage, ...rest].flatMap(part => listSteps(part, prepared, deck))
      const bodyHtml = [passage, ...rest].map(part => part.bodyHtml).join('\n')
      const text = getPassageText({ ...passage, bodyHtml }, prepared)
      const aliasGroups = ownAliases.get(passage.id) ?? []

      return {
        id: passage.id,
        heading: passage.title,
        ...text,
        ...(steps.length > 0 && { steps }),
        ...(aliasGroups.length > 0 && { aliasGroups }),
      }
    })
  const titles = listSlideTitles(deck, [reading.title, ...passages.map(({ title }) => title)])
  const terms = (context.glossary ?? []).map(([term, text, aliasGroup]) => ({
    id: getTermId(term),
    heading: term,
    text,
    aliasGroups: aliasGroup && [aliasGroup],
  }))

  return [...sections, ...titles, ...terms]
}
