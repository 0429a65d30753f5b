import type { PartChecksums } from './merge-base.ts'
import type { SplitSlide } from './slide-parts.ts'
import legacy from '#extension/captions'
import { readCaptionIds } from '../../slidev/read-component-tags.ts'
import { matchesBase } from './merge-base.ts'
import { BODY, NOTE } from './slide-parts.ts'

/** The picture, and what depends on its steps. The body has the title too, and the note has the clicks' cues. */
const PICTURE_PARTS = [BODY, NOTE, 'title', 'captions', 'keyStep', 'clock', 'clockSays']

function showsPicture({ parts }: SplitSlide, captionId: string): boolean {
  return readCaptionIds(parts.get(BODY)?.text ?? '').includes(captionId)
}

/** Lists the parts that a merge must not update: the slide has a new component, and one of them was edited by hand. */
export function listPinnedParts(edited: SplitSlide, generated: SplitSlide, base: PartChecksums): string[] {
  const captionId = legacy.getRedrawnId?.(generated.alias ?? '')
  if (!captionId || matchesBase(generated, BODY, base)) return []

  const isRedrawn = showsPicture(edited, captionId) !== showsPicture(generated, captionId)
  const isEdited = PICTURE_PARTS.some(name => !matchesBase(edited, name, base))
  return isRedrawn && isEdited ? PICTURE_PARTS : []
}
