/** Explains why a slide shows its code's callout markers as comments. */
import type { Code, List, RootContent } from 'mdast'
import type { Slide } from '../../model/slide.ts'
import type { TransformContext } from '../transform-context.ts'
import { isNotesOnly } from '../../model/blocks.ts'
import { getStartLine } from '../../model/nodes.ts'
import { getSlideBlocks } from '../../model/slide.ts'
import {
  isNumberedList,
  listCalloutMarkers,
  listItemNumbers,
  removeCalloutMarkers,
} from '../../text/code/callout-markers.ts'
import { countGutterColumns } from '../../text/code/line-marks.ts'
import { countCodeColumns } from '../../text/measure/text-metrics.ts'
import { CALLOUT_LIMITS } from '../layouts/code-callouts.ts'
import { parseContent } from '../layouts/content.ts'
import { findFlatList } from '../layouts/items.ts'
import { dependsOnSlideBreaks } from '../slides/build-callout-slide.ts'

function hasMarkers(block: RootContent): block is Code {
  return block.type === 'code' && listCalloutMarkers(block).length > 0
}

/** A part of split code starts inside the whole block. */
function showsCode(slide: Slide, { position }: Code): boolean {
  const { start, end } = position ?? {}
  const isInside = (offset = -1) => offset >= (start?.offset ?? Infinity) && offset < (end?.offset ?? 0)
  return getSlideBlocks(slide).some(block => block.type === 'code' && isInside(block.position?.start.offset))
}

function explainNumbers(code: Code, list: List): string | undefined {
  const marked = new Set(listCalloutMarkers(code).map(({ number }) => number))
  const numbers = new Set(listItemNumbers(list))

  const unlisted = [...marked].find(number => !numbers.has(number))
  if (unlisted !== undefined) return `the list has no item ${unlisted}. Add it, or remove the marker <${unlisted}>`

  const unmarked = [...numbers].find(number => !marked.has(number))
  if (unmarked === undefined) return undefined
  return `item ${unmarked} has no marker. End its line of code with the comment <${unmarked}>, or remove the item`
}

function explainSize(code: Code, list: List, slide: Slide): string {
  const limits = CALLOUT_LIMITS
  const lines = removeCalloutMarkers(code.value).split('\n')
  const columns = lines.reduce((most, line) => Math.max(most, countCodeColumns(line)), 0) + countGutterColumns(code)

  if (!findFlatList(parseContent([list]), 1, Infinity))
    return 'an item is more than one paragraph. Remove its sub-items and further blocks'
  if (lines.length > limits.lines || columns > limits.columns)
    return `the code has ${lines.length} lines of up to ${columns} characters. Keep at most ${limits.lines} lines of ${limits.columns}`
  if (list.children.length > limits.notes)
    return `there are ${list.children.length} notes. Keep at most ${limits.notes}, or split the code`
  if (slide.isVerbatim && parseContent(getSlideBlocks(slide)).figures.length > 2)
    return 'the slide has another list or figure. Move that below a new ## heading'
  return "the notes don't fit. Shorten them to about 35 words in all, and move the slide's other content elsewhere"
}

function explainMiss(code: Code, next: RootContent | undefined, slide: Slide): string | undefined {
  // A directive or a pause is the author's choice.
  if (slide.config.layout || next?.data?.follows) return undefined
  if (isNumberedList(next)) return explainNumbers(code, next) ?? explainSize(code, next, slide)

  // An article may explain its markers in prose.
  return slide.isVerbatim ? 'no numbered list follows it. Add one right below it, or remove the markers' : undefined
}

export function reportMissedCallouts(slides: Slide[], { article, structure, report }: TransformContext): void {
  const marked = slides.filter(slide => getSlideBlocks(slide).some(hasMarkers))
  if (marked.length === 0) return

  const directives = article.slideDirectives.filter(dependsOnSlideBreaks)

  for (const [position, section] of structure.sections.entries()) {
    const end = structure.sections[position + 1]?.firstLine ?? Infinity
    if (directives.some(({ line }) => line >= section.firstLine && line < end)) continue

    const blocks = section.blocks.filter(block => block.type !== 'html' && !isNotesOnly(block))

    for (const [index, block] of blocks.entries()) {
      if (!hasMarkers(block)) continue

      const slide = marked.find(slide => showsCode(slide, block))
      const reason = slide && explainMiss(block, blocks[index + 1], slide)
      if (reason)
        report.notify(getStartLine(block, article), `this code has no callouts, because ${reason}`, 'layout-missed')
    }
  }
}
