import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import type { HidingResult } from '../model/hide-directives.ts'
import type { Slide } from '../model/slide.ts'
import { findHideDirective, isBoundary } from '../layout/slides/single-slide-directives.ts'
import { locateLine } from '../model/article.ts'
import { getLineRange } from '../model/nodes.ts'
import { overlaps } from '../model/slide.ts'

const EXACT_FORM = 'between <!-- slide: hide start --> and <!-- slide: hide end -->'

const BLOCK_NAMES: Partial<Record<RootContent['type'], string>> = {
  list: 'list',
  table: 'table',
  code: 'code block',
  blockquote: 'quotation',
  paragraph: 'paragraph',
}

function listHiddenRanges({ slides, extents }: HidingResult): Slide['source'][] {
  return [...extents, ...slides.filter(findHideDirective).map(({ source }) => source)]
}

/** Reports each directive that hides more than one slide, or more than a release may have hidden. */
function reportWidened({ slides, extents }: HidingResult, released: HidingResult, article: Article): void {
  const releasedRanges = listHiddenRanges(released)
  const isWider = ({ source }: Slide) =>
    !releasedRanges.some(({ first, last }) => first <= source.first && source.last <= last)
  const directives = [
    ...extents.map(({ directive }) => directive),
    ...slides.flatMap(slide => findHideDirective(slide) ?? []),
  ]

  // Each release reads the directive into an object of its own.
  for (const [line, directive] of new Map(directives.map(directive => [directive.line, directive]))) {
    const own = extents.filter(extent => extent.directive.line === line)
    const hidden = slides.filter(slide => slide.directives?.some(other => other.hide && other.line === line))
    if (hidden.length <= 1 && !hidden.some(isWider) && !own.some(({ isUncertain }) => isUncertain)) continue

    const ranges = [...own, ...hidden.map(({ source }) => source)]
    const first = locateLine(article, Math.min(...ranges.map(range => range.first))).line
    const last = locateLine(article, Math.max(...ranges.map(range => range.last))).line
    article.report.notify(
      line,
      `slide: this, hide${directive.isExact ? ' only' : ''} hides lines ${first}–${last}, ` +
        `which this or an earlier release may have put on one slide. To choose the lines, put them ${EXACT_FORM} instead`,
      'ambiguous-hide',
    )
  }
}

/** Reports each block that is on a hidden slide and on a visible one. */
function reportPartlyHidden(result: HidingResult, article: Article): void {
  const hidden = listHiddenRanges(result)
  const visible = result.slides.filter(slide => !findHideDirective(slide) && !isBoundary(slide))

  for (const block of article.tree.children) {
    const name = BLOCK_NAMES[block.type]
    const lines = getLineRange(block, article)
    if (!name || block.data?.footnote || !hidden.some(range => overlaps(range, lines))) continue
    if (!visible.some(({ source }) => overlaps(source, lines))) continue

    article.report.notify(
      lines.first,
      `this ${name} takes several slides, and slide: this, hide only leaves some of them public. ` +
        `To hide all of it, put it ${EXACT_FORM} instead`,
      'partly-hidden',
    )
  }
}

export function reportHiddenSlides(result: HidingResult, released: HidingResult, article: Article): void {
  reportWidened(result, released, article)
  if (article.slideDirectives.some(({ isExact }) => isExact)) reportPartlyHidden(result, article)
}
