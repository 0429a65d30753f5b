import type { SearchIndex, SearchResult } from './search.ts'
import type { TableOfContents } from './table-of-contents.ts'
import { escapeHtml } from '#base/html'
import { getMessages } from '../locales/messages.ts'
import { renderIcon } from './icons.ts'
import { formatUnitTitle } from './links.ts'
import { getPageInfo, resolveSiteUrl } from './page-state.ts'
import { createSearch } from './search.ts'

/** A single character is a query only in scripts where it can be a word. */
const RE_QUERY = /\S.*\S|[\p{Script=Han}\p{Script=Hangul}]/u

function renderMarked(parts: readonly string[]): string {
  const [before, match, after] = parts.map(escapeHtml)
  return `${before}${match && `<mark>${match}</mark>`}${after}`
}

function renderResult({ link, isSlide, heading, headingMatch, excerpt }: SearchResult, slideLabel: string): string {
  const { start = 0, end = 0 } = headingMatch ?? {}
  const title = renderMarked([heading.slice(0, start), heading.slice(start, end), heading.slice(end)])
  const badge = isSlide ? `<small>${escapeHtml(slideLabel)} </small>` : ''

  return `<a dir="auto" href="${escapeHtml(resolveSiteUrl(link))}">${badge}<b>${title}</b>${renderMarked(excerpt)}</a>`
}

function renderResults(results: readonly SearchResult[], contents: TableOfContents): string {
  const slideLabel = getMessages('site', contents.language)('slide')
  return results
    .map((result, index) => {
      const { unit } = result
      const isNewGroup = index === 0 || results[index - 1]?.unit !== unit
      const group = isNewGroup ? `<h2 dir="auto">${escapeHtml(unit ? formatUnitTitle(unit) : contents.title)}</h2>` : ''
      return group + renderResult(result, slideLabel)
    })
    .join('')
}

/** Creates the header's search field. The arrow keys move through the results, and Enter opens the first one. */
export function createSearchBox(contents: TableOfContents, signal: AbortSignal): HTMLElement {
  const t = getMessages('site', contents.language)
  const box = Object.assign(document.createElement('div'), { className: 'search', role: 'search' })
  const label = escapeHtml(t('search'))
  box.innerHTML =
    `<label>${renderIcon('search')}<input type="search" placeholder="${label}" aria-label="${label}" autocomplete="off" ` +
    'autocapitalize="off" spellcheck="false"></label><div class="results" hidden></div><p class="offscreen" role="status"></p>'
  const input = box.querySelector('input')!
  const list = box.querySelector<HTMLElement>('.results')!
  const status = box.querySelector('[role=status]')!

  let loading: Promise<ReturnType<typeof createSearch> | undefined> | undefined
  function loadSearch() {
    return (loading ??= fetch(resolveSiteUrl('search.json'))
      .then(async response => createSearch((await response.json()) as SearchIndex, contents))
      // The next keystroke tries again.
      .catch(() => (loading = undefined)))
  }

  let isOpen = false
  function close() {
    isOpen = false
    list.hidden = true
  }
  async function showResults() {
    isOpen = true
    const search = await loadSearch()
    list.hidden = !isOpen || !RE_QUERY.test(input.value)
    if (list.hidden) return
    const results = search?.(input.value, getPageInfo()) ?? []
    const count = results.length
    status.textContent = count > 0 ? t('result-count', { count }) : search ? t('no-results') : t('search-failed')
    list.innerHTML = renderResults(results, contents) || `<p>${escapeHtml(status.textContent)}</p>`
    list.scrollTop = 0
  }
  for (const type of ['focus', 'input']) input.addEventListener(type, () => void showResults())

  box.addEventListener('keydown', event => {
    if (event.isComposing) return
    const stops = [input, ...(list.hidden ? [] : list.querySelectorAll('a'))]
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key]
    if (step) stops.at((stops.indexOf(event.target as HTMLAnchorElement) + step) % stops.length)?.focus()
    else if (event.key === 'Enter' && event.target === input) stops[1]?.click()
    else if (event.key === 'Escape') {
      // The first press closes the results, and the second one returns the keys to the page.
      if (list.hidden) input.blur()
      else input.focus()
      close()
    } else return
    event.preventDefault()
  })
  list.addEventListener('click', ({ target }) => {
    if (!(target as Element).closest('a')) return
    close()
    input.blur()
  })
  // Not on blur, because Safari doesn't focus a link that is clicked.
  for (const type of ['pointerdown', 'focusin']) {
    const closeIfOutside = (event: Event) => event.composedPath().includes(box) || close()
    addEventListener(type, closeIfOutside, { signal })
  }
  // The window doesn't see the focus move within the header's shadow root.
  box.addEventListener(
    'focusout',
    ({ relatedTarget }) => relatedTarget && !box.contains(relatedTarget as Node) && close(),
  )
  return box
}
