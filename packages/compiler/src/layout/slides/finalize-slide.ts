import type { RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import { LAYOUTS } from '../layouts/registry.ts'
import { attachInlineMathPunctuation, attachMathPunctuation } from './attach-math-punctuation.ts'

/** Final cleanup before output: attaches trailing punctuation to formulas and unbolds a fully bold lead. */
export function finalizeSlide(slide: Slide): Slide {
  // In a stack, a bold line is a label for the blocks below it.
  const normalizeWeight = LAYOUTS[slide.layout].fit === 'stack' ? (block: RootContent) => block : removeFullBold
  return {
    ...slide,
    title: attachInlineMathPunctuation(slide.title),
    body: slide.body.map(attachMathPunctuation).map(normalizeWeight),
    slots: slide.slots.map(slot => ({ ...slot, nodes: slot.nodes.map(attachMathPunctuation) })),
  }
}

/** Unwraps a fully bold paragraph. Its position as the lead already emphasizes it. */
function removeFullBold(block: RootContent): RootContent {
  const [only, ...others] = block.type === 'paragraph' ? block.children : []
  return block.type === 'paragraph' && only?.type === 'strong' && others.length === 0
    ? { ...block, children: only.children }
    : block
}
