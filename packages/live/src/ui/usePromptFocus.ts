import type { Ref } from 'vue'
import { onMounted, onUnmounted } from 'vue'

interface PromptFocusOptions {
  /** Gets a key that was pressed outside the prompt, and so misses the prompt's own listener. */
  onKey?: (event: KeyboardEvent) => void
  autofocus?: boolean
}

/**
 * Whether a key pressed outside the prompt should go to it. Other fields keep their keys, and focused buttons keep
 * Space and Enter.
 */
function isMeantForShell(event: KeyboardEvent): boolean {
  const { key, ctrlKey, metaKey } = event
  // The site's header has its fields in a shadow root.
  const element = event.composedPath()[0] as Element
  const isCharacter =
    (key.length === 1 && !metaKey && (!ctrlKey || event.getModifierState('AltGraph'))) ||
    key === 'Dead' ||
    key === 'Process'
  if (!isCharacter && key !== 'Enter' && key !== 'Backspace') return false
  return (
    !element.closest('input, textarea, select, [contenteditable], dialog, .live-window') &&
    !(element.closest('button, a') && (key === ' ' || key === 'Enter'))
  )
}

/** Sends typing to the prompt, wherever the focus is. Returns a function that focuses the prompt. */
export function usePromptFocus(
  input: Readonly<Ref<HTMLElement | null | undefined>>,
  { onKey, autofocus = true }: PromptFocusOptions,
): () => void {
  const focus = () => input.value?.focus({ preventScroll: true })

  function redirectKey(event: KeyboardEvent) {
    // There is no prompt while the editor is open.
    if (!input.value || event.target === input.value || !isMeantForShell(event)) return
    event.stopPropagation()
    focus()
    onKey?.(event)
  }

  onMounted(() => {
    // Focusing in the next frame avoids a forced layout. `redirectKey` catches anything typed before then.
    if (autofocus) requestAnimationFrame(focus)
    document.addEventListener('keydown', redirectKey, { capture: true })
  })
  onUnmounted(() => document.removeEventListener('keydown', redirectKey, { capture: true }))
  return focus
}
