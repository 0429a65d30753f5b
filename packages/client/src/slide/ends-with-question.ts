import type { VNode } from 'vue'
import { Comment, isVNode } from 'vue'

const RE_QUESTION_END = /[?？؟]$/
const RE_WIDE_CHARACTER = /[\u2E80-\uFFEF]/g
/** What two lines of the band hold. A wide character counts twice. */
const MAX_LENGTH = 130

function readText(node: unknown): string {
  if (typeof node === 'string') return node
  if (Array.isArray(node)) return node.map(readText).join('')
  return isVNode(node) && node.type !== Comment ? readText(node.children) : ''
}

/** Whether a closing line is a question that fits on a band. */
export function endsWithQuestion(blocks: VNode[]): boolean {
  const text = readText(blocks).trimEnd().replace(RE_WIDE_CHARACTER, '$&$&')
  return blocks.length === 1 && text.length <= MAX_LENGTH && RE_QUESTION_END.test(text)
}
