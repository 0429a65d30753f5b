import type { DeckContext } from '../layout/slides/create-slide.ts'
import type { Section } from '../model/section.ts'
import type { Slide } from '../model/slide.ts'
import { listValueCells } from '../layout/layouts/bar-values.ts'
import { parseContent } from '../layout/layouts/content.ts'
import { getPlacedBlocks, LAYOUTS } from '../layout/layouts/registry.ts'
import { listEndingFixes } from '../layout/title-slides/ending.ts'
import { isImageBlock } from '../model/blocks.ts'
import { findNodes } from '../model/tree.ts'
import { findMissedLayout } from './find-missed-layout.ts'

/** Only an offer, because the numbers may be ports or years. */
export const BARS_HINT: string = `this slide's layout is table. To get bars, write <!-- slide: layout bars --> above ${LAYOUTS.bars.needs}`
const RE_NUMERIC_CELL = /^(?:v|[^\p{L}\d]{0,3})\d.{0,20}$/u

function isTableOfNumbers(slide: Slide): boolean {
  if (slide.layout !== 'table' || slide.config.layout) return false

  const cells = listValueCells(parseContent(getPlacedBlocks(slide)).figure) ?? []
  return cells.length > 1 && cells.every(cell => RE_NUMERIC_CELL.test(cell))
}

/** Explains why a directive below a heading does nothing for its slide. */
function listIdleDirectives({ config, together, blocks }: Section, slide: Slide): string[] {
  const pauses = blocks.filter(({ data }) => data?.follows === 'pause').length
  const paragraphs = blocks.flatMap(block => findNodes(block, 'paragraph'))
  const hasPicture = getPlacedBlocks(slide).some(isImageBlock)
  return [
    together !== undefined && 'together has no effect: each ## heading is one slide',
    paragraphs.some(({ data }) => data?.keys) && 'key has no effect: all the text is shown',
    config.picture === 'alone' && 'picture alone has no effect: all the text is shown',
    config.picture === 'beside' && !hasPicture && 'picture beside has no effect: the slide has no image',
    pauses > slide.body.filter(({ data }) => data?.startsClick).length &&
      "pause has no effect before a slide's first block, or before a picture",
  ].filter(problem => problem !== false)
}

/** Gives notices for an outline's final slides that may not look as their author meant, although they lose no text. */
export function reportNearMisses(slides: Slide[], sections: Section[], { article, language }: DeckContext): void {
  const sectionsByLine = new Map(sections.map(section => [section.firstLine, section]))
  const takeaways = article.directives.some(({ end }) => end) ? undefined : sections.at(-1)

  for (const slide of slides) {
    const line = slide.source.first
    const section = sectionsByLine.get(line)
    if (!section || !slide.isVerbatim) continue
    for (const problem of listIdleDirectives(section, slide))
      article.report.notify(line, `slide: ${problem}. Remove the directive`, 'directive-not-applied')

    const fixes = section === takeaways ? listEndingFixes(slide, section.blocks, sections.length - 1) : []
    if (fixes.length > 0) {
      const message = `the link on this last slide has no QR code. To get one, ${fixes.join(', and ')}`
      article.report.notify(line, message, 'layout-missed')
      continue
    }

    const missed = findMissedLayout(slide, language)
    if (!missed && isTableOfNumbers(slide)) article.report.notify(line, BARS_HINT, 'layout-missed')
    if (!missed) continue

    const message = `this slide's layout is ${slide.layout} instead of ${missed.layout}, because ${missed.reason}`
    article.report.notify(line, message, 'layout-missed')
  }
}
