import type { RootContent } from 'mdast'
import type { Slide } from '../slide.ts'
import { inFormulas, withPunctuation } from './punctuation.ts'

/** A slide as it is written: no line begins with what ends a formula, and its lead isn't bold as a whole. */
export function finished(slide: Slide): Slide {
  // Among other blocks a name in bold is the head of what stands below it.
  const weigh = slide.layout === 'stack' ? (block: RootContent) => block : lighter
  return {
    ...slide,
    title: inFormulas(slide.title),
    body: slide.body.map(withPunctuation).map(weigh),
    slots: slide.slots.map(slot => ({ ...slot, nodes: slot.nodes.map(withPunctuation) })),
  }
}

/** A sentence that the article sets in bold as a whole is the slide's lead: its place says so already. */
function lighter(block: RootContent): RootContent {
  const [only, ...others] = block.type === 'paragraph' ? block.children : []
  return block.type === 'paragraph' && only?.type === 'strong' && others.length === 0
    ? { ...block, children: only.children }
    : block
}
