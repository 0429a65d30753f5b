import type { Ref } from 'vue'
import type { OpenControls } from '#live/protocol'
import type { ControlPanel } from './control-panel.ts'
import { computed, watch, watchEffect } from 'vue'
import { cancelTypeAhead, finishTypeAhead, handleBlankButton, useButtonFocus, usePromptFocus } from '#live/prompt'

/**
 * Sends all typing to the command field of a slide's controls, and shows it in the other windows. Returns the listeners
 * for an element around the controls.
 */
export function useCommandField(
  panel: Readonly<Ref<ControlPanel | null>>,
  shared: Ref<OpenControls | undefined>,
): Record<string, (event: never) => void> {
  const input = computed(() => panel.value?.input)
  const focus = usePromptFocus(input, { onKey: handleClicker, autofocus: false })
  const { trackPointerType, keepFocus } = useButtonFocus(focus)

  function shareText(): void {
    if (shared.value) shared.value = { ...shared.value, typed: input.value?.value }
  }

  /** Slidev ignores its shortcuts in a text field, but a clicker must still work. */
  function handleClicker(event: KeyboardEvent): void {
    if (event.key === 'PageDown' || event.key === 'PageUp') (event.target as HTMLElement).blur()
    else if (document.activeElement === input.value) handleBlankButton(event)
  }

  watch(panel, opened => {
    if (opened?.input) void finishTypeAhead(opened.input)
    else if (opened) cancelTypeAhead()
  })

  watchEffect(() => {
    const typed = shared.value?.typed ?? ''
    if (input.value && input.value.value !== typed) input.value.value = typed
  })

  return {
    input: shareText,
    keydown: handleClicker,
    pointerdown: trackPointerType,
    mousedown: (event: MouseEvent) => input.value && keepFocus(event),
  }
}
