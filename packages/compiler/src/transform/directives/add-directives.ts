import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import { getStartLine, withData } from '../../model/nodes.ts'

/** Adds generated directives to those of the author, in source order. */
export function addDirectives(article: Article, added: PositionedDirective[]): Article {
  return { ...article, directives: [...article.directives, ...added].sort((a, b) => a.offset - b.offset) }
}

/** Moves the speaker notes into the directive list, from which each reaches the slide at its position. */
export function convertNotesToDirectives(article: Article): Article {
  const notes = article.speakerNotes.map((block): PositionedDirective => ({
    config: {},
    notes: [withData(block, { isSpeakerNote: true })],
    line: getStartLine(block, article),
    offset: block.position?.start.offset ?? 0,
  }))
  return addDirectives({ ...article, speakerNotes: [] }, notes)
}

/**
 * Whether `slide: end` is between two blocks. The second one then belongs to the closing slide, and a generated heading
 * before it would start an appendix.
 */
export function hasEndBetween(before: RootContent | undefined, after: RootContent, { directives }: Article): boolean {
  const offset = directives.find(({ end }) => end)?.offset ?? -1
  return (before?.position?.start.offset ?? Infinity) < offset && offset < (after.position?.start.offset ?? 0)
}
