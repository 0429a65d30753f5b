import type { RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { PositionedDirective } from '../../model/directive.ts'
import { getStartLine } from '../../model/nodes.ts'
import { addDirectives } from './add-directives.ts'

/** Moves the speaker notes into the directive list, from which each reaches the slide at its position. */
export function convertNotesToDirectives(article: Article): Article {
  const notes = article.speakerNotes.map((block): PositionedDirective => ({
    config: {},
    notes: [{ ...block, data: { ...block.data, isSpeakerNote: true } } as RootContent],
    line: getStartLine(block, article),
    offset: block.position?.start.offset ?? 0,
  }))
  return addDirectives({ ...article, speakerNotes: [] }, notes)
}
