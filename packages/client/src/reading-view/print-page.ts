const preloaded = new Map<string, string>()

/**
 * The browser lays out the pages as soon as `beforeprint` returns, so this can't wait for `fetch`. A synchronous request
 * bypasses the service worker, so only a preloaded file works offline.
 */
function loadText(url: string): string {
  if (preloaded.has(url)) return preloaded.get(url)!

  const request = new XMLHttpRequest()
  request.open('GET', url, false)
  request.send()
  if (request.status !== 200) throw new Error(`Failed to load ${url}`)
  return request.responseText
}

/** Adds each figure's key step, which then has the page's fonts and theme. Returns the new elements. */
function insertKeySteps(url: string, stylesUrl: string): Element[] {
  const htmlByAnchor = JSON.parse(loadText(url)) as Record<string, string>
  const style = Object.assign(document.createElement('style'), { textContent: loadText(stylesUrl) })

  // Before the page's styles, which override these.
  document.querySelector('style')!.before(style)
  // Before the player's frame, which may have the same IDs but isn't displayed.
  for (const anchor of document.querySelectorAll('.step-anchor'))
    anchor.insertAdjacentHTML('afterend', htmlByAnchor[anchor.id] ?? '')

  return [style, ...document.querySelectorAll('.key-step')]
}

/** Prepares the page for paper, and restores it afterwards. print.css does the rest. */
export function setupPrinting(pictureStylesUrl: string): void {
  const { classList, dataset } = document.documentElement
  const { keySteps } = dataset
  let wasDark = false
  let inserted: Element[] = []

  addEventListener('beforeprint', () => {
    wasDark ||= classList.contains('dark')
    classList.remove('dark')

    const handoutLink = document.querySelector<HTMLAnchorElement>('.print-hint a')
    handoutLink?.replaceChildren(handoutLink.href)

    // Last, because it throws if the reader is offline without a copy of the site.
    if (keySteps && inserted.length === 0) inserted = insertKeySteps(keySteps, pictureStylesUrl)
  })

  addEventListener('afterprint', () => {
    if (wasDark) classList.add('dark')
    inserted.forEach(element => element.remove())
    wasDark = false
    inserted = []
  })

  if (!keySteps) return
  addEventListener('load', () => {
    void import('./preload-for-print.ts').then(({ preloadForPrint }) =>
      preloadForPrint([keySteps, pictureStylesUrl], preloaded),
    )
  })
}
