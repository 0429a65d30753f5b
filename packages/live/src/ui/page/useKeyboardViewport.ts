import type { Ref } from 'vue'
import { useEventListener } from '@vueuse/core'
import { computed, shallowRef, watchEffect } from 'vue'

/** A keyboard takes more of the window than this, in px, and a browser's toolbar less. */
const MIN_KEYBOARD_HEIGHT = 140

/**
 * Returns the part of the window that an on-screen keyboard leaves visible, or undefined if none is open. The site's
 * header is hidden meanwhile.
 */
export function useKeyboardViewport(isTyping: Readonly<Ref<boolean>>) {
  const visible = shallowRef({ top: 0, height: innerHeight })
  /** Some browsers shrink the whole window for the keyboard, so its height is remembered until it is rotated. */
  let fullSize = { width: innerWidth, height: innerHeight }

  function measure() {
    fullSize = { width: innerWidth, height: Math.max(innerHeight, innerWidth === fullSize.width ? fullSize.height : 0) }
    // Pinch zoom shrinks the visual viewport too.
    if (visualViewport && visualViewport.scale < 1.01)
      visible.value = { top: visualViewport.offsetTop, height: visualViewport.height }
  }
  useEventListener(visualViewport, ['resize', 'scroll'], measure)

  const viewport = computed(() =>
    isTyping.value && visible.value.height < fullSize.height - MIN_KEYBOARD_HEIGHT ? visible.value : undefined,
  )
  watchEffect(onCleanup => {
    const { classList } = document.documentElement
    classList.toggle('no-site-header', viewport.value !== undefined)
    onCleanup(() => classList.remove('no-site-header'))
  })
  return viewport
}
