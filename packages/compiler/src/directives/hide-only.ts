/**
 * `slide: this, hide only` hides one slide, so what it hides depends on where slides break. To keep private what release
 * 8beba6ae hid, the article is also laid out by that release's rules, and the slide that it had there is hidden too.
 */
import type { RootContent } from 'mdast'
import type { Article } from '../article/article.ts'
import type { Slide } from '../slide.ts'
import type { TransformContext } from '../transform-context.ts'
import type { HiddenExtent } from './hidden-extent.ts'
import { getSlideBlocks } from '../fit/merge-slides.ts'
import { getRole } from '../layouts.ts'
import { getEndLine, getStartLine, toPlainText } from '../markdown/nodes.ts'
import { formatLines, overlaps } from './hidden-extent.ts'
import { findTargetSlide } from './single-slide-directives.ts'

/** Several slides can have the same lines, such as the columns of a wide table. */
function getFingerprint(slide: Slide): string {
  return `${slide.source.first} ${slide.source.last} ${toPlainText(getSlideBlocks(slide))}`
}

/** Returns the lines of each hidden slide of the released layout that `slides` doesn't have. */
export function findMovedExtents(slides: Slide[], context: TransformContext): HiddenExtent[] {
  const { article, releasedSlides, extents } = context
  return article.slideDirectives.flatMap(directive => {
    const released = directive.hide && releasedSlides[findTargetSlide(releasedSlides, directive)]
    const current = released && slides[findTargetSlide(slides, directive)]
    if (!released || (current && getFingerprint(current) === getFingerprint(released))) return []
    const { first, last } = released.source
    if (extents.some(extent => extent.first <= first && last <= extent.last)) return []
    return [{ ...released.source, directive, label: formatLines(released.source, article), isUncertain: false }]
  })
}

const BLOCK_NAMES: Partial<Record<RootContent['type'], string>> = {
  list: 'list',
  table: 'table',
  code: 'code block',
  blockquote: 'quotation',
  paragraph: 'paragraph',
}

function getLines(block: RootContent, article: Article): Slide['source'] {
  return { first: getStartLine(block, article), last: getEndLine(block, article) }
}

/** Reports each block that is on a hidden slide and on a visible one. */
export function reportPartlyHidden(slides: Slide[], { article, hidden, report }: TransformContext): Slide[] {
  if (!article.slideDirectives.some(({ isExact }) => isExact)) return slides
  const visible = slides.filter(slide => !['cover', 'ending'].includes(getRole(slide)))
  for (const block of article.tree.children) {
    const name = BLOCK_NAMES[block.type]
    const lines = getLines(block, article)
    if (!name || block.data?.footnote || !hidden.some(range => overlaps(range, lines))) continue
    if (!visible.some(({ source }) => overlaps(source, lines))) continue
    report.notify(
      lines.first,
      `this ${name} takes several slides, and slide: this, hide only leaves some of them public. ` +
        'To hide all of it, write slide: this, hide',
      'partly-hidden',
    )
  }
  return slides
}
