import type { ComputedRef } from 'vue'
import { computed } from 'vue'
import { useNav } from './client.ts'

/** Whether the slide is printed as one page, which must then show the content of all its clicks. */
export function useSinglePagePrint(): ComputedRef<boolean> {
  const { isPrintMode, isPrintWithClicks } = useNav()
  return computed(() => isPrintMode.value && !isPrintWithClicks.value)
}
