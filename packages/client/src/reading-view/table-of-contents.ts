import { subscribe } from '../site/page-state.ts'
import { createButton } from './create-button.ts'

/** On a phone, the contents are a sheet. A bottom bar opens it, and hides while scrolling down. */
function setupSheet(nav: HTMLElement, currentTitle: HTMLElement, words: Record<string, string>): void {
  const bar = Object.assign(document.createElement('div'), { id: 'bar' })
  const opener = createButton(words.contents!, () => toggle(!nav.classList.contains('open')))
  const closer = createButton(words.close!, () => toggle(false))
  function toggle(isOpen: boolean) {
    nav.classList.toggle('open', isOpen)
    opener.setAttribute('aria-expanded', String(isOpen))
    if (isOpen) revealCurrentLink(nav)
  }
  opener.className = 'contents'
  opener.setAttribute('aria-controls', 'contents')
  closer.className = 'close'
  bar.append(opener, currentTitle)
  document.body.append(bar)
  nav.prepend(closer)
  toggle(false)

  let lastScrollY = scrollY
  addEventListener(
    'scroll',
    () => {
      if (Math.abs(scrollY - lastScrollY) > 6) bar.classList.toggle('away', scrollY > lastScrollY && scrollY > 200)
      lastScrollY = scrollY
    },
    { passive: true },
  )
  nav.addEventListener('click', ({ target }) => target instanceof Element && target.closest('a') && toggle(false))
  addEventListener('keydown', ({ key }) => key === 'Escape' && toggle(false))
  addEventListener(
    'pointerdown',
    ({ target }) => target instanceof Node && !nav.contains(target) && !bar.contains(target) && toggle(false),
  )
}

/** Scrolls only the sidebar. `scrollIntoView` would interrupt a smooth scroll of the page. */
function revealCurrentLink(nav: HTMLElement): void {
  const link = nav.querySelector('[aria-current]')?.getBoundingClientRect()
  const { top, bottom, height } = nav.getBoundingClientRect()
  if (link && (link.top < top || link.bottom > bottom - link.height)) nav.scrollTop += link.top - top - height / 2
}

/** The last passage that starts in the top third of the window, unless a link just led to a shorter one. */
function findCurrentPassage(passages: readonly HTMLElement[]): HTMLElement | undefined {
  const isAtEnd = scrollY > 0 && scrollY + innerHeight >= document.documentElement.scrollHeight - 2
  const limit = isAtEnd ? innerHeight : innerHeight / 3
  const target = document.querySelector<HTMLElement>('.passage :target')
  const top = target?.getBoundingClientRect().top ?? -1
  return top >= 0 && top < limit
    ? target!.closest<HTMLElement>('.passage')!
    : passages.findLast(passage => passage.getBoundingClientRect().top < limit)
}

/** Highlights the section being read, and reports its ID. */
export function setupTableOfContents(words: Record<string, string>, onSectionChange: (section?: string) => void): void {
  const nav = document.getElementById('contents')!
  const passages = [...document.querySelectorAll<HTMLElement>('main .passage')]
  const links = new Map(
    [...nav.querySelectorAll('a[href^="#"]')].map(link => [
      document.getElementById(link.getAttribute('href')!.slice(1))?.closest('.passage'),
      link,
    ]),
  )
  const currentTitle = Object.assign(document.createElement('span'), { className: 'here' })
  setupSheet(nav, currentTitle, words)

  let current: HTMLElement | undefined
  function update() {
    const passage = findCurrentPassage(passages)
    if (passage === current) return
    current = passage
    const index = passage ? passages.indexOf(passage) : -1
    const link = links.get(passages.slice(0, index + 1).findLast(each => links.has(each)))
    nav.querySelector('[aria-current]')?.removeAttribute('aria-current')
    link?.setAttribute('aria-current', 'location')
    currentTitle.textContent = link?.lastChild?.textContent ?? ''
    for (const chapter of nav.querySelectorAll('.chapters > li'))
      chapter.classList.toggle('open', chapter.contains(link ?? null))
    // A heading that only groups sections stands for the first of them.
    const section = passage && passages.slice(index).find(({ dataset }) => dataset.section)?.dataset.section
    onSectionChange(section)
  }
  addEventListener('scroll', update, { passive: true })
  addEventListener('hashchange', update)
  // The link also moves when the other lessons are listed above it.
  subscribe(() => requestAnimationFrame(() => nav.matches(':hover') || revealCurrentLink(nav)))
  update()
}
