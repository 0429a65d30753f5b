/** The author's sliders. A scene's own controls handle their input themselves. */
const SLIDER_SELECTOR = '.slidev-layout input[type=range]:not(.scene *)'
/** Escape, and the keys of a presentation clicker. The arrow keys stay with the slider. */
const RELEASE_KEYS = ['Escape', ' ', 'PageDown', 'PageUp']

function findSlider({ target }: Event): HTMLElement | undefined {
  return target instanceof HTMLElement && target.matches(SLIDER_SELECTOR) ? target : undefined
}

/** Slidev ignores every shortcut while an input has focus. */
function releaseFocus(event: KeyboardEvent): void {
  const slider = findSlider(event)
  if (!slider || !RELEASE_KEYS.includes(event.key)) return
  // The page keys would also move the slider.
  event.preventDefault()
  slider.blur()
}

/** Slidev would take the drag for a swipe. The slider's own listeners still run. */
function preventSwipe(event: PointerEvent): void {
  findSlider(event)?.addEventListener('pointerdown', () => event.stopPropagation(), { once: true })
}

/** Separates moving a slider on a slide from navigating the deck. */
export function handleSliderInput(): void {
  addEventListener('keydown', releaseFocus, { capture: true })
  addEventListener('pointerdown', preventSwipe, { capture: true })
}
