import type { RootContent } from 'mdast'
import type { SlideConfig } from '../../model/deck-config.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Section, SectionOptions } from '../../model/section.ts'
import { isImageBlock } from '../../model/blocks.ts'
import { createText, toPlainText, withData } from '../../model/nodes.ts'
import { mergeCredits } from '../../model/slide-credits.ts'
import { createParagraph } from '../../model/slide.ts'

export function mergeDirectives(directives: PositionedDirective[]): SectionOptions {
  const configs = directives.map(({ config }) => config)
  return {
    config: Object.assign({}, ...configs, mergeCredits(configs)) as SlideConfig,
    annotations: directives.filter(({ question, notes }) => question !== undefined || notes !== undefined),
    together: directives.find(({ together }) => together)?.line,
  }
}

/** Returns the last title that the directives set. */
export function findDirectiveTitle(directives: PositionedDirective[]): string | undefined {
  return directives.findLast(({ title }) => title !== undefined)?.title
}

/** Returns the last `skip`, `text` or `break` directive before a block. */
function findVisibilityDirective(
  { position }: RootContent,
  directives: PositionedDirective[],
): PositionedDirective | undefined {
  return directives.findLast(
    ({ offset, skip, text, break: breaks }) => (skip || text || breaks) && offset < (position?.start.offset ?? 0),
  )
}

/** Flags a block that `slide: skip` or `slide: text` keeps off the slides. */
export function markIfSkipped(block: RootContent, directives: PositionedDirective[]): RootContent {
  const { skip, text: isTextOnly } = findVisibilityDirective(block, directives) ?? {}
  return skip || isTextOnly ? withData(block, { skipped: true, ...(skip && { private: true }) }) : block
}

/** Marks the first block after each `pause` directive. */
function markPauses(blocks: RootContent[], directives: PositionedDirective[]): RootContent[] {
  const offsets = directives.filter(({ pause }) => pause).map(({ offset }) => offset)
  return blocks.map(block => {
    const isPast = (offset: number) => !block.data?.footnote && offset <= (block.position?.start.offset ?? -1)
    const count = offsets.findLastIndex(isPast) + 1
    offsets.splice(0, count)
    return count > 0 ? withData(block, { follows: 'pause' }) : block
  })
}

/** Splits a section at its `break` directives and applies each part's directives. */
export function splitSection(section: Section, directives: PositionedDirective[]): Section[] {
  const parts: { opens?: PositionedDirective; blocks: RootContent[]; marks: PositionedDirective[] }[] = [
    { blocks: [], marks: [] },
  ]
  for (const opens of directives.filter(directive => directive.break)) parts.push({ opens, blocks: [], marks: [] })
  const findPart = (offset: number) => parts.findLast(({ opens }) => !opens || opens.offset <= offset)!
  let last = parts[0]!
  for (const block of markPauses(section.blocks, directives)) {
    // A footnote is defined elsewhere in the file, but stays with the block that refers to it.
    if (!block.data?.footnote) last = findPart(block.position?.start.offset ?? 0)
    last.blocks.push(markIfSkipped(block, directives))
  }
  directives.forEach(directive => findPart(directive.offset).marks.push(directive))
  const filled = parts.filter(({ blocks, opens }) => !opens || blocks.length > 0)
  return filled.map(({ opens, blocks, marks: partDirectives }, i): Section => {
    const title = findDirectiveTitle(partDirectives)
    return {
      ...section,
      ...mergeDirectives(partDirectives),
      ...(title === undefined ? {} : { title: [createText(title)], isNamed: true }),
      ...(opens
        ? { id: title === undefined ? section.id : `${section.id}/${i + 1}`, anchors: [], firstLine: opens.line }
        : {}),
      hasChildren: section.hasChildren && i === filled.length - 1,
      isContinued: i > 0,
      blocks,
    }
  })
}

/** Removes sections with nothing to show. Their text goes to the notes of the previous section or the cover. */
export function removeSkippedSections(sections: Section[], cover: SectionOptions): Section[] {
  const remaining: Section[] = []
  for (const section of sections) {
    const before = remaining.at(-1)
    const { blocks, title, isContinued, firstLine, annotations } = section
    // An empty paragraph only holds an anchor.
    const isVisible = (block: RootContent) =>
      !block.data?.skipped && !(block.type === 'paragraph' && toPlainText(block) === '' && !isImageBlock(block))
    if (!blocks.some(({ data }) => data?.skipped) || blocks.some(isVisible)) {
      remaining.push(section)
      continue
    }
    const isPrivate = blocks.every(({ data }) => data?.private)
    const heading = {
      ...createParagraph([{ type: 'strong', children: title }]),
      ...(isPrivate && { data: { private: true } }),
    }
    const notes = [...(isContinued ? [] : [heading]), ...blocks]
    ;(before ?? cover).annotations.push({ config: {}, notes, line: firstLine, offset: 0 }, ...annotations)
  }
  return remaining
}
