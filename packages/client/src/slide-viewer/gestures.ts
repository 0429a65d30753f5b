/** A press or hover this long opens the glossary tooltip and doesn't count as a tap. */
export const LONG_PRESS_MS = 400

/** Elements that handle their own clicks. */
const INTERACTIVE_SELECTOR =
  'a, button, input, select, textarea, label, summary, video[controls], audio, [role=slider], [contenteditable], .live-cluster'

/**
 * Handles gestures on a slide: a tap or click advances, a pinch zooms, and one finger pans while zoomed.
 * When the browser takes over a touch to zoom or scroll, it fires `pointercancel`. Slidev (VueUse's `usePointerSwipe`)
 * would treat that as the end of a swipe, so the event is stopped.
 * @param slide selector of the tappable area
 * @param next advances one step
 * @param signal removes the listeners
 */
export function handleGestures(slide: string, next: () => void, signal: AbortSignal): void {
  let isPinch = false
  let touchedAt = 0
  const captureOptions = { capture: true, passive: true, signal }
  const isInteractive = ({ target }: Event) =>
    target instanceof Element && target.closest(INTERACTIVE_SELECTOR) !== null

  addEventListener(
    'pointerdown',
    ({ isPrimary, timeStamp }) => {
      isPinch = !isPrimary
      touchedAt = timeStamp
    },
    captureOptions,
  )
  for (const end of ['pointerup', 'pointercancel'] as const) {
    addEventListener(
      end,
      event => {
        if (event.pointerType === 'touch' && (isPinch || end === 'pointercancel') && !isInteractive(event))
          event.stopPropagation()
      },
      captureOptions,
    )
  }
  addEventListener(
    'click',
    event => {
      const isPlain =
        event.button === 0 &&
        !event.defaultPrevented &&
        !event.ctrlKey &&
        !event.metaKey &&
        !event.shiftKey &&
        !event.altKey
      const isSelecting = getSelection()?.isCollapsed === false
      if (
        isPlain &&
        !isSelecting &&
        !isPinch &&
        event.timeStamp - touchedAt < LONG_PRESS_MS &&
        !isInteractive(event) &&
        event.target instanceof Element &&
        event.target.closest(slide)
      ) {
        next()
      }
    },
    { signal },
  )
  // While zoomed, one finger pans in all directions (packages/client/src/slidev/slidev.css).
  const view = window.visualViewport
  view?.addEventListener('resize', () => document.documentElement.classList.toggle('enlarged', view.scale > 1.05), {
    signal,
  })
}
