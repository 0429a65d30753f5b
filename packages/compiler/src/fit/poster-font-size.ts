import type { Paragraph, RootContent } from 'mdast'
import type { Slide } from '../slide.ts'
import { toPlainText } from '../markdown/nodes.ts'
import { poster } from '../measure/geometry.ts'
import { countLines, measureContentWidths, toTextRuns, weights } from '../measure/text-metrics.ts'
import { isParagraph } from '../slide.ts'

/** Space in px left free above and below the text. */
const VERTICAL_MARGIN = 40

/** Finds the font size in px at which short text fills the space. Returns undefined if the text is too long. */
export function findPosterSize(blocks: RootContent[], width: number, height: number): number | undefined {
  const [only, ...others] = blocks
  if (!only || others.length > 0 || !isParagraph(only) || !isPlain(only)) return undefined
  return poster.sizes.find(size => {
    const runs = toTextRuns(only.children, size, weights.title)
    const lines = countLines(runs, width)
    return (
      measureContentWidths(runs).min <= width &&
      lines <= poster.maxLines &&
      lines * size * poster.lineHeight + VERTICAL_MARGIN <= height
    )
  })
}

/** Formulas, images and footnotes don't suit poster sizes. */
function isPlain({ children }: Paragraph): boolean {
  return children.every(child =>
    'children' in child ? isPlain(child as unknown as Paragraph) : ['text', 'inlineCode', 'break'].includes(child.type),
  )
}

/** Sets a slide's text in a poster font size, in px. */
export function applyPosterSize(slide: Slide, size: number | undefined): Slide {
  return size === undefined
    ? slide
    : { ...slide, body: slide.body.map(removeExcessBold), props: { ...slide.props, poster: size } }
}

/** Bold text is coloured on posters, so remove the bold if it covers most of the text. */
function removeExcessBold(block: RootContent): RootContent {
  if (!isParagraph(block)) return block
  const stressed = block.children.filter(({ type }) => type === 'strong')
  return toPlainText(stressed).length <= toPlainText(block).length / 2
    ? block
    : { ...block, children: block.children.flatMap(child => (child.type === 'strong' ? child.children : [child])) }
}
