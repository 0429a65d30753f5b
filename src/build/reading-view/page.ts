import type { ReadingPassage, ReadingView } from '#compiler'
import type { Translate } from '../../locales/translate.ts'
import type { ResponsiveSvg } from './config-diagrams.ts'
import type { PagePassage } from './passages.ts'
import type { ReadableScene } from './scene-svg.ts'
import { createHash } from 'node:crypto'
import { hashContent } from '../../cache.ts'
import { renderInlineCode } from '../../components/inline-code.ts'
import { escapeHtml, renderMetaTags } from '../meta-tags.ts'
import { extractAnnotatedCode } from './annotated-code.ts'
import { getPagePassages, groupByChapter } from './passages.ts'
import { preventHyphenBreaks } from './prevent-hyphen-breaks.ts'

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
  /** SVG shown above the title. */
  cover?: string
  /** Starts in dark mode, whatever the system's setting. */
  isDark?: boolean
  /** By passage ID. */
  scenes: ReadonlyMap<string, PageScene>
  /** By passage ID. */
  exercises: ReadonlyMap<string, readonly OfferedExercise[]>
  /** The deck config's diagrams, by passage ID. */
  drawings: ReadonlyMap<string, ResponsiveSvg>
  /** The route of the slide that shows a passage. */
  getSlideRoute: (id: string) => string | undefined
  /** Relative to the page. Omitted ones get no link. */
  links: {
    slides?: string
    paper?: string
    cluster?: string
    others?: { language: string; name: string; address: string }[]
  }
  brandingCss?: string
  /** The page's public URL, needed for the link preview image. */
  address?: string
  /** Shown at the end of the page. */
  glossary?: readonly (readonly [word: string, meaning: string])[]
}

/** A scene and the base name of its files. */
export interface PageScene {
  file: string
  scene: ReadableScene
  /** A question shows only its first step. */
  isQuestion: boolean
}

/** Runs before the first paint: applies the colour scheme and marks that JavaScript is available. */
const COLOUR_SCHEME_SCRIPT = `(d=>{let s;try{s=localStorage.getItem('podium-scheme')}catch{}d.classList.add('js');d.classList.toggle('dark',s?s=='dark':d.classList.contains('dark')||matchMedia('(prefers-color-scheme: dark)').matches)})(document.documentElement)`

const CONTENT_SECURITY_POLICY = [
  "default-src 'self'",
  `script-src 'self' 'sha256-${createHash('sha256').update(COLOUR_SCHEME_SCRIPT).digest('base64')}'`,
  "style-src 'self' 'unsafe-inline'",
  "img-src 'self' data:",
  "object-src 'none'",
  "base-uri 'self'",
].join('; ')

/** Reading speed for study material. */
const WORDS_PER_MINUTE = 180

export function getReadingMinutes({ words }: Pick<ReadingView, 'words'>): number {
  return Math.max(1, Math.round(words / WORDS_PER_MINUTE))
}

/** Renders a scene with its captions as a list, which works without JavaScript. */
function renderScene(
  { file, scene: { steps, wide, portrait, simplified }, isQuestion }: PageScene,
  { translate, links }: PageContext,
): string {
  const formatMessage = (key: string, params = {}) => escapeHtml(translate({ key: `reading.${key}`, params }))
  const [first] = steps
  const stills =
    `<noscript><picture><source media="(max-width: 640px)" srcset="scenes/${file}.portrait.svg">` +
    `<img src="scenes/${file}.wide.svg" alt="${escapeHtml(first!.altText || first!.caption)}" ` +
    `width="${wide.size[0]}" height="${wide.size[1]}"></picture></noscript>`
  const size = `--wide:${wide.size.join('/')};--portrait:${portrait.size.join('/')}`
  const view = `<div class="view" style="${size}"><div class="picture" data-file="${file}">${stills}</div></div>`
  if (isQuestion) return `<figure class="scene still">${view}</figure>`
  const items = steps
    .map(({ caption, runs }) => `<li${runs ? ` data-runs="${runs}"` : ''}><p>${escapeHtml(caption)}</p></li>`)
    .join('')
  const tryLink =
    links.cluster && steps.some(({ runs }) => runs)
      ? ` <a class="try" href="${links.cluster}" hidden>${formatMessage('try')}</a>`
      : ''
  const bar =
    `<p class="place"><span class="bar">${'<i></i>'.repeat(steps.length)}` +
    `</span> <span class="position">${formatMessage('steps', { count: steps.length })}</span>${tryLink}</p>`
  return (
    `<figure class="scene"><div class="stage">${view}${bar}</div><ol ` +
    `class="sentences">${items}</ol>${simplified ? `<figcaption>${escapeHtml(simplified)}</figcaption>` : ''}</figure>`
  )
}

function getSvgSize(svg: string) {
  return /width="([\d.]+)" height="([\d.]+)"/.exec(svg)!.slice(1) as [width: string, height: string]
}

/**
 * A wide diagram scrolls horizontally on a phone unless it has a portrait version. After the first chapter, diagrams
 * load lazily.
 */
function renderDiagram(diagram: ResponsiveSvg, id: string, isLazy: boolean): string {
  const { wide, portrait } = diagram
  if (!isLazy) {
    return (
      '<figure class="drawing" ' +
      `tabindex="0">${wide}</figure>${portrait ? `<figure class="drawing portrait">${portrait}</figure>` : ''}`
    )
  }
  const [width, height] = getSvgSize(wide)
  const files = {
    wide: `scenes/${getDiagramFileName(id, diagram, 'wide')}`,
    portrait: `scenes/${getDiagramFileName(id, diagram, 'portrait')}`,
  }
  const still =
    `<noscript><picture>${portrait ? `<source media="(max-width: 640px)" srcset="${files.portrait}">` : ''}<img ` +
    `src="${files.wide}" alt="${/<desc[^>]*>([^<]*)</.exec(wide)?.[1] ?? ''}" width="${width}" height="${height}">` +
    '</picture></noscript>'
  const portraitFile = portrait ? ` data-portrait="${files.portrait}"` : ''
  const portraitSize = portrait ? `;--portrait:${getSvgSize(portrait).join('/')}` : ''
  return (
    `<figure class="drawing" tabindex="0" data-wide="${files.wide}"${portraitFile} ` +
    `style="--wide:${width}/${height};--height:${height}px${portraitSize}">${still}</figure>`
  )
}

/** File name, with a content hash, of a diagram that isn't inlined in the page. */
export function getDiagramFileName(id: string, diagram: ResponsiveSvg, shape: keyof ResponsiveSvg): string {
  return `diagram-${id}-${hashContent(diagram[shape] ?? '').slice(0, 8)}.${shape}.svg`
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

function renderExerciseLinks(id: string, { exercises: tasks, links, translate }: PageContext): string {
  if (!links.cluster) return ''
  const formatMessage = (key: string, params = {}) => escapeHtml(translate({ key: `reading.${key}`, params }))
  return (tasks.get(id) ?? [])
    .map(({ id, title, story }) => {
      const words = story
        ? `<p><b>${formatMessage('task', { title })}</b><br>${renderInlineCode(story, escapeHtml)}</p>`
        : ''
      return (
        `<aside class="task">${words}<a href="${links.cluster}#task/${encodeURIComponent(id)}">${formatMessage('begin')}</a>` +
        '</aside>'
      )
    })
    .join('\n')
}

function renderQuestion(
  { id, question, choices, answerHtml }: ReadingPassage,
  { scenes, translate }: PageContext,
): string {
  const sceneAnswer = scenes.get(id)?.scene.answer
  const answer = answerHtml || (sceneAnswer ? `<p>${escapeHtml(sceneAnswer)}</p>` : '')
  const label = escapeHtml(translate({ key: 'reading.answer' }))
  const revealed = answer ? `<div class="answer"><p class="label">${label}</p>${answer}</div>` : ''
  if (choices.length > 0) {
    const rows = choices
      .map(
        (choice, index) =>
          `<label><input type="radio" name="${escapeHtml(id)}" value="${index}"><span>${escapeHtml(choice)}</span></label>`,
      )
      .join('')
    return (
      '<fieldset class="ask choices">' +
      `<legend>${escapeHtml(translate({ key: 'reading.question' }))}</legend>${rows}${revealed}</fieldset>`
    )
  }
  return question === undefined
    ? answer
      ? `<div class="ask">${revealed}</div>`
      : ''
    : `<div class="ask"><p class="question">${escapeHtml(question)}</p>${revealed}</div>`
}

function renderPassage(item: PagePassage, context: PageContext, language: string, isLazy: boolean): string {
  const { id, kind, leadHtml, bodyHtml, config } = item
  const heading = renderHeading(item, context)
  if (kind === 'name') return heading
  const scene = context.scenes.get(id)
  const drawing = context.drawings.get(id)
  const picture = scene ? renderScene(scene, context) : drawing ? renderDiagram(drawing, id, isLazy) : ''
  const lead = leadHtml && `<div class="lead">${leadHtml}</div>`
  const marked = extractAnnotatedCode(bodyHtml, config, language)
  // The implicit question is "which line?", and tapping a line answers it.
  if (marked && item.answerHtml && item.question === undefined) {
    const asked = renderQuestion({ ...item, question: context.translate({ key: 'reading.tap' }) }, context)
    return `${heading}\n${lead}<div class="which">${marked.code}${asked}</div>${marked.rest}\n${renderExerciseLinks(id, context)}`
  }
  // The command's output answers the title, so it comes before the explanation.
  const [session] =
    config.component === 'TerminalSession' ? (/<pre class="session"[\s\S]*?<\/pre>/.exec(bodyHtml) ?? []) : []
  const content = session
    ? `<div class="lab">${session}${lead}${bodyHtml.replace(session, '')}</div>`
    : scene?.isQuestion
      ? `${lead}${bodyHtml}${picture}`
      : `${lead}${picture}${bodyHtml}`
  return `${heading}\n${content}\n${renderQuestion(item, context)}\n${renderExerciseLinks(id, context)}`
}

function renderTableOfContents(passages: readonly ReadingPassage[], last: string): string {
  const chapters = passages.reduce<{ chapter?: ReadingPassage; parts: ReadingPassage[] }[]>((found, item) => {
    if (item.kind === 'chapter') found.push({ chapter: item, parts: [] })
    else if (item.kind === 'name' || item.level === 3)
      (found.at(-1) ?? found[found.push({ parts: [] }) - 1]!).parts.push(item)
    return found
  }, [])
  const link = ({ id, title }: ReadingPassage) => `<a href="#${escapeHtml(id)}">${escapeHtml(title)}</a>`
  const entries = chapters
    .map(({ chapter, parts }) => {
      const below = parts.length > 0 ? `<ul>${parts.map(part => `<li>${link(part)}</li>`).join('')}</ul>` : ''
      return `<li>${chapter ? link(chapter) : ''}${below}</li>`
    })
    .join('')
  return `<ul>${entries}${last}</ul>`
}

/** Groups passages into one section per chapter, labelled by its heading. */
function renderChapters(passages: readonly PagePassage[], language: string, context: PageContext): string {
  return groupByChapter(passages)
    .map((chapterPassages, chapterIndex) => {
      const articles = chapterPassages
        .map(
          item =>
            `<article class="passage ${item.kind}-passage">${renderPassage(item, context, language, chapterIndex > 0)}</article>`,
        )
        .join('\n')
      return (
        `<section${chapterPassages[0]!.kind === 'chapter' ? ` aria-labelledby="${escapeHtml(chapterPassages[0]!.id)}"` : ''}>\n` +
        `${articles}\n</section>`
      )
    })
    .join('\n')
}

function renderGlossary({ glossary = [], translate }: PageContext): { link: string; section: string } {
  if (glossary.length === 0) return { link: '', section: '' }
  const name = escapeHtml(translate({ key: 'reading.words' }))
  const words = glossary.map(([word, meaning]) => `<p><b>${escapeHtml(word)}</b> ${escapeHtml(meaning)}</p>`).join('\n')
  return {
    link: `<li><a href="#${GLOSSARY_ID}">${name}</a></li>`,
    section:
      `<section aria-labelledby="${GLOSSARY_ID}">\n<article class="passage chapter-passage">` +
      `<h2 id="${GLOSSARY_ID}" class="chapter">${name}</h2>\n${words}</article>\n</section>`,
  }
}

/** Renders an article as one scrolling page that is complete without JavaScript. */
export function renderReadingPage(reading: ReadingView, context: PageContext): string {
  const { title, language, meta } = reading
  const passages = getPagePassages(reading)
  const { translate, links, address } = context
  const formatMessage = (key: string, params = {}) => escapeHtml(translate({ key: `reading.${key}`, params }))
  const date = meta.updated ?? meta.date
  const formattedDate =
    date &&
    new Intl.DateTimeFormat(language, { month: 'long', year: 'numeric', timeZone: 'UTC' }).format(new Date(date))
  const byline = [meta.authors.join(', '), formattedDate].filter(Boolean).join(', ')
  const navLinks = [
    ...(links.slides ? [`<a href="${links.slides}">${formatMessage('slides')}</a>`] : []),
    ...(links.paper ? [`<a href="${links.paper}">${formatMessage('paper')}</a>`] : []),
    ...(links.cluster ? [`<a href="${links.cluster}">${formatMessage('cluster')}</a>`] : []),
    ...(links.others ?? []).map(
      other =>
        `<a href="${other.address}" hreflang="${other.language}" lang="${other.language}">${escapeHtml(other.name)}</a>`,
    ),
  ]
  const words = renderGlossary(context)
  const minutes = formatMessage('minutes', { count: getReadingMinutes(reading) })
  const tags = renderMetaTags({
    type: 'article',
    title: translate({ key: 'reading.title', params: { title } }),
    description: [
      meta.description,
      translate({ key: 'start.read-what', params: { minutes: getReadingMinutes(reading) } }),
    ]
      .filter(Boolean)
      .join('. '),
    author: meta.authors.join(', '),
    image: `${address ?? './'}${SHARE_IMAGE}`,
  })
  return `<!DOCTYPE html>
<html lang="${language}"${/^(?:ar|fa|he|ur|ps|yi|dv|ckb|sd|ug)(?:-|$)/i.test(language) ? ' dir="rtl"' : ''}${context.isDark ? ' class="dark"' : ''}>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${CONTENT_SECURITY_POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${formatMessage('title', { title })}</title>
${tags}
<link rel="icon" href="favicon.svg">
<script>${COLOUR_SCHEME_SCRIPT}</script>
<link rel="stylesheet" href="read.css">${context.brandingCss ? `\n<style>${context.brandingCss}</style>` : ''}
<script type="module" src="read.js"></script>
</head>
<body>
<a class="skip" href="#text">${formatMessage('skip')}</a>
<nav id="contents" aria-label="${formatMessage('contents')}">
<p class="search"><input type="search" placeholder="${formatMessage('search')}" aria-label="${formatMessage('search')}" hidden></p>
<div class="found" role="status"></div>
${renderTableOfContents(
  passages.filter(({ isUntitled }) => !isUntitled),
  words.link,
)}
</nav>
<main id="text" tabindex="-1">
<header id="top">
${context.cover ?? ''}
<h1>${escapeHtml(title)}</h1>
${meta.description ? `<p class="subtitle">${escapeHtml(meta.description)}</p>` : ''}
<p class="byline">${byline ? `<bdi>${escapeHtml(byline)}</bdi><br>` : ''}<bdi>${minutes}</bdi></p>
${navLinks.length > 0 ? `<p class="ways">${navLinks.join(' ')}</p>` : ''}
</header>
${preventHyphenBreaks(renderChapters(passages, language, context) + words.section)}
</main>
</body>
</html>
`
}
