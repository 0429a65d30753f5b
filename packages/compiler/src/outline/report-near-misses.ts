import type { List } from 'mdast'
import type { DeckContext } from '../layout/slides/create-slide.ts'
import type { LayoutName } from '../model/deck-config.ts'
import type { Section } from '../model/section.ts'
import type { Slide } from '../model/slide.ts'
import { listValueCells } from '../layout/layouts/bar-values.ts'
import { parseContent } from '../layout/layouts/content.ts'
import { getPlacedBlocks, getRole, LAYOUTS } from '../layout/layouts/registry.ts'
import { isDate } from '../layout/layouts/timeline.ts'
import { listEndingFixes } from '../layout/title-slides/ending.ts'
import { isImageBlock, isLabel, parseNamedItems } from '../model/blocks.ts'
import { toPlainText } from '../model/nodes.ts'
import { findNodes } from '../model/tree.ts'

const RE_NUMERIC_CELL = /^(?:v|[^\p{L}\d]{0,3})\d.{0,20}$/u

/** Returns the layout that all items of a list are shaped for, or all but one. */
function guessListLayout(list: List, language: string): LayoutName | undefined {
  const { children: items, ordered } = list
  const isUsual = (matches: unknown[]) => matches.length >= Math.max(items.length - 1, Math.min(items.length, 2))
  const names = items.flatMap(({ children: [head] }) =>
    head?.type === 'paragraph' && head.children[0]?.type === 'strong' ? toPlainText(head.children[0]) : [],
  )
  const dates = names.filter(name => isDate(name, language))
  if (isUsual(dates) && items.length > 2) return 'timeline'
  // "Step 2" is a name.
  if (!ordered && isUsual(names.filter(name => /^\P{L}*\d|\d ?[%×]|\d \p{L}/u.test(name) && !dates.includes(name))))
    return items.length === 1 ? 'figure' : 'figures'
  const named = items.filter(item => parseNamedItems({ ...list, children: [item] }))
  if (items.length < 2 || !isUsual(named)) return undefined
  return ordered ? 'steps' : 'cards'
}

function guessLayout(slide: Slide, language: string): LayoutName | undefined {
  const blocks = getPlacedBlocks(slide)
  const { figure, figures } = parseContent(blocks)
  if (figure?.type === 'list') return guessListLayout(figure, language)
  const cells = listValueCells(figure) ?? []
  if (cells.length > 1 && cells.every(cell => RE_NUMERIC_CELL.test(cell))) return 'bars'
  const labelled = figures.filter(block => block.type === 'list' && isLabel(blocks[blocks.indexOf(block) - 1] ?? block))
  return labelled.length === 2 ? 'pros-cons' : undefined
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
  for (const slide of slides) {
    const line = slide.source.first
    const section = sectionsByLine.get(line)
    if (!section || !slide.isVerbatim) continue
    for (const problem of listIdleDirectives(section, slide))
      article.report.notify(line, `slide: ${problem}. Remove the directive`, 'directive-not-applied')

    const fixes = section === sections.at(-1) ? listEndingFixes(slide, section.blocks, sections.length - 1) : []
    if (fixes.length > 0) {
      const message = `the link on this last slide has no QR code. To get one, ${fixes.join(', and ')}`
      article.report.notify(line, message, 'layout-missed')
      continue
    }

    const meant = getRole(slide) === 'content' && !slide.config.layout ? guessLayout(slide, language) : undefined
    if (!meant || meant === slide.layout || ['timeline', 'figure', 'figures'].includes(slide.layout)) continue
    const request = meant === 'bars' ? '<!-- slide: layout bars --> above ' : ''
    const message = `this slide's layout is ${slide.layout}. To get ${meant}, write ${request}${LAYOUTS[meant].needs}`
    article.report.notify(line, message, 'layout-missed')
  }
}
