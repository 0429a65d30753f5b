import type { VNode } from 'vue'
import { Comment, isVNode } from 'vue'

const RE_QUESTION_END = /[?？؟]$/

function readText(node: unknown): string {
  if (typeof node === 'string') return node
  if (Array.isArray(node)) return node.map(readText).join('')
  return isVNode(node) && node.type !== Comment ? readText(node.children) : ''
}

export function endsWithQuestion(blocks: VNode[]): boolean {
  return RE_QUESTION_END.test(readText(blocks).trimEnd())
}
