import type { VNode } from 'vue'
import { cloneVNode, h, isVNode } from 'vue'
import { useSlideContext } from './client.ts'
import { useSteps } from './useSteps.ts'
import { useWholePage } from './useWholePage.ts'

/** The items of a slide's list that come click by click, where its front matter says how many they are. */
export function useItemClicks(isHere = true): {
  isWaiting: (item: number) => boolean
  withClicks: (node: VNode) => VNode
} {
  const { $frontmatter } = useSlideContext()
  const count = isHere ? Number($frontmatter.itemClicks ?? 0) : 0
  const step = useSteps(count)
  const isWhole = useWholePage()
  const isWaiting = (item: number) => count > 0 && !isWhole.value && item >= step.value
  /** Hides the items of a list that are still to come; their places stay. */
  const withClicks = (node: VNode): VNode => {
    if (count === 0 || (node.type !== 'ul' && node.type !== 'ol') || !Array.isArray(node.children))
      return node
    let item = 0
    const children = node.children.map(child =>
      isVNode(child) && child.type === 'li' ? cloneVNode(child, { class: { waiting: isWaiting(item++) } }) : child)
    return h(node.type, { ...node.props, key: node.key ?? undefined }, children)
  }
  return { isWaiting, withClicks }
}
