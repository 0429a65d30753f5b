import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import { getStartLine, withData } from '../../model/nodes.ts'
import { addDirectives } from './add-directives.ts'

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
