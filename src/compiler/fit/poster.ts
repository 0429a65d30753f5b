import type { Paragraph, RootContent } from 'mdast'
import type { Slide } from '../slide.ts'
import { poster } from '../measure/geometry.ts'
import { countLines, extentOf, runsOf, weights } from '../measure/measure.ts'
import { isParagraph } from '../slide.ts'
import { plainText } from '../tree.ts'

/** Left free in px above and below, so that the words stand in the room and don't fill it. */
const AIR = 40

/** The size in px at which some words fill their room; nothing where they are too many to be read at a glance. */
export function posterSize(words: RootContent[], width: number, height: number): number | undefined {
  const [only, ...others] = words
  if (!only || others.length > 0 || !isParagraph(only) || !isPlain(only))
    return undefined
  return poster.sizes.find((size) => {
    const runs = runsOf(only.children, size, weights.title)
    const lines = countLines(runs, width)
    return extentOf(runs).min <= width && lines <= poster.maxLines && lines * size * poster.lineHeight + AIR <= height
  })
}

/** A formula, a picture or a footnote isn't made for that size. */
function isPlain({ children }: Paragraph): boolean {
  return children.every(child => 'children' in child
    ? isPlain(child as unknown as Paragraph)
    : ['text', 'inlineCode', 'break'].includes(child.type))
}

/** A slide whose words stand in a size of their own, in px. */
export function asPoster(slide: Slide, size: number | undefined): Slide {
  return size === undefined
    ? slide
    : { ...slide, body: slide.body.map(withFewStressed), props: { ...slide.props, poster: size } }
}

/** What is stressed has a colour there: where that is most of the words, nothing is. */
function withFewStressed(block: RootContent): RootContent {
  if (!isParagraph(block))
    return block
  const stressed = block.children.filter(({ type }) => type === 'strong')
  return plainText(stressed).length <= plainText(block).length / 2
    ? block
    : { ...block, children: block.children.flatMap(child => child.type === 'strong' ? child.children : [child]) }
}
