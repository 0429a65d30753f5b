import { button } from './element.ts'

/**
 * The chapter that one is in is marked; on a phone a bar at the foot opens the contents, and leaves while one reads on.
 */
export function contents(words: Record<string, string>): { close: () => void } {
  const nav = document.getElementById('contents')!
  const links = new Map(
    [...nav.querySelectorAll<HTMLAnchorElement>(':scope > ul a')].map(link => [
      decodeURIComponent(link.hash.slice(1)),
      link,
    ]),
  )
  const headings = [...links.keys()].flatMap(id => document.getElementById(id) ?? [])
  const here = Object.assign(document.createElement('span'), { className: 'here' })
  const bar = Object.assign(document.createElement('div'), { id: 'bar' })

  function toggle(isOpen: boolean) {
    nav.classList.toggle('open', isOpen)
    bar.querySelector('.contents')!.setAttribute('aria-expanded', String(isOpen))
    if (isOpen)
      (nav.querySelector<HTMLElement>('[aria-current]') ?? nav.querySelector('a'))?.scrollIntoView({ block: 'center' })
  }
  const opener = button(words.contents!, () => toggle(!nav.classList.contains('open')))
  opener.className = 'contents'
  opener.setAttribute('aria-controls', 'contents')
  bar.append(opener, here, schemeButton(words.scheme!))
  document.body.append(bar)
  const closer = button(words.close!, () => toggle(false))
  closer.className = 'close'
  nav.querySelector('.search')!.append(closer)

  const mark = () => {
    const heading = headings.findLast(heading => heading.getBoundingClientRect().top < innerHeight / 3)
    for (const [id, link] of links) {
      const isHere = id === heading?.id
      isHere ? link.setAttribute('aria-current', 'true') : link.removeAttribute('aria-current')
      if (isHere) {
        here.textContent = link.textContent
        nav
          .querySelectorAll(':scope > ul > li')
          .forEach(chapter => chapter.classList.toggle('open', chapter.contains(link)))
      }
    }
  }
  let last = scrollY
  let isWaiting = false
  addEventListener('scroll', () => {
    if (isWaiting)
      return
    isWaiting = true
    requestAnimationFrame(() => {
      isWaiting = false
      if (Math.abs(scrollY - last) > 6)
        bar.classList.toggle('away', scrollY > last && scrollY > 200)
      last = scrollY
      mark()
    })
  }, { passive: true })
  mark()

  nav.addEventListener('click', ({ target }) => target instanceof Element && target.closest('a') && toggle(false))
  addEventListener('keydown', ({ key }) => key === 'Escape' && toggle(false))
  addEventListener(
    'pointerdown',
    ({ target }) => target instanceof Node && !nav.contains(target) && !bar.contains(target) && toggle(false),
  )
  return { close: () => toggle(false) }
}

function schemeButton(label: string): HTMLButtonElement {
  const root = document.documentElement
  const made = button('', () => {
    const isDark = root.classList.toggle('dark')
    try {
      localStorage.setItem('podium-scheme', isDark ? 'dark' : 'light')
    }
    catch { /* Nothing may be stored: the next page asks the system again. */ }
  })
  made.setAttribute('aria-label', label)
  made.innerHTML
    = '<svg viewBox="0 0 24 24" width="24" height="24" aria-hidden="true"><circle cx="12" cy="12" r="9" fill="none" '
      + 'stroke="currentColor" stroke-width="2"/><path d="M12 3a9 9 0 0 1 0 18z" fill="currentColor"/></svg>'
  return made
}
