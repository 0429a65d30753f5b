import type { VNode } from 'vue'
import { cloneVNode, h, isVNode } from 'vue'
import { useSlideContext } from './client.ts'
import { useSinglePagePrint } from './useSinglePagePrint.ts'
import { useClicks } from './useSteps.ts'

/** Reveals list items one click at a time if the slide's front matter sets `itemClicks`. */
export function useItemClicks(isEnabled = true): {
  getItemProps: (item: number) => Record<string, unknown>
  hidePendingItems: (node: VNode) => VNode
} {
  const { $frontmatter } = useSlideContext()
  const count = isEnabled ? Number($frontmatter.itemClicks ?? 0) : 0
  const { step, firstClick } = useClicks(count)
  const isSinglePagePrint = useSinglePagePrint()

  /** A printed page shows every item. The PowerPoint export animates them by `data-click`. */
  const getItemProps = (item: number) => {
    if (count === 0) return {}
    return isSinglePagePrint.value
      ? { 'data-click': firstClick.value + item }
      : { class: { waiting: item >= step.value } }
  }

  /** Hidden items keep their space. */
  const hidePendingItems = (node: VNode): VNode => {
    if (count === 0 || (node.type !== 'ul' && node.type !== 'ol') || !Array.isArray(node.children)) return node
    let item = 0
    const children = node.children.map(child =>
      isVNode(child) && child.type === 'li' ? cloneVNode(child, getItemProps(item++)) : child,
    )
    return h(node.type, { ...node.props, key: node.key ?? undefined }, children)
  }
  return { getItemProps, hidePendingItems }
}
