import type { ComputedRef } from 'vue'
import { computed } from 'vue'
import { useSlideContext } from './client.ts'
import { parseCaptions } from './parse-captions.ts'

/**
 * The `captions` in the slide's front matter, or else those that it borrows from the talk.
 * @param key the component's name, and its variant if it has several: `NAME/VARIANT`
 */
export function useCaptions(key: string): ComputedRef<string[] | undefined> {
  const { $frontmatter } = useSlideContext()
  return computed(() => parseCaptions($frontmatter.captions ?? $frontmatter.borrowedCaptions?.[key]))
}
