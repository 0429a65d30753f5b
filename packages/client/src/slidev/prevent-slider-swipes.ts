/** The author's sliders. A scene's own controls stop their pointer events themselves. */
const SLIDER_SELECTOR = '.slidev-layout input[type=range]:not(.scene *)'

function preventSwipe(event: PointerEvent): void {
  const { target } = event
  if (target instanceof HTMLElement && target.matches(SLIDER_SELECTOR))
    target.addEventListener('pointerdown', () => event.stopPropagation(), { once: true })
}

/** Keeps Slidev from taking a slider's drag for a swipe. The slider's own listeners still run. */
export function preventSliderSwipes(): void {
  addEventListener('pointerdown', preventSwipe, { capture: true })
}
