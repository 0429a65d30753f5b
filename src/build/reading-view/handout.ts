import type { ReadingPassage, ReadingView } from '#compiler'
import type { Translate } from '../../locales/translate.ts'
import type { PagePicture, PageStep, SvgFrame } from './page-picture.ts'
import type { PageContext } from './page.ts'
import { listPrintedSteps } from '../../components/picture-steps.ts'
import { escapeHtml } from '../meta-tags.ts'
import { getPagePassages, insertPictures, renderChoices } from './passages.ts'
import { preventHyphenBreaks } from './prevent-hyphen-breaks.ts'

/** In mm. */
export const PAPER_SIZES = { a4: { width: 210, height: 297 }, letter: { width: 215.9, height: 279.4 } } as const
export type PaperSize = keyof typeof PAPER_SIZES

interface NumberedQuestion {
  id: string
  number: number
  question: string
  answerHtml: string
}

/** Splits a terminal session whose title is a question: the commands stay in place, and the rest is the answer. */
function splitTerminalQuestion({
  title,
  config,
  question,
  answerHtml,
  leadHtml,
  bodyHtml,
}: ReadingPassage): { typed: string; answer: string } | undefined {
  const [session] =
    config.component === 'TerminalSession' && !question && !answerHtml && title.includes('?')
      ? (/<pre class="session"[\s\S]*?<\/pre>/.exec(bodyHtml) ?? [])
      : []
  const typed = session?.match(/<b>[\s\S]*?<\/b>/g)
  return typed
    ? { typed: `<pre class="session"><code>${typed.join('\n')}</code></pre>`, answer: leadHtml + bodyHtml }
    : undefined
}

/** The questions that have an answer, in document order. */
function collectQuestions(passages: readonly ReadingPassage[], pictures: PageContext['pictures']): NumberedQuestion[] {
  return passages
    .flatMap(passage => {
      const lab = splitTerminalQuestion(passage)
      if (lab) return [{ id: passage.id, question: passage.title, answerHtml: lab.answer }]
      const sceneAnswer = pictures.get(passage.id)?.scene?.answer
      const answerHtml = passage.answerHtml || (sceneAnswer ? `<p>${escapeHtml(sceneAnswer)}</p>` : '')
      return answerHtml ? [{ id: passage.id, question: passage.question ?? passage.title, answerHtml }] : []
    })
    .map((asked, index) => ({ ...asked, number: index + 1 }))
}

/** Longer articles get a title page and a table of contents. */
const LONG_ARTICLE_WORDS = 1000
const WRITING_LINES = 4

/** The browser divides the steps into rows, once it knows the size of their text. */
function renderSteps(steps: readonly PageStep[], shape: keyof SvgFrame): string {
  const figures = steps.map(({ frame, caption }, at) => {
    const svg = flattenSvgLabel(frame[shape] ?? frame.wide)
    const number = steps.length > 1 ? `<b>${at + 1}</b> ` : ''
    return `<figure>${svg}${caption ? `<figcaption>${number}<span>${escapeHtml(caption)}</span></figcaption>` : ''}</figure>`
  })
  return `<div class="steps">${figures.join('')}</div>`
}

function renderPicture({ steps, isQuestion, scene }: PagePicture): string {
  const { frame, caption } = steps[0]!
  if (!scene && steps.length === 1 && !caption) return `<div class="drawing">${flattenSvgLabel(frame.wide)}</div>`
  return renderSteps(isQuestion ? [{ frame }] : listPrintedSteps(steps), scene ? 'portrait' : 'wide')
}

/** Merges an SVG's title and description into one label, which is all that a PDF keeps. */
function flattenSvgLabel(svg: string): string {
  const [title, description] = ['title', 'desc'].map(name => new RegExp(`<${name}[^>]*>([^<]*)<`).exec(svg)?.[1] ?? '')
  return svg.replace(
    /role="group" aria-labelledby="[^"]*" aria-describedby="[^"]*"/,
    () => `role="img" aria-label="${title}. ${description}"`,
  )
}

function renderAnswerSpace(passage: ReadingPassage, asked: NumberedQuestion | undefined, translate: Translate): string {
  const { question, choices } = passage
  if (!question && !asked && choices.length === 0) return ''
  const rows = renderChoices(choices)
    .map(choice => `<li>${choice}</li>`)
    .join('')
  const answerLink = asked
    ? `<p class="where">${escapeHtml(translate({ key: 'reading.answer-at', params: { number: asked.number } }))} ` +
      `<a href="#answer-${asked.number}" data-page="answer-${asked.number}">0</a></p>`
    : ''
  return (
    `<div class="ask">${question ? `<p class="question">${escapeHtml(question)}</p>` : ''}` +
    `${rows ? `<ul class="choices">${rows}</ul>` : `<div class="lines">${'<i></i>'.repeat(WRITING_LINES)}</div>`}` +
    `${answerLink}</div>`
  )
}

/** Renders the handout: text and pictures, space to write, and answers and the glossary at the end. */
export function renderHandout(
  reading: ReadingView,
  { translate, pictures, cover, brandingCss: look = '', glossary = [] }: PageContext,
  paper: PaperSize,
): string {
  const { title, meta, language } = reading
  const passages = getPagePassages(reading)
  const formatMessage = (key: string) => escapeHtml(translate({ key: `reading.${key}` }))
  const asked = collectQuestions(passages, pictures)
  const body = passages
    .map(passage => {
      const { id, kind, level, titleHtml, isUntitled } = passage
      const heading = isUntitled
        ? `<span id="${escapeHtml(id)}"></span>`
        : `<h${level} id="${escapeHtml(id)}" class="${kind}">${titleHtml}</h${level}>`
      if (kind === 'name') return heading
      const typed = splitTerminalQuestion(passage)?.typed
      const content = typed ?? insertPictures(passage, pictures, renderPicture)
      const space = renderAnswerSpace(
        passage,
        asked.find(one => one.id === id),
        translate,
      )
      // If the heading asks, the space for the answer must be on its page.
      const asks = space !== '' && !passage.question
      return `<section class="${kind}-passage${asks ? ' asking-passage' : ''}">${heading}${content}${space}</section>`
    })
    .join('\n')
  const answers = asked
    .map(
      ({ number, question, answerHtml }) =>
        `<li id="answer-${number}"><p class="question">${escapeHtml(question)}</p>${answerHtml}</li>`,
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
  const { width, height } = PAPER_SIZES[paper]
  const isLong = reading.words > LONG_ARTICLE_WORDS
  return `<!DOCTYPE html>
<html lang="${language}" data-paper="${paper}">
<head>
<meta charset="utf-8">
<title>${escapeHtml(title)}</title>
<link rel="stylesheet" href="paper.css">
<script type="module" src="paper.js"></script>
<style>
body { width: ${width - 36}mm }
@page { size: ${width}mm ${height}mm; margin: 16mm 18mm 22mm; @bottom-left { content: counter(page); font: 8.5pt 'Inter Variable', sans-serif } @bottom-right { content: ${JSON.stringify(title)}; font: 8.5pt 'Inter Variable', sans-serif } }
@page :first { @bottom-left { content: '' } @bottom-right { content: '' } }
${look}
</style>
</head>
<body class="paper">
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
