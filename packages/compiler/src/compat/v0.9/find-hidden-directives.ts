import type { HiddenParts, HidingTarget, LineId, TargetedDirective } from '../../model/hidden-parts.ts'
import type { Lines } from '../leaves.ts'
import type { ReleasedLayout } from './lay-out-article.ts'
import type { Directive, Slide } from './release.js'
import { getLineId, listSourceLeaves } from '../leaves.ts'
import { overlaps } from './find-public-ranges.ts'
import { isHiddenSlide } from './lay-out-article.ts'
import * as release from './release.js'

type DirectiveTest = (directive: Directive) => boolean

function hasSlideOn(slides: Slide[], lines: Lines): boolean {
  return slides.some(slide => !release.isBoundary(slide) && overlaps(slide.source, lines))
}

/** Returns the lines between the breaks or headings around a line. The cover and the closing slide have none. */
function findPart(line: number, { article, parts, appendix }: ReleasedLayout): Lines | undefined {
  const closingLine = article.directives.find(({ end }) => end)?.line ?? Infinity
  const index = parts.findLastIndex(({ firstLine }) => firstLine <= line)
  if (index < 0 || (line >= closingLine && line < appendix)) return undefined

  return { first: parts[index]!.firstLine, last: (parts[index + 1]?.firstLine ?? Infinity) - 1 }
}

/** Returns a test for whether the reading view had the directives on a line. */
function createReadingTest({ article, hiddenLines }: ReleasedLayout): (line: number) => boolean {
  const { filterBlocks, isVisible } = release.createPublicFilter(article, hiddenLines)
  const { sections } = release.splitIntoSections(article)

  return line => {
    const { blocks = [], hasChildren } = sections.findLast(({ firstLine }) => firstLine <= line) ?? {}
    const isEmptied = !hasChildren && blocks.some(({ data }) => !data?.private) && filterBlocks(blocks).length === 0
    return isVisible(line) && !isEmptied
  }
}

function createNoteTest(layout: ReleasedLayout): DirectiveTest {
  const { hiddenSlides, finalSlides } = layout
  const listOffsets = (slides: Slide[]) =>
    new Set(
      slides.flatMap(({ notes }) => notes).map(({ data, position }) => data?.isSpeakerNote && position?.start.offset),
    )
  const visibleOffsets = listOffsets(finalSlides)
  const hiddenOffsets = listOffsets(hiddenSlides)
  const isVisible = createReadingTest(layout)

  return ({ notes = [], line }) =>
    notes.some(({ data, position }) => {
      // The reading view shows an answer, but left this one out.
      if (data?.answer && !isVisible(line)) return true

      const offset = position?.start.offset
      return !visibleOffsets.has(offset) && (hiddenOffsets.has(offset) || !isVisible(line))
    })
}

/** For a directive that isn't a note: whether only hidden slides had what it sets. */
function createOptionTest(layout: ReleasedLayout, target: HidingTarget): DirectiveTest {
  const { illustrations, hiddenSlides, visibleSlides, finalSlides } = layout
  const isVisible = createReadingTest(layout)
  const squeeze = (text: string) => text.replaceAll(/\s/g, '')
  const shownText = squeeze(
    finalSlides
      .flatMap(({ title, section, config }) => [
        release.toPlainText(title),
        ...section,
        ...Object.values(config.ask ?? {}),
      ])
      .join(),
  )
  const isUnseen = (text: string | undefined) => text !== undefined && !shownText.includes(squeeze(text))

  function isIllustrationHidden({ config, line }: Directive, part: Lines): boolean {
    const key = release.getIllustrationKey(config)
    if (key === undefined) return false

    const markup = illustrations.get(key)?.markup
    if (markup === undefined) return !isVisible(line)
    const showing = visibleSlides.filter(({ slots }) => slots.some(slot => slot.markup === markup))
    return !hasSlideOn(showing, part)
  }

  // The question of a heading without a slide goes to the next one.
  const hiddenQuestions = new Set(hiddenSlides.flatMap(({ config }) => Object.values(config.ask ?? {})))

  return directive => {
    if (target === 'text' && !isVisible(directive.line)) return true
    if (hiddenQuestions.has(directive.question ?? '') && isUnseen(directive.question)) return true

    const part = findPart(directive.line, layout)
    if (!part) return false

    const hasSlide = hasSlideOn(visibleSlides, part)
    if (!hasSlideOn(hiddenSlides, part) && isVisible(directive.line)) return !hasSlide && isUnseen(directive.title)

    return !hasSlide || isIllustrationHidden(directive, part) || [directive.title, directive.question].some(isUnseen)
  }
}

/** A pause would otherwise pass to the next visible block. */
function createPauseTest({ article }: ReleasedLayout, trimmedLines: Set<LineId>): DirectiveTest {
  const leaves = listSourceLeaves(article.tree.children, article).filter(({ block }) => !block.data?.footnote)

  return ({ pause, line }) => {
    const next = pause && leaves.find(({ first }) => first > line)
    return next ? trimmedLines.has(getLineId(article, next.first)) : false
  }
}

function toTargeted({ line, nthSlide = 1 }: Directive, { article }: ReleasedLayout): TargetedDirective {
  return { line: getLineId(article, line), nthSlide }
}

/**
 * The slide of a `this, text` goes with its lines too. A directive without a slide, such as a `this 2` on the last one,
 * would count from another slide now.
 */
function isHiddenSlideDirective(directive: Directive, layout: ReleasedLayout): boolean {
  const slide = layout.slides.find(({ directives }) => directives?.includes(directive))
  if (slide)
    return !layout.visibleSlides.includes(slide) && layout.hiddenLines.some(lines => overlaps(lines, slide.source))

  const previous = layout.slides.findLast(slide => !release.isBoundary(slide) && slide.source.first <= directive.line)
  return previous !== undefined && isHiddenSlide(previous)
}

/** Finds the directives of visible slides that lose their place, because a slide that they count from is hidden. */
function findMovedDirectives(layout: ReleasedLayout, content: Set<LineId>): HiddenParts['movedDirectives'] {
  const { article, slides } = layout

  return slides.flatMap((slide, index) => {
    if (isHiddenSlide(slide) || (slide.directives ?? []).some(other => isHiddenSlideDirective(other, layout))) return []

    return (slide.directives ?? []).flatMap(directive => {
      const { line, nthSlide = 1 } = directive
      const counted = slides.slice(index + 1 - nthSlide, index + 1)
      const remaining = counted.slice(counted.findLastIndex(isHiddenSlide) + 1)
      if (remaining.length === nthSlide && !content.has(getLineId(article, line))) return []

      const to = { shift: remaining[0]!.source.first - line, nthSlide: remaining.length }
      return [{ ...toTargeted(directive, layout), to }]
    })
  })
}

/** Returns the lines of the hidden directives, other than `slide: this`. */
export function findHiddenDirectives(layout: ReleasedLayout, target: HidingTarget, trimmedLines: LineId[]): LineId[] {
  const { article } = layout
  const isHiddenNote = createNoteTest(layout)
  const isHiddenOption = createOptionTest(layout, target)
  const isHiddenPause = createPauseTest(layout, new Set(trimmedLines))

  const hidden = article.directives.filter(directive =>
    directive.notes ? isHiddenNote(directive) : isHiddenOption(directive) || isHiddenPause(directive),
  )
  return [...new Set(hidden.map(({ line }) => getLineId(article, line)))]
}

export function resolveSlideDirectives(
  layout: ReleasedLayout,
  content: LineId[],
): Pick<HiddenParts, 'slideDirectives' | 'movedDirectives' | 'unmatched'> {
  const hidden = layout.article.slideDirectives.filter(directive => isHiddenSlideDirective(directive, layout))

  return {
    slideDirectives: hidden.map(directive => toTargeted(directive, layout)),
    movedDirectives: findMovedDirectives(layout, new Set(content)),
    unmatched: layout.unmatched.map(directive => toTargeted(directive, layout)),
  }
}
