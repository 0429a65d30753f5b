import type { VNode } from 'vue'
import { cloneVNode, Text } from 'vue'
import { useSlideContext } from './client.ts'
import { useSinglePagePrint } from './useSinglePagePrint.ts'
import { useClicks } from './useSteps.ts'

/**
 * Reveals the body in steps. The slide's `blockClicks` lists the index of the first block of each click, and
 * `pictureClick` is the click that shows its image. Whatever is pending keeps its space.
 */
export function useBlockClicks(): {
  hidePendingBlocks: (blocks: VNode[]) => VNode[]
  getPictureProps: () => Record<string, unknown>
} {
  const { $frontmatter } = useSlideContext()
  const starts: number[] = Array.isArray($frontmatter.blockClicks) ? $frontmatter.blockClicks : []
  const { step, firstClick } = useClicks(starts.length)
  const isSinglePagePrint = useSinglePagePrint()

  /** A printed page shows every block. The PowerPoint export animates them by `data-click`. */
  function getPauseProps(pause: number): Record<string, unknown> {
    if (isSinglePagePrint.value) return { 'data-click': pause < 0 ? undefined : firstClick.value + pause }
    return { class: { 'pending-block': pause >= step.value } }
  }

  function hidePendingBlocks(blocks: VNode[]): VNode[] {
    if (starts.length === 0) return blocks

    const findPause = (index: number) => starts.findLastIndex(start => start <= index)
    return blocks
      .filter(({ type }) => type !== Text)
      .map((block, index) => cloneVNode(block, getPauseProps(findPause(index))))
  }

  return { hidePendingBlocks, getPictureProps: () => getPauseProps(Number($frontmatter.pictureClick ?? 0) - 1) }
}
