/**
 * A reloading page shows a snapshot of its slide, so it looks ready before Slidev listens for keys. This holds the last
 * key that takes a step, and sends it once the slide has loaded. Only one, because a speaker who sees nothing happen
 * presses again. Must be self-contained: it is inlined in the page.
 * @param id the loading screen's ID
 */
export function holdStepKey(id: string): void {
  const STEP_KEYS = [' ', 'ArrowRight', 'ArrowLeft', 'PageDown', 'PageUp']
  let held: KeyboardEvent | undefined

  function holdKey(event: KeyboardEvent): void {
    const hasModifier = event.altKey || event.ctrlKey || event.metaKey || event.shiftKey
    const isStep = STEP_KEYS.includes(event.key) && !hasModifier && event.target === document.body

    held = isStep && document.querySelector('.last-slide') ? event : undefined
    if (held) event.stopImmediatePropagation()
  }

  addEventListener('keydown', holdKey, true)
  new MutationObserver((_, observer) => {
    if (document.getElementById(id)) return

    observer.disconnect()
    removeEventListener('keydown', holdKey, true)
    if (!held) return

    for (const type of ['keydown', 'keyup']) document.body.dispatchEvent(new KeyboardEvent(type, held))
  }).observe(document.body, { childList: true })
}
