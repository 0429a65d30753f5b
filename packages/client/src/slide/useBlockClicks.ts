import type { VNode } from 'vue'
import { cloneVNode, Text } from 'vue'
import { useSlideContext } from './client.ts'
import { useSinglePagePrint } from './useSinglePagePrint.ts'
import { useSteps } from './useSteps.ts'

/**
 * Reveals the body in steps. The slide's `blockClicks` lists the index of the first block of each click.
 * @returns a function that hides the pending blocks, which keep their space
 */
export function useBlockClicks(): (blocks: VNode[]) => VNode[] {
  const { $frontmatter } = useSlideContext()
  const starts: number[] = Array.isArray($frontmatter.blockClicks) ? $frontmatter.blockClicks : []
  const step = useSteps(starts.length)
  const isSinglePagePrint = useSinglePagePrint()
  return blocks => {
    if (starts.length === 0) return blocks
    const firstPending = isSinglePagePrint.value ? Infinity : (starts[step.value] ?? Infinity)
    return blocks
      .filter(({ type }) => type !== Text)
      .map((block, index) => cloneVNode(block, { class: { 'pending-block': index >= firstPending } }))
  }
}
