import type { Position } from './links.ts'
import type { SiteData, TableOfContents } from './table-of-contents.ts'
import { escapeHtml } from '#base/html'
import { getMessages } from '../locales/messages.ts'
import { renderIcon } from './icons.ts'
import { findExercise, findSection, formatUnitTitle, getLinks, TABS, translatePosition } from './links.ts'
import { getPageInfo, getPageState, openResults, resolveSiteUrl } from './page-state.ts'
import { getDownloadName } from './pdf-names.ts'
import { COLOUR_SCHEME_KEY, getLanguageName, LANGUAGE_KEY, writePreference } from './preferences.ts'
import { getPercentDone, isProgressSaved, readProgress } from './progress.ts'
import { createSearchBox } from './search-box.ts'

/** Finds what the page shows. The home page and the list of exercises have no position. */
function findPagePosition(contents: TableOfContents): Position | undefined {
  const { lesson, folder } = getPageInfo()
  const { section, exercise } = getPageState().place ?? {}
  if (exercise !== undefined) return findExercise(contents, exercise)
  const unit = contents.units.find(unit => unit.folder === folder)
  return unit && (findSection(contents, lesson, section) ?? { unit })
}

export function findLastPosition(contents: TableOfContents): Position | undefined {
  const { last } = readProgress()
  return last && findSection(contents, last.lesson, last.section)
}

/** Returns the URL of the same place in another language, or undefined if the lesson has no translation. */
function getTranslationUrl(site: SiteData, from: TableOfContents, to: TableOfContents): string | undefined {
  const { view } = getPageInfo()
  if (view === 'exercises') return to.playground && to.playground + location.hash
  const position = findPagePosition(from)
  if (!position) return site.home
  const other = translatePosition(position, from, to)
  if (other.unit.folder === position.unit.folder) return undefined
  const links = getLinks(to, other)
  if (view === 'read') return links.read
  // The same route also keeps the step.
  if (other.section?.slide !== position.section?.slide) return links.slides
  const slide = getPageState().place?.slide
  return other.unit.folder + (slide ? location.hash.replace(/^[^?]*/, `#/${encodeURIComponent(slide)}`) : location.hash)
}

/** For the slides' own toolbars, which replace the header in short windows and in full screen. */
export function listTranslations(site: SiteData, contents: TableOfContents): { language: string; href: string }[] {
  return site.translations.flatMap(other => {
    const url = other === contents ? undefined : getTranslationUrl(site, contents, other)
    return url === undefined ? [] : { language: other.language, href: resolveSiteUrl(url) }
  })
}

function renderHeader(site: SiteData, contents: TableOfContents): string {
  const t = getMessages('site', contents.language)
  const { view } = getPageInfo()
  const getCurrent = (name: string) => (name === view ? ' aria-current="page"' : '')
  const hasExercises = view === 'exercises' || contents.units.some(unit => unit.exercises.length > 0)
  const tabs = TABS.filter(tab => tab !== 'exercises' || hasExercises).map(tab => {
    const label =
      tab === 'slides'
        ? `<span class="long">${escapeHtml(t(tab))}</span><span class="short">${escapeHtml(t('slides-short'))}</span>`
        : escapeHtml(t(tab))
    return `<a class="${tab}"${getCurrent(tab)}>${renderIcon(tab)}${label}</a>`
  })
  const languages = site.translations
    .filter(other => other !== contents)
    .map(({ language }) => {
      const [tag, name] = [escapeHtml(language), escapeHtml(getLanguageName(language))]
      return `<a class="language" lang="${tag}" hreflang="${tag}" title="${name}" aria-label="${tag}: ${name}">${tag}</a>`
    })
  const total =
    '<button class="total" aria-haspopup="dialog"><span class="ring"></span><span class="percent"></span></button>' +
    `<small class="unsaved" hidden>${escapeHtml(t('unsaved'))}</small>`
  const scheme = `<button class="scheme" aria-label="${escapeHtml(t('dark-mode'))}">${renderIcon('scheme')}</button>`
  return `<div class="where"><a class="home" href="${escapeHtml(resolveSiteUrl(site.home))}"${getCurrent('home')}
aria-label="${escapeHtml(t('home-of', { title: contents.title }))}">${site.hasLogo ? '<span class="site-logo"></span>' : renderIcon('home')}
<bdi>${escapeHtml(contents.title)}</bdi></a><span class="unit"></span></div>
<nav aria-label="${escapeHtml(t('views'))}">${tabs.join('')}</nav>
<div class="tools">${contents.hasProgress ? total : ''}${languages.join('')}${document.documentElement.dataset.scheme ? '' : scheme}</div>`
}

function setDownloadName(link: HTMLElement | null, name: string | undefined): void {
  if (name) link?.setAttribute('download', name)
  else link?.removeAttribute('download')
}

interface HeaderOptions {
  signal: AbortSignal
  /** Called instead of following the link, on the home page, which has all languages. */
  onLanguageChange: (contents: TableOfContents) => void
}

/** Creates the header's content, and a function that brings it up to date with the place and the progress. */
export function createHeader(
  site: SiteData,
  contents: TableOfContents,
  { signal, onLanguageChange }: HeaderOptions,
): { element: HTMLElement; update: () => void } {
  const t = getMessages('site', contents.language)
  const { view } = getPageInfo()
  const { classList } = document.documentElement
  const element = Object.assign(document.createElement('div'), { className: 'bar', lang: contents.language })
  element.innerHTML = renderHeader(site, contents)
  const find = (selector: string) => element.querySelector<HTMLElement>(selector)
  if (contents.units.some(unit => unit.sections.length > 0)) find('.tools')?.prepend(createSearchBox(contents, signal))
  const translations = site.translations.filter(other => other !== contents)
  const languageLinks = [...element.querySelectorAll<HTMLElement>('.language')]

  function setLink(link: HTMLElement | null | undefined, path: string | undefined) {
    link?.toggleAttribute('hidden', path === undefined)
    link?.setAttribute('href', resolveSiteUrl(path ?? ''))
  }
  function update() {
    const progress = readProgress()
    const position = findPagePosition(contents)
    const target = position ?? findLastPosition(contents) ?? { unit: contents.units[0]! }
    const links = getLinks(contents, target, progress)
    if (view === 'exercises') links.exercises = `${contents.playground}#tasks`
    for (const tab of TABS) setLink(find(`nav .${tab}`), links[tab])
    setDownloadName(find('nav .pdf'), getDownloadName(contents, target.unit, links.pdf))
    translations.forEach((other, index) => setLink(languageLinks[index], getTranslationUrl(site, contents, other)))
    const isInUnit = position && (contents.isCourse || (position.section && position.unit.title !== contents.title))
    find('.unit')?.replaceChildren(isInUnit ? formatUnitTitle(position.unit) : '')
    const percent = getPercentDone(contents.units, progress)
    find('.total')?.setAttribute('aria-label', `${t('results.title')}, ${t('percent', { percent })}`)
    find('.ring')?.style.setProperty('--done', String(percent))
    find('.percent')?.replaceChildren(t('percent', { percent }))
    find('.unsaved')?.toggleAttribute('hidden', isProgressSaved())
    find('.scheme')?.setAttribute('aria-pressed', String(classList.contains('dark')))
  }

  find('.total')?.addEventListener('click', openResults)
  find('.scheme')?.addEventListener('click', () => {
    writePreference(COLOUR_SCHEME_KEY, classList.toggle('dark') ? 'dark' : 'light')
    update()
  })
  if (translations.length > 0)
    find('.home')?.addEventListener('click', () => writePreference(LANGUAGE_KEY, contents.language))
  translations.forEach((other, index) =>
    languageLinks[index]?.addEventListener('click', event => {
      // This also updates the link, whose fragment may have changed without an event.
      writePreference(LANGUAGE_KEY, other.language)
      if (view !== 'home') return
      event.preventDefault()
      onLanguageChange(other)
    }),
  )
  return { element, update }
}
