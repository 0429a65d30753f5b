/** Entry point of site.js, which every page of a built site loads. */
import type { SiteData, TableOfContents } from './table-of-contents.ts'
import style from './header.css?inline'
import { createHeader, listTranslations } from './header.ts'
import { translateProgress } from './links.ts'
import { explainOfflineDownloads, listOfflineFolders, syncOfflineCopies } from './offline-copies.ts'
import { getPageInfo, HEADER_ID, OPEN_RESULTS_EVENT, resolveSiteUrl, subscribe, updatePageState } from './page-state.ts'
import { chooseLanguage, COLOUR_SCHEME_KEY, readPreference } from './preferences.ts'
import { importAliasProgress, updateProgress } from './progress.ts'
import { showResultsDialog } from './results-dialog.ts'
import { updateHomePage } from './update-home-page.ts'

/** The build puts it in front of this bundle. */
declare const PODIUM_SITE: SiteData

/** A translated page has its own language. A page that several languages share follows the reader's. */
function chooseContents({ translations }: SiteData): TableOfContents {
  const { folder } = getPageInfo()
  const pageName = location.pathname.replace(/(?:\.html)?$/, '.html')
  const own = translations.filter(({ units, playground }) =>
    folder === undefined ? pageName.endsWith(`/${playground}`) : units.some(unit => unit.folder === folder),
  )
  const candidates = own.length > 0 ? own : translations
  const language = chooseLanguage(candidates.map(({ language }) => language))
  return candidates.find(contents => contents.language === language)!
}

/** Follows the system's setting and the other tabs. On the slides, Slidev does that. */
function syncColourScheme(): void {
  const systemDark = matchMedia('(prefers-color-scheme: dark)')
  const { classList } = document.documentElement
  function applyChoice(fallback: boolean) {
    const choice = readPreference(COLOUR_SCHEME_KEY)
    classList.toggle('dark', choice === 'dark' || (choice !== 'light' && fallback))
  }
  // Printing reports a light scheme, but the page chooses its own colours for paper.
  systemDark.addEventListener('change', () => matchMedia('print').matches || applyChoice(systemDark.matches))
  addEventListener('storage', ({ key, oldValue }) => {
    // Slidev stores `auto` on its first visit, which isn't a choice.
    if (key === COLOUR_SCHEME_KEY && oldValue !== null) applyChoice(systemDark.matches)
  })
  subscribe(() => applyChoice(classList.contains('dark')))
}

function mountHeader(host: HTMLElement, site: SiteData): void {
  const { view } = getPageInfo()
  const shadow = host.attachShadow({ mode: 'open' })
  shadow.innerHTML = `<style>${style}</style>`
  if (site.hasLogo)
    shadow.append(
      Object.assign(document.createElement('link'), { rel: 'stylesheet', href: resolveSiteUrl('site-logo.css') }),
    )
  // The page's shortcuts would see the host as the target, and take typing for commands.
  for (const type of ['keydown', 'keypress']) {
    shadow.addEventListener(
      type,
      event => (event.target as Element).closest('.search, dialog') && event.stopPropagation(),
    )
  }

  function show(contents: TableOfContents): HTMLElement {
    updateProgress(progress => {
      for (const { units } of site.translations) importAliasProgress(progress, units)
      for (const other of site.translations) if (other !== contents) translateProgress(progress, other, contents)
    })
    const controller = new AbortController()
    const { signal } = controller
    const header = createHeader(site, contents, {
      signal,
      onLanguageChange(other) {
        controller.abort()
        header.element.remove()
        show(other).querySelector<HTMLElement>('.language')?.focus()
      },
    })
    function update() {
      header.update()
      if (view === 'home') updateHomePage(contents)
    }
    signal.addEventListener('abort', subscribe(update))
    document.addEventListener('DOMContentLoaded', update, { signal })
    // Another tab may have completed the offline copy.
    if (view === 'home') document.addEventListener('visibilitychange', update, { signal })
    addEventListener(OPEN_RESULTS_EVENT, () => showResultsDialog(shadow, contents), { signal })
    shadow.append(header.element)
    updatePageState({
      contents,
      offlineFolders: listOfflineFolders(contents, getPageInfo().folder),
      listTranslations: () => listTranslations(site, contents),
    })
    return header.element
  }
  if (view !== 'slides') syncColourScheme()
  show(chooseContents(site))
}

/** Most sites refuse to be framed, so the frame would show the browser's error page. */
function openExternalLinksInTabs(): void {
  function setTarget({ target }: Event) {
    const link = (target as Element).closest('a')
    const isExternal = link?.protocol?.startsWith('http') && link.origin !== location.origin
    if (link && isExternal) link.target ||= '_blank'
  }
  addEventListener('click', setTarget, { capture: true })
}

function start(site: SiteData): void {
  const host = document.getElementById(HEADER_ID)
  const [main] = site.translations
  if (!host || !main) return
  // The site may have been a single deck, whose slides were at the root.
  if (getPageInfo().view === 'home' && main.isCourse && location.hash.startsWith('#/'))
    return location.replace(resolveSiteUrl(main.units[0]!.folder + location.hash))
  if (site.accent) {
    const [light, dark] = site.accent
    const textContent = `:root{--site-accent:${light}}:root.dark{--site-accent:${dark}}`
    document.head.append(Object.assign(document.createElement('style'), { textContent }))
  }
  if (window.top !== window) openExternalLinksInTabs()
  mountHeader(host, site)
  explainOfflineDownloads()
  syncOfflineCopies(site)
    // The home page says whether the copy is complete.
    .then(() => getPageInfo().view === 'home' && updatePageState({}))
    .catch(error => console.warn('The offline copies were not updated:', error))
}

start(PODIUM_SITE)
