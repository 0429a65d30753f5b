import { onMounted, onUnmounted } from 'vue'
import { useNav } from '#client/slide'
import { getPresentation } from './session-store.ts'

/** No command starts with `b` or `.`, so they count as text only after other text or in another field. */
function isTyping(target: Element): boolean {
  const prompt = document.querySelector<HTMLTextAreaElement>('.live-cluster .command-line textarea')
  const field = target.closest?.('input, textarea, select, [contenteditable]')
  return Boolean(prompt?.value.trim() || (field && field !== prompt))
}

/**
 * Keeps a presentation clicker working in interactive mode, where the prompt takes all keys and Slidev's shortcuts are
 * off. PageDown and PageUp leave interactive mode and take a step; `b` and `.` toggle the black screen.
 */
export function useClicker(isActive: () => boolean, leave: () => void): void {
  function findAction({ key, target }: KeyboardEvent): (() => void) | undefined {
    const element = target as Element
    // Leaving the slide would discard the edits.
    if (element.closest?.('.terminal-editor')) return undefined
    if (key === 'b' || key === '.') return isTyping(element) ? undefined : getPresentation().toggleBlackScreen
    if (key !== 'PageDown' && key !== 'PageUp') return undefined
    return () => {
      leave()
      void useNav()[key === 'PageDown' ? 'next' : 'prev']()
    }
  }

  function onKeydown(event: KeyboardEvent) {
    if (!isActive() || event.altKey || event.ctrlKey || event.metaKey || event.isComposing) return
    const action = findAction(event)
    if (!action) return
    event.preventDefault()
    event.stopPropagation()
    if (!event.repeat) action()
  }

  onMounted(() => addEventListener('keydown', onKeydown, { capture: true }))
  onUnmounted(() => removeEventListener('keydown', onKeydown, { capture: true }))
}
