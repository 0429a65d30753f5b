import type { Translate } from '#client/translate'
import type { ReadingPassage, ReadingView } from '#compiler'
import type { PagePicture, PageStep } from './page-picture.ts'
import type { PageContext } from './page.ts'
import type { PagePassage } from './passages.ts'
import { listPrintedSteps } from '#client/pictures'
import { escapeHtml } from '../site/meta-tags.ts'
import { findSession } from './code-figure.ts'
import { getPosingStep, listShownSteps } from './page-picture.ts'
import { getPagePassages, renderChoices, renderLanguage } from './passages.ts'
import { preventHyphenBreaks } from './prevent-hyphen-breaks.ts'
import { findPictureAfterQuestion, posesQuestion, splitAtQuestion } from './split-at-question.ts'

/** In mm. */
export const PAPER_SIZES = { a4: { width: 210, height: 297 }, letter: { width: 215.9, height: 279.4 } } as const
export type PaperSize = keyof typeof PAPER_SIZES

interface NumberedQuestion {
  passage: ReadingPassage
  number: number
  question: string
  answerHtml: string
}

/** Splits a terminal session whose title is a question: the commands stay in place, and the rest is the answer. */
function splitTerminalQuestion(
  passage: ReadingPassage,
  { codeFigures }: PageContext,
): { typed: string; answer: string } | undefined {
  const { title, question, answerHtml, leadHtml, bodyHtml } = passage
  const session = !question && !answerHtml && title.includes('?') ? findSession(passage, codeFigures) : undefined
  const typed = session?.match(/<b>[\s\S]*?<\/b>/g)
  return typed
    ? { typed: `<pre class="session"><code>${typed.join('\n')}</code></pre>`, answer: leadHtml + bodyHtml }
    : undefined
}

/** The questions that have an answer, in document order. */
function collectQuestions(passages: readonly ReadingPassage[], context: PageContext): NumberedQuestion[] {
  return passages
    .flatMap(passage => {
      const lab = splitTerminalQuestion(passage, context)
      if (lab) return [{ passage, question: passage.title, answerHtml: lab.answer }]
      const sceneAnswer = context.pictures.get(passage.id)?.scene?.answer
      const answerHtml = passage.answerHtml || (sceneAnswer ? `<p>${escapeHtml(sceneAnswer)}</p>` : '')
      return answerHtml ? [{ passage, question: passage.question ?? passage.title, answerHtml }] : []
    })
    .map((asked, index) => ({ ...asked, number: index + 1 }))
}

/** Longer articles get a title page and a table of contents. */
const LONG_ARTICLE_WORDS = 1000
const WRITING_LINES = 2

/** The browser sizes the frames, once it knows the size of their text. */
function renderSteps(steps: readonly PageStep[]): string {
  const figures = steps.map(({ frame, caption }, index) => {
    const number = steps.length > 1 ? `<b>${index + 1}</b> ` : ''
    const text = caption ? `<figcaption>${number}<span>${escapeHtml(caption)}</span></figcaption>` : ''
    return `<figure>${flattenSvgLabel(frame.wide)}${text}</figure>`
  })
  return steps.length > 0 ? `<div class="steps">${figures.join('')}</div>` : ''
}

function renderPicture(picture: PagePicture): string {
  return renderSteps(listPrintedSteps(listShownSteps(picture)))
}

/** Merges an SVG's title and description into one label, which is all that a PDF keeps. */
function flattenSvgLabel(svg: string): string {
  const [title, description] = ['title', 'desc'].map(name => new RegExp(`<${name}[^>]*>([^<]*)<`).exec(svg)?.[1] ?? '')
  return svg.replace(
    /role="group" aria-labelledby="[^"]*" aria-describedby="[^"]*"/,
    () => `role="img" aria-label="${title}. ${description}"`,
  )
}

function renderAnswerSpace(
  { question, choices }: ReadingPassage,
  asked: NumberedQuestion | undefined,
  translate: Translate,
  pictureHtml = '',
): string {
  if (!question && !asked && choices.length === 0) return ''
  const rows = renderChoices(choices)
    .map(choice => `<li>${choice}</li>`)
    .join('')
  const answerLink = asked
    ? `<p class="where">${escapeHtml(translate({ key: 'reading.answer-at', params: { number: asked.number } }))} ` +
      `<a href="#answer-${asked.number}" data-page="answer-${asked.number}">0</a></p>`
    : ''
  return (
    `<div class="ask">${question ? `<p class="question">${escapeHtml(question)}</p>` : ''}${pictureHtml}` +
    `${rows ? `<ul class="choices">${rows}</ul>` : `<div class="lines">${'<i></i>'.repeat(WRITING_LINES)}</div>`}` +
    `${answerLink}</div>`
  )
}

/** Asks with the step whose caption is the question, or else the first. The text and the others give the answer away. */
function askBeforePicture(
  passage: ReadingPassage,
  picture: PagePicture,
  asked: NumberedQuestion | undefined,
  { pictures, translate }: Pick<PageContext, 'pictures' | 'translate'>,
): string {
  const { steps } = picture
  const question = passage.question ?? passage.title
  const posingStep = steps.find(({ caption }) => caption === question) ?? steps[0]!

  const showsFirst = steps.length > 1 || posesQuestion(passage, picture, pictures)
  const first = showsFirst ? renderSteps([getPosingStep({ steps: [posingStep] }, question)]) : ''
  const later = renderSteps(listPrintedSteps(showsFirst ? steps.filter(step => step !== posingStep) : steps))

  const { above, below } = splitAtQuestion(passage, pictures, other =>
    other === picture ? later : renderPicture(other),
  )
  return above + renderAnswerSpace(passage, asked, translate, first) + below
}

function renderPassage(passage: PagePassage, asked: NumberedQuestion | undefined, context: PageContext): string {
  const { pictures, translate } = context
  const { id, kind, level, titleHtml, isUntitled, question } = passage
  const heading = isUntitled
    ? `<span id="${escapeHtml(id)}"></span>`
    : `<h${level} id="${escapeHtml(id)}" class="${kind}">${titleHtml}</h${level}>`
  if (kind === 'name') return heading

  const lang = renderLanguage(passage, context)
  const picture = findPictureAfterQuestion(passage, pictures)
  if (picture)
    return `<section class="${kind}-passage"${lang}>${heading}${askBeforePicture(passage, picture, asked, context)}</section>`

  const commands = splitTerminalQuestion(passage, context)?.typed
  const { above, below } = commands ? { above: commands, below: '' } : splitAtQuestion(passage, pictures, renderPicture)
  const answerSpace = renderAnswerSpace(passage, asked, translate)
  if (answerSpace === '' || question)
    return `<section class="${kind}-passage"${lang}>${heading}${above}${answerSpace}${below}</section>`

  // The heading asks. It stays on the page of the lines, which repeat it if text comes between them.
  const isApart = !commands && above !== '' && passage.choices.length === 0
  const lines = isApart ? renderAnswerSpace({ ...passage, question: passage.title }, asked, translate) : answerSpace
  return `<section class="${kind}-passage asking"${lang}>${heading}${above}${lines}${below}</section>`
}

/**
 * Renders the handout: text and pictures, space to write, and answers and the glossary at the end. Its pages fit on each
 * of the papers.
 */
export function renderHandout(reading: ReadingView, context: PageContext, ...papers: PaperSize[]): string {
  const { translate, cover, brandingCss: look = '', glossary = [] } = context
  const { title, meta, language } = reading
  const passages = getPagePassages(reading)
  const formatMessage = (key: string) => escapeHtml(translate({ key: `reading.${key}` }))
  const asked = collectQuestions(passages, context)
  const body = passages
    .map(passage => {
      const question = asked.find(entry => entry.passage === passage)
      return renderPassage(passage, question, context)
    })
    .join('\n')
  const answers = asked
    .map(
      ({ passage, number, question, answerHtml }) =>
        `<li id="answer-${number}"${renderLanguage(passage, context)}><p class="question">${escapeHtml(question)}</p>${answerHtml}</li>`,
    )
    .join('')
  const words = glossary.map(([word, meaning]) => `<p><b>${escapeHtml(word)}</b> ${escapeHtml(meaning)}</p>`).join('')
  const chapters = passages
    .filter(({ kind }) => kind === 'chapter')
    .map(
      ({ id, title }) =>
        `<li><a href="#${escapeHtml(id)}"><span>${escapeHtml(title)}</span> <span data-page="${escapeHtml(id)}">0</span></a></li>`,
    )
    .join('')
  // A narrower paper only trims the side margins. The top and bottom ones have nothing to spare.
  const width = Math.max(...papers.map(paper => PAPER_SIZES[paper].width))
  const height = Math.min(...papers.map(paper => PAPER_SIZES[paper].height))
  const isLong = reading.words > LONG_ARTICLE_WORDS
  return `<!DOCTYPE html>
<html lang="${language}">
<head>
<meta charset="utf-8">
<title>${escapeHtml(title)}</title>
<link rel="stylesheet" href="paper.css">
<script type="module" src="paper.js"></script>
<style>
body { width: ${width - 36}mm }
@page { size: ${width}mm ${height}mm; margin: 12mm 18mm 16mm; @bottom-left { content: counter(page); font: 8.5pt 'Inter Variable', sans-serif } @bottom-right { content: ${JSON.stringify(title)}; font: 8.5pt 'Inter Variable', sans-serif } }
@page :first { @bottom-left { content: '' } @bottom-right { content: '' } }
${look}
</style>
</head>
<body class="paper" hidden>
<header${isLong ? ' class="alone"' : ''}>
${cover?.replace('aria-hidden="true"', () => `role="img" aria-label="${formatMessage('cover')}"`) ?? ''}
<h1>${escapeHtml(title)}</h1>
${meta.subtitle ? `<p class="subtitle">${escapeHtml(meta.subtitle)}</p>` : ''}
<p class="byline">${escapeHtml(meta.authors.join(', '))}</p>
${chapters && isLong ? `<ol class="contents">${chapters}</ol>` : ''}
</header>
${preventHyphenBreaks(body)}
${answers ? `<section class="back"><h2>${formatMessage('answers')}</h2><ol class="answers">${answers}</ol></section>` : ''}
${words ? `<section class="back"><h2>${formatMessage('words')}</h2><div class="words">${words}</div></section>` : ''}
</body>
</html>
`
}
