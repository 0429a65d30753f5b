import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import type { Section, SectionOptions } from '../../model/section.ts'
import {
  findDirectiveTitle,
  markIfSkipped,
  mergeDirectives,
  removeSkippedSections,
  splitSection,
} from './split-sections.ts'

export interface AppliedDirectives {
  sections: Section[]
  /** Directives for the cover and the closing slide. */
  ends: Record<'cover' | 'end', SectionOptions & { title?: string }>
  /** The content between `slide: end` and the next heading. */
  closingBlocks: RootContent[]
  /** The line of the first heading after `slide: end`, where the appendix starts. */
  appendix?: number
  /** The section that ends the talk instead of a closing slide. */
  finalClaimId?: string
}

/** Applies to each section the directives between its heading and the next. Earlier directives apply to the cover. */
export function applyDirectives(all: Section[], { directives }: Article, finalClaimId?: string): AppliedDirectives {
  const closing = finalClaimId === undefined ? directives.findIndex(({ end }) => end) : -1
  const appendix =
    closing < 0 ? undefined : all.find(({ firstLine }) => firstLine > directives[closing]!.line)?.firstLine
  const { sections, words: content } =
    closing < 0 ? { sections: all, words: [] } : extractClosingContent(all, directives[closing]!, directives)
  const belongsToClosing = ({ line }: PositionedDirective, at: number) =>
    closing >= 0 && at >= closing && line < (appendix ?? Infinity)
  const bodyDirectives = directives.filter((mark, at) => !belongsToClosing(mark, at))
  const ends = {
    cover: bodyDirectives.filter(({ line }) => line < (sections[0]?.firstLine ?? Infinity)),
    end: directives.filter(belongsToClosing),
  }
  const options = {
    cover: { ...mergeDirectives(ends.cover), title: findDirectiveTitle(ends.cover) },
    end: { ...mergeDirectives(ends.end), title: findDirectiveTitle(ends.end) },
  }
  const parts = sections.flatMap((section, i) =>
    splitSection(
      section,
      bodyDirectives.filter(({ line }) => line >= section.firstLine && line < (sections[i + 1]?.firstLine ?? Infinity)),
    ),
  )
  const closingBlocks = content.map(block => markIfSkipped(block, ends.end))
  return { sections: removeSkippedSections(parts, options.cover), ends: options, closingBlocks, appendix, finalClaimId }
}

/**
 * Extracts the content between `slide: end` and the next heading, for the closing slide. A heading with no
 * content before the directive gets no slide.
 */
function extractClosingContent(
  sections: Section[],
  mark: PositionedDirective,
  directives: PositionedDirective[],
): { sections: Section[]; words: RootContent[] } {
  const owner = sections.findLast(({ firstLine }) => firstLine <= mark.line)
  const isBelow = (block: RootContent) => !block.data?.footnote && (block.position?.start.offset ?? 0) > mark.offset
  const content = owner?.blocks.filter(isBelow) ?? []
  if (!owner || content.length === 0) return { sections, words: content }
  const left = { ...owner, blocks: owner.blocks.filter(block => !isBelow(block)) }
  const isIllustrated = directives.some(
    ({ line, offset, config }) =>
      line >= owner.firstLine && offset < mark.offset && (config.task ?? config.scene) !== undefined,
  )
  return {
    sections: sections.flatMap(section =>
      section !== owner ? [section] : left.blocks.length > 0 || left.hasChildren || isIllustrated ? [left] : [],
    ),
    words: content,
  }
}
