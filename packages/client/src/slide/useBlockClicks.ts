import type { VNode } from 'vue'
import { cloneVNode, Text } from 'vue'
import { useSlideContext } from './client.ts'
import { useSinglePagePrint } from './useSinglePagePrint.ts'
import { useClicks } from './useSteps.ts'

/**
 * Reveals the body in steps. The slide's `blockClicks` lists the index of the first block of each click.
 * @returns a function that hides the pending blocks, which keep their space
 */
export function useBlockClicks(): (blocks: VNode[]) => VNode[] {
  const { $frontmatter } = useSlideContext()
  const starts: number[] = Array.isArray($frontmatter.blockClicks) ? $frontmatter.blockClicks : []
  const { step, firstClick } = useClicks(starts.length)
  const isSinglePagePrint = useSinglePagePrint()

  /** A printed page shows every block. The PowerPoint export animates them by `data-click`. */
  function getBlockProps(index: number): Record<string, unknown> {
    const pause = starts.findLastIndex(start => start <= index)
    if (isSinglePagePrint.value) return { 'data-click': pause < 0 ? undefined : firstClick.value + pause }
    return { class: { 'pending-block': pause >= step.value } }
  }

  return blocks => {
    if (starts.length === 0) return blocks
    return blocks.filter(({ type }) => type !== Text).map((block, index) => cloneVNode(block, getBlockProps(index)))
  }
}
