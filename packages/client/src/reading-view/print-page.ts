/** The browser lays out the pages as soon as `beforeprint` returns, so it can't wait for `fetch`. */
function loadText(url: string): string {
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
  let wasDark = false
  let inserted: Element[] = []

  addEventListener('beforeprint', () => {
    wasDark ||= classList.contains('dark')
    classList.remove('dark')

    const handoutLink = document.querySelector<HTMLAnchorElement>('.print-hint a')
    handoutLink?.replaceChildren(handoutLink.href)

    // Last, because it throws if the reader is offline without a copy of the site.
    if (dataset.keySteps && inserted.length === 0) inserted = insertKeySteps(dataset.keySteps, pictureStylesUrl)
  })

  addEventListener('afterprint', () => {
    if (wasDark) classList.add('dark')
    inserted.forEach(element => element.remove())
    wasDark = false
    inserted = []
  })

  // Printing doesn't wait for a font that only a figure uses.
  if (dataset.keySteps) addEventListener('load', () => document.fonts.forEach(font => void font.load().catch(() => {})))
}
