import type { ComputedRef } from 'vue'
import { computed } from 'vue'
import { useSlideContext } from './client.ts'
import { useSinglePagePrint } from './useSinglePagePrint.ts'
import { useSteps } from './useSteps.ts'

/** Gives the answer of an outline's quiz a click. The state is undefined on any other slide. */
export function useAnswerClick(isEnabled = true): ComputedRef<'pending' | 'shown' | undefined> {
  const { $frontmatter } = useSlideContext()
  const hasClick = isEnabled && $frontmatter.revealsAnswer
  const step = useSteps(hasClick ? 1 : 0)
  const isSinglePagePrint = useSinglePagePrint()

  return computed(() => {
    if (!hasClick) return undefined
    return step.value > 0 || isSinglePagePrint.value ? 'shown' : 'pending'
  })
}
