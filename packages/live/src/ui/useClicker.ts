import { onMounted, onUnmounted } from 'vue'
import { getShortcutKey } from '#client/keys'
import { useNav } from '#client/slide'
import { getPresentation } from './session-store.ts'

/** No command starts with `b` or `.`, so they count as text only after other text or in another field. */
function isTyping(target: Element): boolean {
  const prompt = document.querySelector<HTMLTextAreaElement>('.live-cluster .command-line textarea')
  const field = target.closest?.('input, textarea, select, [contenteditable]')
  return Boolean(prompt?.value.trim() || (field && field !== prompt))
}

/** A clicker's blank button sends a full stop, which starts no command. Call this for the keys of a command field. */
export function handleBlankButton(event: KeyboardEvent): void {
  const field = document.activeElement as HTMLInputElement | HTMLTextAreaElement
  if (getShortcutKey(event) !== '.' || field.value.trim()) return

  event.preventDefault()
  if (!event.repeat) getPresentation().toggleBlackScreen?.()
}

/**
 * Keeps a presentation clicker working in interactive mode, where the prompt takes all keys and Slidev's shortcuts are
 * off. PageDown and PageUp leave interactive mode and take a step; `b` and `.` toggle the black screen.
 */
export function useClicker(isActive: () => boolean, leave: () => void): void {
  function findAction(event: KeyboardEvent): (() => void) | undefined {
    const key = getShortcutKey(event)
    const element = event.target as Element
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
    if (!isActive() || event.isComposing) return
    const action = findAction(event)
    if (!action) return
    event.preventDefault()
    event.stopPropagation()
    if (!event.repeat) action()
  }

  onMounted(() => addEventListener('keydown', onKeydown, { capture: true }))
  onUnmounted(() => removeEventListener('keydown', onKeydown, { capture: true }))
}
