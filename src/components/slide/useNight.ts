import type { ComputedRef } from 'vue'
import { computed } from 'vue'
import { useSlideContext } from './client.ts'
import { useWholePage } from './useWholePage.ts'

/**
 * Whether the slide at hand is dark, whatever the room's colour scheme is: `night: true` in its front matter;
 * `night: 1` from its first click on; `night: [0, 8]` until its eighth.
 * On paper, where a slide is one page, each of them is dark.
 */
export function useNight(): ComputedRef<boolean> {
  const { $clicks, $frontmatter } = useSlideContext()
  const isWhole = useWholePage()
  return computed(() => {
    const { night } = $frontmatter
    if (typeof night !== 'number' && !Array.isArray(night))
      return night === true
    const [from = 0, until = Infinity] = [night].flat().map(Number)
    return isWhole.value || ($clicks.value >= from && $clicks.value < until)
  })
}
