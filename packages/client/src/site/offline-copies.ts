/** Keeps what the service workers have cached in step with the site. Each folder has its own worker and cache. */
import type { SiteData, TableOfContents } from './table-of-contents.ts'
import { getPlaygroundFolder } from './links.ts'
import { getPageInfo, resolveSiteUrl } from './page-state.ts'

/** The entry that a worker adds to its cache once it has every file. It holds site.js, which has the site's version. */
export const COMPLETE_MARKER = '.complete'

/** A video may be larger than the rest of the site, so it is never downloaded in the background. */
export const isVideoFile = (name: string): boolean => /\.(?:mp4|m4v|mov|webm|ogv)$/i.test(name)

export function isSavingData(): boolean {
  return (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true
}

/** Lists the URLs of the folders that a lesson needs offline: the home page, its views, and its exercises. */
export function listOfflineFolders(contents: TableOfContents, lessonFolder: string | undefined): string[] {
  const units = contents.units.filter(unit => unit.folder === lessonFolder)
  const folders = units.flatMap(({ folder, sections }) => (sections.length > 0 ? [folder, `${folder}read/`] : [folder]))
  const hasExercises = units.some(({ exercises }) => exercises.length > 0)

  return [...new Set(['', ...folders, ...(hasExercises ? [getPlaygroundFolder(contents)] : [])])].map(resolveSiteUrl)
}

/** Counts a language's lessons, and those whose copy is complete. */
export async function countSavedLessons(contents: TableOfContents): Promise<{ saved: number; count: number }> {
  async function isSaved(lessonFolder: string) {
    const markers = listOfflineFolders(contents, lessonFolder).map(folder => caches.match(folder + COMPLETE_MARKER))
    return (await Promise.all(markers)).every(Boolean)
  }

  const lessonFolders = [...new Set(contents.units.map(({ folder }) => folder))]
  // There are no caches without HTTPS, or where storage is blocked.
  const states = await Promise.all(lessonFolders.map(isSaved)).catch(() => [])
  return { saved: states.filter(Boolean).length, count: lessonFolders.length }
}

/** Offline, a download fails without a reason. As a navigation, it gets the service worker's offline page. */
export function explainOfflineDownloads(): void {
  addEventListener('click', event => {
    const link = event.composedPath().find(target => target instanceof HTMLAnchorElement)
    const isDownload = link?.download && link.href.startsWith(getPageInfo().root.href)
    if (!isDownload || navigator.onLine || !navigator.serviceWorker?.controller) return

    event.preventDefault()
    location.assign(link.href)
  })
}

/** Updates a folder's worker, and waits until it has cached the whole folder or has given up. */
export async function refreshOfflineCopy(registration: ServiceWorkerRegistration): Promise<void> {
  try {
    await registration.update()
  } catch {
    // Without a network, the copy stays as it is.
    return
  }

  const { installing } = registration
  while (installing?.state === 'parsed' || installing?.state === 'installing')
    await new Promise(resolve => installing.addEventListener('statechange', resolve, { once: true }))
  // The old worker must not fill its cache with the new version's files.
  if (installing?.state === 'redundant') return

  // Despite `skipWaiting()`, Chromium delays activation by up to five minutes while the old worker is busy.
  const worker = registration.waiting ?? registration.active
  if (!worker) return
  await new Promise<unknown>(resolve => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = resolve
    // A worker that is replaced doesn't answer.
    worker.addEventListener('statechange', () => worker.state === 'redundant' && resolve(undefined))
    worker.postMessage('keep', [port2])
  })
}

/** On a slow connection, the running site.js may be a cached one. Workers leave this request to the server. */
async function isCurrentVersion(root: string, version: string): Promise<boolean> {
  const response = await fetch(`${root}site.js`, { cache: 'no-store' }).catch(() => undefined)
  return (await response?.text())?.includes(version) === true
}

/**
 * Asks the server about a folder that the site doesn't list. The list may come from an older cached page, and another
 * site may be published below this one.
 */
async function isWithdrawn(scope: string, root: string, version: string): Promise<boolean> {
  const response = await fetch(`${scope}sw.js`, { cache: 'no-store' }).catch(() => undefined)
  if (!response || response.status === 429 || response.status >= 500) return false
  const script = await response.text()
  const siteScript = `"${scope.slice(root.length).replaceAll(/[^/]+/g, '..')}site.js"`
  // Some hosts answer with a page for a missing file, and some keep the files of earlier builds.
  return !script.startsWith('const version =') || (script.includes(siteScript) && isCurrentVersion(root, version))
}

/** Deletes the copies of lessons that the site no longer lists, and refreshes those that are outdated or incomplete. */
export async function syncOfflineCopies({ version = '', translations }: SiteData): Promise<void> {
  if (!('serviceWorker' in navigator) || location.protocol === 'file:') return
  const { root, view } = getPageInfo()
  const folders = translations.flatMap(contents => [
    ...contents.units.flatMap(({ folder }) => [folder, `${folder}read/`]),
    getPlaygroundFolder(contents),
  ])
  const listed = new Set(['', ...folders].map(folder => new URL(folder, root).href))
  const ownScope = new URL('./', location.href).href

  const registrations = await navigator.serviceWorker.getRegistrations()
  const outdated = new Set<ServiceWorkerRegistration>()
  for (const cacheName of await caches.keys()) {
    const [prefix, scope = ''] = cacheName.split(' ')
    if (prefix !== 'podium' || !scope.startsWith(root.href)) continue
    const registration = registrations.find(candidate => candidate.scope === scope)
    if (!listed.has(scope)) {
      if (await isWithdrawn(scope, root.href, version))
        await Promise.all([registration?.unregister(), caches.delete(cacheName)])
      continue
    }

    // Each cache has its own copy of the search index, with the text of every lesson.
    const script = await (await caches.match(scope + COMPLETE_MARKER, { cacheName }))?.text()
    // A page completes its own copy later, so that the download doesn't compete with the first slides.
    const needsRefresh = script === undefined ? scope !== ownScope : !script.includes(version)
    // The home page has no script of its own that would do this.
    const isHome = view === 'home' && scope === root.href
    if (registration && (isHome || needsRefresh)) outdated.add(registration)
  }

  if (!isSavingData()) for (const registration of outdated) await refreshOfflineCopy(registration)
}
