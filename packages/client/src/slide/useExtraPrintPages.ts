import type { Ref } from 'vue'
import { onBeforeUnmount, onMounted, shallowRef } from 'vue'
import { useNight } from './useNight.ts'
import { useSlidevElements } from './useSlidevElements.ts'

/**
 * Inserts extra pages after a slide in the print view.
 * @param element any element of the slide
 * @param names ID suffixes of the pages
 * @returns the page elements, once the slide is mounted in the print view
 */
export function useExtraPrintPages(element: Ref<Element | null>, names: readonly string[]): Ref<HTMLElement[]> {
  const { printed } = useSlidevElements()
  const isNight = useNight()
  const pages = shallowRef<HTMLElement[]>([])
  onMounted(() => {
    const slide = element.value?.closest<HTMLElement>(printed)
    if (!slide) return
    let last = slide
    pages.value = names.map(name => {
      const page = slide.cloneNode(false) as HTMLElement
      page.id = `${slide.id}-${name}`
      page.classList.toggle('night', isNight.value)
      last.after(page)
      last = page
      return page
    })
  })
  onBeforeUnmount(() => pages.value.forEach(page => page.remove()))
  return pages
}
