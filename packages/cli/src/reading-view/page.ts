import type { Chapter } from '#client/site'
import type { Translate } from '#client/translate'
import type { ReadingPassage, ReadingView } from '#compiler'
import type { SiteHeader } from '../site/render-site-header.ts'
import type { GlossaryEntry } from './build-glossary.ts'
import type { CodeFigures } from './code-figure.ts'
import type { PagePicture } from './page-picture.ts'
import type { PagePassage } from './passages.ts'
import { getPdfName } from '#client/site'
import { renderInlineCode } from '#client/text'
import { escapeHtml, renderMetaTags } from '../site/meta-tags.ts'
import { extractAnnotatedCode, findSession } from './code-figure.ts'
import { getTermId, linkGlossaryTerms } from './link-glossary.ts'
import { getPagePassages, groupByChapter, renderChoices, renderLanguage } from './passages.ts'
import { preventHyphenBreaks } from './prevent-hyphen-breaks.ts'
import { renderFirstStep, renderPicture } from './render-picture.ts'
import { getExerciseUrl, renderSidebar } from './render-sidebar.ts'
import { findPosingPicture, splitAtQuestion } from './split-at-question.ts'

/** File name of the link preview image, next to the page. */
export const SHARE_IMAGE = 'share.png'

export const GLOSSARY_ID = 'all-words'

/** An exercise offered after a passage. An inline one has no `story`, since the passage shows it. */
export interface OfferedExercise {
  id: string
  title: string
  story?: string
}

/** Everything a page needs besides the article. */
export interface PageContext {
  translate: Translate
  /** The language of an outline's passages, if it isn't the article's. */
  outlineLanguage?: string
  /** SVG shown above the title. */
  cover?: string
  /** Starts in dark mode, whatever the system's setting. */
  isDark?: boolean
  /** A passage's own picture has the passage's ID. One in its text has the ID of its position marker. */
  pictures: ReadonlyMap<string, PagePicture>
  codeFigures?: CodeFigures
  /** By passage ID. */
  exercises: ReadonlyMap<string, readonly OfferedExercise[]>
  /** The route of the slide that shows a passage. */
  getSlideRoute: (id: string) => string | undefined
  /** Relative to the page. Omitted ones get no link. */
  links: {
    slides?: string
    paper?: string
    /** The slides with their speaker notes, if those are published. */
    notes?: string
    cluster?: string
  }
  header?: SiteHeader
  /** The first passage of each chapter in the site's table of contents. */
  chapterIds?: readonly string[]
  /** The chapters whose durations the home page adds up. In a course, it lists whole lessons instead. */
  listedChapters?: readonly Chapter[]
  brandingCss?: string
  /** The theme's colours when the reading view is printed. */
  printColourCss?: string
  /** The page's public URL, needed for the link preview image. */
  address?: string
  /** Shown at the end of the page. */
  glossary?: readonly GlossaryEntry[]
}

function getContentSecurityPolicy(header?: SiteHeader): string {
  return [
    "default-src 'self'",
    `script-src 'self' ${header?.scriptHash ?? ''}`,
    "style-src 'self' 'unsafe-inline'",
    "img-src 'self' data:",
    "object-src 'none'",
    "base-uri 'self'",
  ].join('; ')
}

/** Reading speed for study material. */
const WORDS_PER_MINUTE = 180

export function getReadingMinutes({ words }: Pick<ReadingView, 'words'>): number {
  return Math.max(1, Math.round(words / WORDS_PER_MINUTE))
}

function sumMinutes(chapters: readonly Chapter[]): number {
  return chapters.reduce((sum, { minutes }) => sum + minutes, 0)
}

function renderHeading(
  { id, kind, level, titleHtml, isUntitled }: PagePassage,
  { translate, getSlideRoute: slideOf, links }: PageContext,
): string {
  const slide = links.slides === undefined ? undefined : slideOf(id)
  const link =
    slide === undefined
      ? ''
      : ' <a class="to-slide" ' +
        `href="${links.slides}#/${encodeURIComponent(slide)}">${escapeHtml(translate({ key: 'reading.slide' }))}</a>`
  if (isUntitled) return `<span id="${escapeHtml(id)}"></span>`
  return `<div class="heading"><h${level} id="${escapeHtml(id)}" class="${kind}">${titleHtml}</h${level}>${link}</div>`
}

function renderExerciseCards(id: string, context: PageContext): string {
  const formatMessage = (key: string, params = {}) => escapeHtml(context.translate({ key: `reading.${key}`, params }))
  return (context.exercises.get(id) ?? [])
    .map(
      ({ id, title, story = '' }) =>
        `<div class="task" data-exercise="${escapeHtml(id)}"><span class="box"></span>` +
        `<p><b>${formatMessage('task', { title })}</b> ${renderInlineCode(story, escapeHtml)}</p>` +
        `<a class="start" href="${getExerciseUrl(id, context)}">${formatMessage('begin')}</a></div>`,
    )
    .join('\n')
}

function renderQuestion(
  { id, question, choices, answerKey, answerHtml }: ReadingPassage,
  { pictures, translate }: PageContext,
  pictureHtml = '',
): string {
  const prompt = (question === undefined ? '' : `<p class="question">${escapeHtml(question)}</p>`) + pictureHtml
  const sceneAnswer = pictures.get(id)?.scene?.answer
  const answer = answerHtml || (sceneAnswer ? `<p>${escapeHtml(sceneAnswer)}</p>` : '')
  const label = escapeHtml(translate({ key: 'reading.answer' }))
  const revealed = answer ? `<div class="answer"><p class="label">${label}</p>${answer}</div>` : ''
  if (choices.length > 0) {
    const key = answerKey ?? choices.map(choice => choice === sceneAnswer)
    const type = key.filter(Boolean).length > 1 ? 'checkbox' : 'radio'
    const rows = renderChoices(choices)
      .map(
        (choice, index) =>
          `<label${key[index] ? ' data-right' : ''}><input type="${type}" name="${escapeHtml(id)}" value="${index}">${choice}</label>`,
      )
      .join('')
    return (
      '<fieldset class="ask choices">' +
      `<legend>${escapeHtml(translate({ key: 'reading.question' }))}</legend>${prompt}${rows}${revealed}</fieldset>`
    )
  }
  return prompt || revealed ? `<div class="ask">${prompt}${revealed}</div>` : ''
}

/** Renders a passage's text and pictures, with its question before the picture that answers it. */
function renderContent(item: PagePassage, context: PageContext): string {
  const { pictures } = context
  const posing = findPosingPicture(item, pictures)

  const { above, below } = splitAtQuestion(item, pictures, picture =>
    picture === posing && picture.steps.length === 1 ? '' : renderPicture(picture, context),
  )
  const firstStep = posing && renderFirstStep(posing, context, item.question ?? item.title)
  return above + renderQuestion(item, context, firstStep) + below
}

function renderPassage(item: PagePassage, context: PageContext): string {
  const { id, kind, leadHtml, bodyHtml } = item
  const heading = renderHeading(item, context)
  if (kind === 'name') return heading
  const lead = leadHtml && `<div class="lead">${leadHtml}</div>`
  const marked = extractAnnotatedCode(item, context.codeFigures)
  // The implicit question is "which line?", and tapping a line answers it.
  if (marked && item.answerHtml && item.question === undefined) {
    // The slide's captions would give the answer away.
    const answerHtml = item.answerHtml + marked.captions
    const asked = renderQuestion({ ...item, answerHtml, question: context.translate({ key: 'reading.tap' }) }, context)
    return `${heading}\n${lead}<div class="which">${marked.code}${asked}</div>${marked.rest}\n${renderExerciseCards(id, context)}`
  }
  // The command's output answers the title, so it comes before the explanation.
  const session = findSession(item, context.codeFigures)
  const content = session
    ? `<div class="lab">${session}</div>${lead}${bodyHtml.replace(session, '')}${renderQuestion(item, context)}`
    : renderContent(item, context)
  return `${heading}\n${content}\n${renderExerciseCards(id, context)}`
}

function getPassageClass({ kind, isFromOutline }: PagePassage): string {
  return `passage ${kind}-passage${isFromOutline ? ' from-outline' : ''}`
}

/** Groups passages into one section per chapter, labelled by its heading. */
function renderChapters(passages: readonly PagePassage[], context: PageContext): string {
  return groupByChapter(passages)
    .map(chapterPassages => {
      const articles = chapterPassages
        .map(
          item =>
            `<article class="${getPassageClass(item)}"${renderLanguage(item, context)}${item.kind === 'name' ? '' : ` data-section="${escapeHtml(item.id)}"`}>` +
            `${renderPassage(item, context)}</article>`,
        )
        .join('\n')
      return (
        `<section${chapterPassages[0]!.kind === 'chapter' ? ` aria-labelledby="${escapeHtml(chapterPassages[0]!.id)}"` : ''}>\n` +
        `${articles}\n</section>`
      )
    })
    .join('\n')
}

/** Leaves out the terms that the article defines itself. */
function renderGlossary({ glossary = [], translate }: PageContext, ownIds: ReadonlySet<string>): string {
  if (glossary.length === 0) return ''
  const entries = glossary
    .filter(([term]) => !ownIds.has(getTermId(term)))
    .map(
      ([term, meaning]) =>
        `<p id="${escapeHtml(getTermId(term))}"><b>${escapeHtml(term)}</b> ${escapeHtml(meaning)}</p>`,
    )
  return (
    `<section aria-labelledby="${GLOSSARY_ID}">\n<article class="passage chapter-passage">` +
    `<h2 id="${GLOSSARY_ID}" class="chapter">${escapeHtml(translate({ key: 'reading.words' }))}</h2>\n` +
    `${entries.join('\n')}</article>\n</section>`
  )
}

/** Shown only in print, for which the script spells out the link's URL. */
function renderPrintHint({ links, translate }: PageContext): string {
  if (!links.paper) return ''

  const label = escapeHtml(translate({ key: 'reading.paper' }))
  const hint = escapeHtml(translate({ key: 'reading.print-handout' }))
  return `<p class="print-hint" hidden>${hint} <a href="${links.paper}">${label}</a></p>`
}

/** Renders an article as one scrolling page that is complete without JavaScript. */
export function renderReadingPage(reading: ReadingView, context: PageContext): string {
  const { title, language, meta } = reading
  const { translate, links, address, header, glossary = [] } = context
  const { passages, ownIds } = linkGlossaryTerms(
    getPagePassages(reading),
    glossary.map(([term]) => term),
  )
  const formatMessage = (key: string, params = {}) => escapeHtml(translate({ key: `reading.${key}`, params }))
  const date = meta.updated ?? meta.date
  const formattedDate =
    date &&
    new Intl.DateTimeFormat(language, { month: 'long', year: 'numeric', timeZone: 'UTC' }).format(new Date(date))
  const byline = [meta.authors.join(', '), formattedDate].filter(Boolean).join(', ')
  const listPdfLink = (kind: 'paper' | 'notes') => {
    const label = translate({ key: `reading.${kind}` })
    return links[kind] ? [[links[kind], label, getPdfName(title, label)] as const] : []
  }
  const sidebar = renderSidebar(passages, context, [
    ...(glossary.length > 0 ? [[`#${GLOSSARY_ID}`, translate({ key: 'reading.words' })] as const] : []),
    ...listPdfLink('paper'),
    ...listPdfLink('notes'),
  ])
  const chapters = context.listedChapters ?? []
  const minutes = sumMinutes(chapters.filter(({ isExtra }) => !isExtra)) || getReadingMinutes(reading)
  const extraMinutes = sumMinutes(chapters.filter(({ isExtra }) => isExtra))
  const duration =
    formatMessage('minutes', { count: minutes }) +
    (extraMinutes > 0 ? formatMessage('extra-minutes', { count: extraMinutes }) : '')
  const tags = renderMetaTags({
    type: 'article',
    title: translate({ key: 'reading.title', params: { title } }),
    description: [meta.description, translate({ key: 'start.read-what', params: { minutes } })]
      .filter(Boolean)
      .join('. '),
    author: meta.authors.join(', '),
    image: `${address ?? './'}${SHARE_IMAGE}`,
  })
  return `<!DOCTYPE html>
<html lang="${language}"${/^(?:ar|fa|he|ur|ps|yi|dv|ckb|sd|ug)(?:-|$)/i.test(language) ? ' dir="rtl"' : ''}${context.isDark ? ' class="dark"' : ''}>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${getContentSecurityPolicy(header)}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${formatMessage('title', { title })}</title>
${tags}
<link rel="icon" href="favicon.svg">
${header?.head ?? ''}
<link rel="stylesheet" href="read.css">${context.brandingCss ? `\n<style>${context.brandingCss}</style>` : ''}
<script type="module" src="read.js"></script>
</head>
<body>
<nav aria-label="${formatMessage('skip')}"><a class="skip" href="#text">${formatMessage('skip')}</a></nav>
${header?.body ?? ''}
<nav id="contents" aria-label="${formatMessage('contents')}">
${sidebar}
</nav>
<main id="text" tabindex="-1">
<header id="top">
${context.cover ?? ''}
<h1>${escapeHtml(title)}</h1>
${meta.subtitle ? `<p class="subtitle">${escapeHtml(meta.subtitle)}</p>` : ''}
<p class="byline">${byline ? `<bdi>${escapeHtml(byline)}</bdi><br>` : ''}<bdi>${duration}</bdi></p>
${renderPrintHint(context)}
</header>
${preventHyphenBreaks(renderChapters(passages, context) + renderGlossary(context, ownIds))}
</main>
</body>
</html>
`
}
