import type { ComputedRef } from 'vue'
import { computed } from 'vue'
import { useNav, useSlideContext } from './client.ts'
import { getFrontmatter } from './frontmatter.ts'
import { useSinglePagePrint } from './useSinglePagePrint.ts'

/**
 * Whether the current slide is forced dark. `night: true` means always, `night: 1` from the first click, and `night:
 * [0, 8]` until the eighth. When printing one page per slide, all of these are dark.
 */
export function useNight(): ComputedRef<boolean> {
  const { $clicks, $frontmatter } = useSlideContext()
  const isSinglePagePrint = useSinglePagePrint()
  const { slides } = useNav()
  return computed(() => {
    // The web editor's own page stays light around a dark deck.
    if (slides.value[0] && getFrontmatter(slides.value[0]).colorSchema === 'dark') return true
    const { night } = $frontmatter
    if (typeof night !== 'number' && !Array.isArray(night)) return night === true
    const [from = 0, until = Infinity] = [night].flat().map(Number)
    return isSinglePagePrint.value || ($clicks.value >= from && $clicks.value < until)
  })
}
