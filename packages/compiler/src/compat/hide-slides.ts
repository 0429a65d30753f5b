import type { Article } from '../model/article.ts'
import type { HiddenExtent, HidingResult } from '../model/hide-directives.ts'
import type { Slide } from '../model/slide.ts'
import { findHideDirective, isBoundary } from '../layout/slides/single-slide-directives.ts'
import { toPlainText } from '../model/nodes.ts'
import { getSlideBlocks, overlaps } from '../model/slide.ts'
import { hideWholeIncludes } from './hide-whole-includes.ts'

/** Several slides can have the same lines, such as the columns of a wide table. Releases differ in CJK spaces. */
function getFingerprint(slide: Slide): string {
  return `${slide.source.first} ${slide.source.last} ${toPlainText(getSlideBlocks(slide)).replaceAll(' ', '')}`
}

function isInExtent(slide: Slide, extent: HiddenExtent): boolean {
  return !isBoundary(slide) && overlaps(extent, slide.source)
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

/** A placeholder is only in the notes, so its image can get a new slide inside the lines of one that is still hidden. */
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
