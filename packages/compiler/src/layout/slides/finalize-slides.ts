import type { Parents, PhrasingContent, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { FitContext } from '../fit/context.ts'
import type { TransformContext } from '../transform-context.ts'
import { mergeTextNodes } from '../../model/nodes.ts'
import { isParent, rewriteTree } from '../../model/tree.ts'
import { countTitleLines } from '../fit/fit-title.ts'
import { fitWithPinnedText } from '../fit/keep-pinned-text.ts'
import { LAYOUTS } from '../layouts/registry.ts'
import { numberParts } from '../titles/number-parts.ts'
import { applySlideDirectives } from './single-slide-directives.ts'

/** Removes the slides that directives exclude, and numbers the parts of one that is split. */
export function finalizeSlides(fitted: Slide[], { article, language, report }: TransformContext): Slide[] {
  const { slideDirectives } = article
  const context: FitContext = { language, report, slideDirectives }

  const numbered = numberParts(fitted)
  if (slideDirectives.length === 0) return numbered.map(finalizeSlide)
  // A longer title leaves less room, so the slide is fitted again.
  return applySlideDirectives(numbered, language)
    .flatMap((slide, i) =>
      countTitleLines(slide) > countTitleLines(numbered[i]!)
        ? fitWithPinnedText({ ...slide, isPart: false }, context)
        : [slide],
    )
    .map(finalizeSlide)
}

/** Final cleanup before output: attaches trailing punctuation to formulas and unbolds a fully bold lead. */
function finalizeSlide(slide: Slide): Slide {
  // In a stack, a bold line is a label for the blocks below it.
  const normalizeWeight = LAYOUTS[slide.layout].fit === 'stack' ? (block: RootContent) => block : removeFullBold
  return {
    ...slide,
    title: attachInlineMathPunctuation(slide.title),
    body: attachMathPunctuation(slide.body).map(normalizeWeight),
    slots: slide.slots.map(slot => ({ ...slot, nodes: attachMathPunctuation(slot.nodes) })),
  }
}

/** Unwraps a fully bold paragraph. Its position as the lead already emphasizes it. */
function removeFullBold(block: RootContent): RootContent {
  const [only, ...others] = block.type === 'paragraph' ? block.children : []
  return block.type === 'paragraph' && only?.type === 'strong' && others.length === 0
    ? { ...block, children: only.children }
    : block
}

/** Punctuation or a suffix after a formula, which a browser could wrap to the next line. */
const RE_TRAILING_PUNCTUATION = /^(?:[.,;:!?)]+|-\p{L}{1,3}(?!\p{L}))/u

/** Moves punctuation into the preceding formula, so that no line starts with a comma. */
function attachMathPunctuation(blocks: RootContent[]): RootContent[] {
  return rewriteTree(blocks, {
    exit: node =>
      isParent(node)
        ? ({ ...node, children: attachInlineMathPunctuation(node.children as PhrasingContent[]) } as Parents)
        : undefined,
  })
}

/** Like `attachMathPunctuation`, for inline content. */
function attachInlineMathPunctuation(children: PhrasingContent[]): PhrasingContent[] {
  const out = [...children]
  children.forEach((child, i) => {
    const next = children[i + 1]
    const punctuation =
      child.type === 'inlineMath' && next?.type === 'text' ? RE_TRAILING_PUNCTUATION.exec(next.value)?.[0] : undefined
    if (child.type !== 'inlineMath' || next?.type !== 'text' || !punctuation || child.value.includes('%')) return
    out[i] = {
      ...child,
      value: `${child.value}\\text{${punctuation}}`,
      data: { ...child.data, words: `${child.data.words}${punctuation}` },
    }
    out[i + 1] = { ...next, value: next.value.slice(punctuation.length) }
  })
  return mergeTextNodes(out)
}
