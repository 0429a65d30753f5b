import { markSeen } from '../site/progress.ts'

const SEEN_AFTER_MS = 1000

/** Marks a section as seen once its end has been on screen for a second. */
export function trackSeenSections(): void {
  const sections = new Map<Element, string>()
  for (const passage of document.querySelectorAll<HTMLElement>('[data-section]'))
    sections.set(passage.appendChild(document.createElement('div')), passage.dataset.section!)

  const timers = new Map<Element, number>()
  const observer = new IntersectionObserver(entries => {
    for (const { target, isIntersecting } of entries) {
      clearTimeout(timers.get(target))
      if (isIntersecting) timers.set(target, window.setTimeout(markSeen, SEEN_AFTER_MS, [sections.get(target)]))
    }
  })
  // A tab in the background isn't being read.
  function restart() {
    observer.disconnect()
    timers.forEach(timer => clearTimeout(timer))
    if (!document.hidden) for (const end of sections.keys()) observer.observe(end)
  }
  document.addEventListener('visibilitychange', restart)
  restart()
}
