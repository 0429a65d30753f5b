import type { Ref, ShallowRef } from 'vue'
import { useNav } from '@slidev/client'
import { shallowRef, watch, watchPostEffect } from 'vue'

/** Opens the overview at the current slide, and keeps the selected one in view. Returns the ref for its grid. */
export function useOverviewScroll(selectedNo: Ref<number>): ShallowRef<HTMLElement | null> {
  const { currentSlideNo } = useNav()
  const grid = shallowRef<HTMLElement | null>(null)

  watch(grid, () => (selectedNo.value = currentSlideNo.value))

  watchPostEffect(() => {
    const card = grid.value?.children[selectedNo.value - 1] as HTMLElement | undefined
    const scroller = grid.value?.parentElement
    // `scrollIntoView` would also scroll a page that embeds the slides.
    if (card && scroller) scroller.scrollTop = card.offsetTop - (scroller.clientHeight - card.offsetHeight) / 2
  })

  return grid
}
