import type { Ref } from 'vue'
import { onMounted, onUnmounted, onUpdated } from 'vue'
import { fitTableWords } from './fit-table-words.ts'

/** Fits a slide's tables when it is shown or edited, and when a font loads. */
export function useTableWords(slide: Readonly<Ref<HTMLElement | null>>): void {
  let observer: ResizeObserver | undefined

  function fit(): void {
    if (!slide.value?.querySelector('table')) return
    fitTableWords(slide.value)
    if (observer) return

    // A preloaded slide has no size until it is shown.
    observer = new ResizeObserver(fit)
    observer.observe(slide.value)
    document.fonts?.addEventListener('loadingdone', fit)
  }

  onMounted(fit)
  onUpdated(fit)
  onUnmounted(() => {
    observer?.disconnect()
    document.fonts?.removeEventListener('loadingdone', fit)
  })
}
