export interface BootOptions {
  /** The first slide's route alias. */
  name: string
  /** `auto`, or the deck's fixed colour scheme. */
  scheme: string
  /** The localStorage key of the reader's colour scheme. */
  schemeKey: string
  /** HTML shown below the slide on a file: URL, where browsers don't load modules. */
  fromDisk: string
}

/**
 * Runs before anything else loads: applies the colour scheme, hides the first slide if the URL names another, and
 * queues navigation until Slidev is ready (`waitForFirstSlide`). Its source is inlined in the page, so it can't
 * refer to anything outside itself.
 */
export function runBootScript({ name, scheme, schemeKey, fromDisk }: BootOptions): void {
  const root = document.documentElement
  let preference = scheme
  try {
    if (scheme === 'auto') preference = localStorage.getItem(schemeKey) ?? scheme
  } catch {}
  const isDark = preference === 'dark' || (preference !== 'light' && matchMedia('(prefers-color-scheme: dark)').matches)
  root.classList.add(isDark ? 'dark' : 'light')

  // The fonts are inlined above, but the browser would otherwise load them only after the first layout.
  document.fonts.forEach(font => void font.load())

  if (location.protocol === 'file:') {
    addEventListener('DOMContentLoaded', () =>
      document.getElementById('prerendered')!.insertAdjacentHTML('beforeend', fromDisk),
    )
    return
  }

  if (!['', '1', name].includes(location.hash.replace(/^#?\/?/, ''))) root.classList.add('elsewhere')

  function queueStep(step: string | undefined, event: Event) {
    const slide = document.getElementById('prerendered')
    if (!step || !slide) return
    event.stopImmediatePropagation()
    event.preventDefault()
    slide.dataset.steps = (slide.dataset.steps ?? '') + step
  }
  const keys: Record<string, string> = { 'ArrowRight': '+', ' ': '+', 'PageDown': '+', 'ArrowLeft': '-', 'PageUp': '-' }
  addEventListener(
    'keydown',
    event => event.ctrlKey || event.metaKey || event.altKey || queueStep(keys[event.key], event),
    true,
  )
  addEventListener(
    'click',
    event => {
      const button = (event.target as Element).closest('.reader-on, .reader-back')
      queueStep(button ? (button.matches('.reader-on') ? '+' : '-') : undefined, event)
    },
    true,
  )
}
