import type { ComputedRef } from 'vue'
import { computed } from 'vue'
import { useSlideContext } from './client.ts'

/** YAML reads an unquoted `Filter: two nodes remain` as a mapping. */
function toText(caption: unknown): string {
  return typeof caption === 'object' && caption ? Object.entries(caption).flat().join(': ') : String(caption ?? '')
}

/**
 * The `captions` in the slide's front matter, or else those that it borrows from the talk.
 * @param key the component's name, and its variant if it has several: `Street/morning`
 */
export function useCaptions(key: string): ComputedRef<string[] | undefined> {
  const { $frontmatter } = useSlideContext()
  return computed(() => {
    const captions: unknown = $frontmatter.captions ?? $frontmatter.borrowedCaptions?.[key]
    return captions ? [captions].flat().map(toText) : undefined
  })
}
