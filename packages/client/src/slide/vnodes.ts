import type { VNode, VNodeArrayChildren } from 'vue'
import { isVNode, Text } from 'vue'

/** An element's children, with text as strings. */
export function getChildren({ children }: VNode): VNodeArrayChildren {
  const all = Array.isArray(children) ? children : typeof children === 'string' ? [children] : []
  return all.map(child => (isVNode(child) && child.type === Text ? String(child.children) : child))
}

/** An element's child elements with the given tag. */
export function getElements(node: VNode, tag: string): VNode[] {
  return getChildren(node)
    .filter(isVNode)
    .filter(({ type }) => type === tag)
}

export function getText(node: unknown): string {
  if (Array.isArray(node)) return node.map(getText).join('')
  return isVNode(node) ? getText(node.children) : typeof node === 'string' ? node : ''
}

export function isList({ type }: VNode): boolean {
  return type === 'ul' || type === 'ol'
}
