/**
 * Connects a page's own script to site.js. They are separate bundles that run in either order, so they share their
 * state through the window.
 */
import type { Progress } from './progress.ts'
import type { TableOfContents } from './table-of-contents.ts'

export const HEADER_ID = 'site-header'

export type View = 'home' | 'read' | 'slides' | 'exercises'

/** What the page shows. The header's tabs keep it. */
export interface Place {
  section?: string
  /** The slide's route alias. The URL may have its number instead, which differs in a translation. */
  slide?: string
  exercise?: string
}

interface PageState {
  /** In the page's language. Set by site.js. */
  contents?: TableOfContents
  /** The URLs of the folders to keep offline with this page. Set by site.js. */
  offlineFolders?: string[]
  /** Links to the page's place in each language that it is translated into. Set by site.js. */
  listTranslations?: () => { language: string; href: string }[]
  place?: Place
  /** Set only while storage is blocked or full. */
  unsavedProgress?: Progress
}

const CHANGE_EVENT = 'podium:site-change'
export const OPEN_RESULTS_EVENT = 'podium:open-results'

export function getPageState(): PageState {
  return ((globalThis as { podiumSite?: PageState }).podiumSite ??= {})
}

export function updatePageState(change: PageState): void {
  Object.assign(getPageState(), change)
  dispatchEvent(new Event(CHANGE_EVENT))
}

/**
 * Calls the listener when the table of contents arrives, or the place or the progress changes, in any tab.
 * @returns a function that unsubscribes
 */
export function subscribe(listener: () => void): () => void {
  const controller = new AbortController()
  // A page that returns from the back/forward cache has missed the storage events.
  for (const type of [CHANGE_EVENT, 'storage', 'pageshow'])
    addEventListener(type, () => listener(), { signal: controller.signal })
  return () => controller.abort()
}

/** Reads what the build wrote on the header. Without a header, as in `podium present`, the page is its own site. */
export function getPageInfo(): { root: URL; view?: View; lesson: string; folder?: string } {
  const { root = '', view, lesson = '', folder } = document.getElementById(HEADER_ID)?.dataset ?? {}
  return { root: new URL(root || '.', location.href), view: view as View | undefined, lesson, folder }
}

/** Resolves a path that is relative to the site's root. */
export function resolveSiteUrl(path: string): string {
  const url = new URL(path, getPageInfo().root)
  // Without a server, a folder's URL lists its files.
  if (url.protocol === 'file:' && url.pathname.endsWith('/')) url.pathname += 'index.html'
  return url.href
}

/** Resolves once site.js has run, which never happens outside a built site. */
export function loadTableOfContents(): Promise<TableOfContents> {
  return new Promise(resolve => {
    const unsubscribe = subscribe(check)
    function check() {
      const { contents } = getPageState()
      if (!contents) return
      unsubscribe()
      resolve(contents)
    }
    check()
  })
}

/** Opens the dialog with "Copy my results". */
export function openResults(): void {
  dispatchEvent(new Event(OPEN_RESULTS_EVENT))
}
