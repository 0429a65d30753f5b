import type { Deck } from '../compile.ts'
import type { Slide } from '../slide.ts'
import type { SourcePassage } from './source-passages.ts'
import { getSlideBlocks } from '../fit/merge-slides.ts'
import { getRole, LAYOUTS } from '../layouts.ts'
import { getLineOffsetOfBody, getPositions } from '../slide.ts'
import { getBodyOffset, getLineOffset } from './source-passages.ts'

/** Where to insert directives for one slide. */
export interface DirectivePosition {
  /** Offset in the source. */
  at: number
  /** On a separate line `below` a heading or `above` the slide's content, or on the same line, `behind` a list item. */
  side: 'below' | 'above' | 'behind'
  /**
   * The target: the cover, the closing slide, a `heading` that produces only this slide, or `one` of several slides.
   */
  of: 'cover' | 'end' | 'heading' | 'one'
  /** Which of the slides that start from this position, 1-based. Directives can't be placed inside code or a table. */
  nth: number
}

const RE_CONTAINER_START = /^\s*(?:<[A-Z]|:::|\{[{%])/i

/** Returns the line of a slide's first visible block, if it begins with a paragraph that is only in its notes. */
function findFirstVisibleLine(slide: Slide | undefined): number | undefined {
  if (!slide?.notes.some(block => block.type === 'paragraph' && block.data?.selection === false)) return undefined
  const lines = getPositions(getSlideBlocks(slide)).map(({ start }) => start.line)
  return lines.length > 0 ? Math.min(...lines) + getLineOffsetOfBody(slide) : undefined
}

/**
 * Finds the directive position of each slide.
 * @param source the whole file
 * @param passages its blocks
 * @param deck the compiled deck
 * @returns undefined for a slide that no directive can target
 */
export function findDirectivePositions(
  source: string,
  passages: SourcePassage[],
  deck: Pick<Deck, 'slides' | 'blocks'>,
): (DirectivePosition | undefined)[] {
  const { slides, blocks } = deck
  const getBlockLines = (isHeading: boolean) =>
    new Set(blocks.filter(block => block.isHeading === isHeading).map(({ line }) => line))
  const [headings, others] = [getBlockLines(true), getBlockLines(false)]
  const end = /<!--\s*slide:\s*end\b/.exec(source)?.index ?? source.trimEnd().length
  return slides.map(({ split, source }, i) => {
    const place = findPosition(i, source.first)
    if (place || !split || split.nth === 1) return place
    const first = findPosition(i, split.line, true)
    return first && { ...first, of: 'one', nth: split.nth }
  })

  /**
   * Finds the position for a slide that starts on line `first`. With `isLater`, the slide only continues that block.
   */
  function findPosition(i: number, first: number, isLater = false): DirectivePosition | undefined {
    const { layout, id, mergedIds, split } = slides[i]!
    if (getRole({ layout }) === 'cover') return { at: getBodyOffset(source), side: 'above', of: 'cover', nth: 1 }
    if (getRole({ layout }) === 'ending') return { at: end, side: 'below', of: 'end', nth: 1 }
    const before = slides[i - 1]
    if (
      !isLater &&
      ((split && split.nth > 1 && split.line === first) ||
        (before && getRole(before) !== 'cover' && before.source.first === first))
    ) {
      return undefined
    }
    const heading = passages.findLast(passage => headings.has(passage.first) && passage.first <= first)
    const isFirstUnderHeading =
      heading !== undefined &&
      !slides.some(({ source }, at) => at !== i && source.first >= heading.first && source.first < first)
    const isAlone =
      !mergedIds &&
      !isLater &&
      split?.nth === 1 &&
      slides.every((slide, at) => at === i || (slide.id !== id && !slide.id.startsWith(`${id}/`)))
    if (isFirstUnderHeading && (isAlone || heading.first === first))
      return { at: heading.end, side: 'below', of: isAlone ? 'heading' : 'one', nth: 1 }
    // A directive puts the paragraph below it on a slide, so it goes above one that is already there.
    const opener = isLater ? slides[i + 1 - (split?.nth ?? 1)] : slides[i]
    const shown = findFirstVisibleLine(opener) ?? first
    if (shown > first && others.has(shown))
      return { at: getLineOffset(source, shown), side: 'above', of: 'one', nth: 1 }
    const passage = passages.find(({ last }) => last >= first)
    if (passage?.first === first && others.has(first))
      return { at: getLineOffset(source, first), side: 'above', of: 'one', nth: 1 }
    // Code between template tags is parsed as ordinary text.
    const isInCode = !isLater && split && split.nth > 1 && LAYOUTS[layout].fit === 'code'
    if (!passage || passage.kind === 'code' || isInCode) return undefined
    const start = getLineOffset(source, first)
    const line = source.slice(start, getLineOffset(source, first + 1)).trimEnd()
    // Nothing may be appended to a line that opens a tab, an admonition or code.
    if (RE_CONTAINER_START.test(line)) return { at: start, side: 'above', of: 'one', nth: 1 }
    return { at: start + line.length, side: 'behind', of: 'one', nth: 1 }
  }
}
