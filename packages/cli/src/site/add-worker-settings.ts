import type { NotFoundPageOptions } from './render-not-found-page.ts'
import type { Site, SiteDeck } from './site.ts'
import { existsSync } from 'node:fs'
import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import { getMessages } from '#client/messages'
import { getPdfName } from '#client/site'
import { renderOfflinePage } from './render-not-found-page.ts'
import { EDITOR_FOLDER, HANDOUT_FILES, NOTES_PDF, PLAYGROUND_FOLDER, READING_FOLDER, SLIDES_PDF } from './site-paths.ts'
import { getDeckFolder, getHomePath } from './site.ts'

/** What a service worker knows about its site. Paths are relative to the worker's folder. */
interface SiteSettings {
  home: string
  /** `paths` are the starts of the URLs in the page's language. */
  offlinePages: { language: string; paths: string[]; html: string }[]
  /** The name to save each PDF under, by its path. */
  pdfNames: Record<string, string>
}

type PageLook = Pick<NotFoundPageOptions, 'style' | 'isDark'>

function listPdfNames({ title, language }: SiteDeck, folder: string): [path: string, name: string][] {
  const t = getMessages('reading', language)

  return [
    [folder + SLIDES_PDF, getPdfName(title)],
    [folder + HANDOUT_FILES.a4, getPdfName(title, t('paper'))],
    [folder + HANDOUT_FILES.letter, getPdfName(title, t('paper'))],
    [folder + NOTES_PDF, getPdfName(title, t('notes'))],
  ]
}

function createSettings(site: Site, scope: string, look: PageLook): SiteSettings {
  const root = scope.replaceAll(/[^/]+/g, '..')
  const getFolder = (deck: SiteDeck) => root + getDeckFolder(deck, site)
  const ownDeck = site.decks.find(deck => scope.startsWith(getDeckFolder(deck, site)))

  const languages = site.course ?? site.decks
  const ownLanguage = languages.find(({ language }) => language === ownDeck?.language)
  const offlinePages = (ownLanguage ? [ownLanguage] : languages).map(({ language, title }) => {
    // Only the root's worker names other lessons, so that a withdrawn one leaves no trace in theirs.
    const folders = scope ? [] : site.decks.filter(deck => deck.language === language).map(getFolder)
    const paths = [...folders, `${root}${PLAYGROUND_FOLDER}/${language}`]
    return { language, paths, html: renderOfflinePage({ title, language, ...look }) }
  })

  const decksInScope = site.decks.filter(deck => getDeckFolder(deck, site).startsWith(scope))
  const pdfNames = Object.fromEntries(decksInScope.flatMap(deck => listPdfNames(deck, getFolder(deck))))

  return { home: root + getHomePath(site), offlinePages, pdfNames }
}

/**
 * Gives every service worker of a built site its offline page and the names of its PDFs. They are part of the script,
 * so they are there as soon as the worker is, and need no request that a login could intercept.
 */
export async function addWorkerSettings(out: string, site: Site, look: PageLook): Promise<void> {
  const deckFolders = site.decks.map(deck => getDeckFolder(deck, site))
  const views = deckFolders.flatMap(folder => [folder, folder + READING_FOLDER])

  for (const scope of new Set(['', ...views, `${PLAYGROUND_FOLDER}/`, `${EDITOR_FOLDER}/`])) {
    const worker = join(out, scope, 'sw.js')
    if (existsSync(worker)) await appendFile(worker, `site = ${JSON.stringify(createSettings(site, scope, look))}\n`)
  }
}
