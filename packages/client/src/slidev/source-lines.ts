import type { SlideInfo, SlideRoute } from '@slidev/types'
import type { Ref } from 'vue'

/** Writes the line ranges from the dev server back into each slide's `source`. */
export function syncSourceLines(slides: Ref<SlideRoute[]>): void {
  let sources: (string | null)[] = []
  const applySources = () =>
    slides.value.forEach(({ meta }, index) => {
      if (sources[index]) (meta.slide as SlideInfo).frontmatter.source = sources[index]
    })
  import.meta.hot?.on('podium:lines', (received: typeof sources) => {
    sources = received
    applySources()
  })
  // A hot-reloaded slide has lost its line range.
  import.meta.hot?.on('vite:afterUpdate', applySources)
  import.meta.hot?.send('podium:lines?')
}
