import type { Article } from '../model/article.ts'
import type { HiddenExtent, HidingResult } from '../model/hide-directives.ts'
import type { Slide } from '../model/slide.ts'
import { findHideDirective, isBoundary } from '../layout/slides/single-slide-directives.ts'
import { getStartLine, toPlainText } from '../model/nodes.ts'
import { getSlideBlocks, overlaps } from '../model/slide.ts'

/** Several slides can have the same lines, such as the columns of a wide table. Releases differ in CJK spaces. */
function getFingerprint(slide: Slide): string {
  return `${slide.source.first} ${slide.source.last} ${toPlainText(getSlideBlocks(slide)).replaceAll(' ', '')}`
}

function isInExtent(slide: Slide, extent: HiddenExtent): boolean {
  return !isBoundary(slide) && overlaps(extent, slide.source)
}

/** Extends `slide: this, hide` from a slide with a part of an included file to the file's other slides. */
function hideWholeIncludes(slides: Slide[], article: Article): Slide[] {
  const lines = new Set(
    article.tree.children.flatMap(block => (block.data?.includes ? getStartLine(block, article) : [])),
  )
  // Forwards and backwards, because a slide can hold the end of one file and the start of the next.
  return [...lines, ...[...lines].reverse()].reduce((all, line) => {
    const hasLine = ({ source, layout }: Slide) =>
      source.first <= line && line <= source.last && layout !== 'cover' && layout !== 'end'
    const directive = all.flatMap(slide => (hasLine(slide) && slide.directives) || []).find(({ hide }) => hide)
    if (!directive) return all
    return all.map(slide =>
      hasLine(slide) ? { ...slide, directives: [...(slide.directives ?? []), directive] } : slide,
    )
  }, slides)
}

function hideExtents(slides: Slide[], extents: HiddenExtent[], article: Article): Slide[] {
  const marked = slides.map(slide => {
    const covering = extents.filter(extent => isInExtent(slide, extent)).map(({ directive }) => directive)
    return { ...slide, directives: [...(slide.directives ?? []), ...covering] }
  })

  return hideWholeIncludes(marked, article)
}

/** Returns the lines of each slide that the previous layout hid, unless the same slide is still hidden. */
function findMovedExtents(slides: Slide[], previous: HidingResult): HiddenExtent[] {
  const stillHidden = new Set(slides.filter(findHideDirective).map(getFingerprint))

  return previous.slides.flatMap(slide => {
    const directive = findHideDirective(slide)
    if (!directive || stillHidden.has(getFingerprint(slide))) return []

    const { first, last } = slide.source
    const isCovered = previous.extents.some(extent => extent.first <= first && last <= extent.last)
    return isCovered ? [] : [{ first, last, directive, isUncertain: false }]
  })
}

/**
 * What a hidden slide had only in its notes, such as a placeholder's image or the rest of a paragraph, can get a new slide
 * while the hidden one stays the same.
 */
export function coverNewSlides(slides: Slide[], previous: HidingResult): HidingResult {
  const known = new Set(previous.slides.map(getFingerprint))
  const added = slides.filter(slide => !known.has(getFingerprint(slide)) && !findHideDirective(slide))

  const extents = previous.slides.flatMap(slide => {
    const directive = findHideDirective(slide)
    const extent = directive && { ...slide.source, directive, isUncertain: false }
    return extent && added.some(other => isInExtent(other, extent)) ? [extent] : []
  })
  return { ...previous, extents: [...previous.extents, ...extents] }
}

/** Hides the slides with any text that the previous layout hid. */
export function hideSlides(slides: Slide[], previous: HidingResult, article: Article): HidingResult {
  const moved = findMovedExtents(hideExtents(slides, previous.extents, article), previous)
  const extents = [...previous.extents, ...moved]

  return { slides: hideExtents(slides, extents, article), extents }
}
