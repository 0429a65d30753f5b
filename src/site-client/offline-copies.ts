/** Keeps what the service workers have cached in step with the site. Each folder has its own worker and cache. */
import type { SiteData } from './table-of-contents.ts'
import { getPageInfo } from './page-state.ts'

/** A video may be larger than the rest of the site, so it is never downloaded in the background. */
export const isVideoFile = (name: string): boolean => /\.(?:mp4|m4v|mov|webm|ogv)$/i.test(name)

export function isSavingData(): boolean {
  return (navigator as { connection?: { saveData?: boolean } }).connection?.saveData === true
}

/** Updates a folder's worker, and waits until it has cached the whole folder. */
export async function refreshOfflineCopy(registration: ServiceWorkerRegistration): Promise<void> {
  // It rejects without a network, and the copy stays as it is.
  await registration.update().catch(() => {})
  const { installing } = registration
  while (installing?.state === 'parsed' || installing?.state === 'installing')
    await new Promise(resolve => installing.addEventListener('statechange', resolve, { once: true }))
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

/**
 * Asks the server about a folder that the site doesn't list. The list may come from an older cached page, and another
 * site may be published below this one.
 */
async function isWithdrawn(scope: string, root: string): Promise<boolean> {
  const response = await fetch(`${scope}sw.js`, { cache: 'no-store' }).catch(() => undefined)
  if (!response || response.status === 429 || response.status >= 500) return false
  const script = await response.text()
  const siteScript = `"${scope.slice(root.length).replaceAll(/[^/]+/g, '..')}site.js"`
  // Some hosts answer with a page for a missing file, and some keep the files of earlier builds.
  return !script.startsWith('const version =') || script.includes(siteScript)
}

/** Deletes the copies of lessons that the site no longer lists, and updates the others if the site has changed. */
export async function syncOfflineCopies({ version = '', translations }: SiteData): Promise<void> {
  if (!('serviceWorker' in navigator) || location.protocol === 'file:') return
  const { root, view } = getPageInfo()
  const folders = translations.flatMap(({ units, playground }) => [
    ...units.flatMap(({ folder }) => [folder, `${folder}read/`]),
    playground?.replace(/[^/]*$/, '') ?? '',
  ])
  const listed = new Set(['', ...folders].map(folder => new URL(folder, root).href))
  const registrations = await navigator.serviceWorker.getRegistrations()
  const outdated = new Set<ServiceWorkerRegistration>()
  for (const cacheName of await caches.keys()) {
    const [prefix, scope = ''] = cacheName.split(' ')
    if (prefix !== 'podium' || !scope.startsWith(root.href)) continue
    const registration = registrations.find(one => one.scope === scope)
    if (!listed.has(scope)) {
      if (await isWithdrawn(scope, root.href)) await Promise.all([registration?.unregister(), caches.delete(cacheName)])
      continue
    }
    // Each cache has its own copy of the search index, with the text of every lesson.
    const script = await (await caches.match(`${root.href}site.js`, { cacheName }))?.text()
    // The home page has no script of its own that would do this.
    const isHome = view === 'home' && scope === root.href
    if (registration && (isHome || script?.includes(version) === false)) outdated.add(registration)
  }
  if (!isSavingData()) for (const registration of outdated) await refreshOfflineCopy(registration)
}
