import type { MessageFormatter } from '#client/messages'
import type { TableOfContents, Unit } from '#client/site'
import { getMessages, resolveLanguage } from '#client/messages'
import { renderIcon } from '#client/prerender'
import { getDownloadName, getExerciseLink, getLinks, getPdfName, TABS } from '#client/site'
import { editorFileName } from '#editor'
import { escapeHtml, isRightToLeft, renderDownload, renderMetaTags } from './meta-tags.ts'
import { renderSiteHeader } from './render-site-header.ts'
import { EDITOR_FOLDER, LOGO_STYLES } from './site-paths.ts'

/** The home page's content in one language. URLs are relative to the site's root. */
export interface HomeSection {
  contents: TableOfContents
  description?: string
  author?: string
  /** The cover's line about the original work. */
  credit?: string
  /** The SVG above the reading view's title. */
  cover?: string
  glossary?: string
  handout?: string
}

export interface HomePageOptions {
  /** The page's own path, relative to the root. */
  home: string
  /** The URL of the link preview image. */
  image: string
  style: string
  hasLogo?: boolean
  hasEditor?: boolean
  /** Starts in dark mode, whatever the system's setting. */
  isDark?: boolean
}

/** Longer titles are set smaller. */
const MAX_SHORT_TITLE = 48

/** A cover is the panel's image if it says, in `data-night-crop`, which part of it works on a dark background. */
function renderCoverArt(svg = ''): string | undefined {
  const [tag, viewBox] = /^<svg[^>]* data-night-crop="([^"]*)"[^>]*>/.exec(svg) ?? []
  return tag && svg.replace(tag, `<svg viewBox="${viewBox}" preserveAspectRatio="xMaxYMid" aria-hidden="true">`)
}

function renderPanel(section: HomeSection, hasLogo: boolean, t: MessageFormatter) {
  const { contents, description, author, credit, cover } = section
  const { title, units, isCourse, hasProgress } = contents
  const numbered = units.filter(({ number }) => number)
  const counts = {
    [isCourse ? 'lesson-count' : 'chapter-count']: numbered.length > 1 ? numbered.length : 0,
    'minute-count': numbered.reduce((sum, { minutes }) => sum + minutes, 0),
    'exercise-count': units.flatMap(({ exercises }) => exercises).length,
  }
  const summary = Object.entries(counts).flatMap(([key, count]) => (count > 0 ? [t(key, { count })] : []))
  const { read, slides = '' } = getLinks(contents, { unit: units[0]! })
  const renderButton = (attributes: string, label = '', detail = '') =>
    `<a ${attributes}><span><b>${escapeHtml(label)}</b> <small>${escapeHtml(detail)}</small></span>${renderIcon('arrow')}</a>`
  const progress = `${renderButton('class="continue" hidden')}
<p class="score" hidden><span></span><button type="button" aria-haspopup="dialog">${escapeHtml(t('results.copy'))}</button></p>`
  const art = renderCoverArt(cover)
  return `<div class="cover ${art ? 'night' : 'plain'}"><div>
${art ?? (hasLogo ? '<span class="logo"><span class="site-logo"></span></span>' : '')}
<h1${title.length > MAX_SHORT_TITLE ? ' class="long"' : ''}>${escapeHtml(title)}</h1>
${description ? `<p class="description">${escapeHtml(description)}</p>` : ''}
${author ? `<p class="author">${escapeHtml(author)}</p>` : ''}
${credit ? `<p class="credit">${escapeHtml(credit)}</p>` : ''}
<div class="actions">${renderButton(`class="start" href="${escapeHtml(read ?? slides)}"`, t('start'), summary.join(', '))}
${hasProgress ? progress : ''}
<p class="saved" hidden>${renderIcon('check')}<span></span></p></div>
</div></div>`
}

function renderUnit(unit: Unit, contents: TableOfContents, t: MessageFormatter): string {
  const { number, title, summary, minutes, exercises } = unit
  const links = getLinks(contents, { unit })
  const check = contents.hasProgress ? renderIcon('check') : ''
  const views = TABS.flatMap(tab => {
    const link = links[tab]
    if (link === undefined || (tab === 'exercises' && exercises.length === 0)) return []
    const count = tab === 'exercises' ? ` <small>0/${exercises.length}</small>` : ''
    const download = renderDownload(getDownloadName(contents, unit, link))
    return `<a class="${tab}" href="${escapeHtml(link)}"${download}>${renderIcon(tab)}${escapeHtml(t(tab))}${count}</a>`
  })
  const tasks = exercises.map(
    ({ id, title }) =>
      `<a href="${escapeHtml(getExerciseLink(contents, id))}"><span class="box">${check}</span>${escapeHtml(title)}</a>`,
  )
  const heading = number ? 'h2' : 'h3'
  const duration = minutes > 0 ? ` <small>${escapeHtml(t('minutes', { count: minutes }))}</small>` : ''
  return `<li class="unit"><span class="ring"><span>${number ?? '+'}</span>${check}</span>
<div><${heading}><a href="${escapeHtml(links.read ?? links.slides ?? '')}"><bdi>${escapeHtml(title)}</bdi></a>${duration}</${heading}>
${summary && `<p>${escapeHtml(summary)}</p>`}</div>
<div class="views">${views.join('')}</div>${tasks.length > 0 ? `<div class="tasks">${tasks.join('')}</div>` : ''}</li>`
}

function renderFooter({ contents, glossary, handout }: HomeSection, hasEditor: boolean, t: MessageFormatter): string {
  const { playground, language, units } = contents
  const worksheet = units.some(({ exercises }) => exercises.length > 0) ? `${playground}#sheet` : undefined
  const links = Object.entries({ playground, glossary, handout, worksheet }).flatMap(([key, url]) => {
    const download = renderDownload(key === 'handout' ? getPdfName(contents.title, t(key)) : undefined)
    return url ? [`<a href="${escapeHtml(url)}"${download}>${escapeHtml(t(key))}</a>`] : []
  })
  if (hasEditor) {
    // Without a server, only the single-file editor works.
    const query = `?lang=${resolveLanguage(language)}`
    links.push(
      `<a href="${EDITOR_FOLDER}/${query}" data-file="${editorFileName}${query}">${escapeHtml(t('editor'))}</a>`,
    )
  }
  return links.length > 0 ? `<footer>${links.join('')}</footer>` : ''
}

function renderSection(section: HomeSection, { hasLogo = false, hasEditor = false }: HomePageOptions): string {
  const { contents } = section
  const { language, units, isCourse, hasProgress } = contents
  const t = getMessages('site', language)
  const renderUnits = (isExtra: boolean) =>
    units
      .filter(({ number }) => !number === isExtra)
      .map(unit => renderUnit(unit, contents, t))
      .join('\n')
  const extras = renderUnits(true)
  const kind = isCourse ? 'lessons' : 'chapters'
  return `<main lang="${escapeHtml(language)}"${isRightToLeft(language) ? ' dir="rtl"' : ''}>
${renderPanel(section, hasLogo, t)}
<section class="path ${kind}${hasProgress ? '' : ' essay'}" aria-label="${escapeHtml(t(kind))}">
<ol>${renderUnits(false)}</ol>
${extras && `<h2>${escapeHtml(t('further-study'))}</h2>\n<ul>${extras}</ul>`}
${renderFooter(section, hasEditor, t)}
</section>
</main>`
}

/** Renders the home page. site.js chooses a language and fills in the progress. Without it, all languages are shown. */
export function renderHomePage(sections: readonly HomeSection[], options: HomePageOptions): string {
  const { home, image, style, hasLogo, isDark } = options
  const { contents, author } = sections[0]!
  const header = renderSiteHeader({ view: 'home', language: contents.language, root: '', home })
  const joinTexts = (texts: (string | undefined)[]) => [...new Set(texts.filter(Boolean))].join(' · ')
  const title = joinTexts(sections.map(({ contents }) => contents.title))
  const description = joinTexts(sections.map(({ description }) => description))
  return `<!DOCTYPE html>
<html lang="${escapeHtml(contents.language)}"${isDark ? ' class="dark"' : ''}>
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'self'; script-src 'self' ${header.scriptHash}; style-src 'self' 'unsafe-inline'; img-src 'self' data:; object-src 'none'; base-uri 'self'">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${escapeHtml(title)}</title>
${renderMetaTags({ title, description, author, image })}
<link rel="icon" href="favicon.svg">
<style>${style}</style>${hasLogo ? `\n<link rel="stylesheet" href="${LOGO_STYLES}">` : ''}
${header.head}
</head>
<body>
${header.body}
${sections.map(section => renderSection(section, options)).join('\n')}
</body>
</html>
`
}
