import type { VNode } from 'vue'
import { Comment, Fragment, h, isVNode } from 'vue'
import { preventHyphenBreaks } from '../locales/prevent-hyphen-breaks.ts'

/** A slide's heading and its remaining content. */
export interface SlideContent {
  title: VNode[]
  rest: VNode[]
}

function flatten(nodes: unknown): VNode[] {
  if (!Array.isArray(nodes)) return isVNode(nodes) ? [nodes] : []
  return nodes.flatMap(node => {
    if (!isVNode(node) || node.type === Comment) return []
    return node.type === Fragment ? flatten(node.children) : [node]
  })
}

const RE_SENTENCE = /.+?(?:[.!?] +|$)/gs

/** Wraps each sentence of a plain heading in a `.sentence`, so that an illustration can set them apart. */
export function wrapSentences(heading: VNode): VNode {
  if (typeof heading.children !== 'string' || heading.dirs) return heading

  const sentences = heading.children.match(RE_SENTENCE) ?? []
  if (sentences.length < 2) return heading

  const spans = sentences.map(sentence => h('span', { class: 'sentence' }, sentence))
  return h('h1', heading.props, spans)
}

/** Extracts the first `h1` from slot content, so that a layout can position it separately. */
export function splitTitle(nodes: VNode[] | undefined): SlideContent {
  const flat = flatten(nodes ?? [])
  const title = flat.find(node => node.type === 'h1')
  return { title: title ? [preventHyphenBreaks(title)] : [], rest: flat.filter(node => node !== title) }
}
