import type { PartChecksums } from './merge-base.ts'
import type { SplitSlide } from './slide-parts.ts'
import { PASSAGE_RULE } from '#compiler/notes'
import { replaceRedrawnPictures } from '../../migrations/replace-redrawn-pictures.ts'
import { listPictureIds } from './list-picture-ids.ts'
import { matchesBase } from './merge-base.ts'
import { BODY, getPartText, NOTE } from './slide-parts.ts'

/** What depends on a picture's steps. The note has the clicks' cues, and the title goes with the body's heading. */
const STEP_PARTS = [NOTE, 'title', 'captions', 'keyStep', 'clock', 'clockSays']

const RE_STEP = /^[ \t]*%% step\b/gm

function getBody(slide: SplitSlide): string {
  return getPartText(slide, BODY)
}

function hasSameSteps(body: string, generated: SplitSlide): boolean {
  const ids = listPictureIds(body).flat()
  const generatedIds = listPictureIds(getBody(generated)).at(-1) ?? []
  const hasSameCount = body.match(RE_STEP)?.length === getBody(generated).match(RE_STEP)?.length
  return hasSameCount && generatedIds.every(id => ids.includes(id))
}

/** Whether an edited body stays with another picture than the article's. */
function keepsOwnPicture(edited: SplitSlide, generated: SplitSlide, base: PartChecksums): boolean {
  return !matchesBase(edited, BODY, base) && !hasSameSteps(replaceRedrawnPictures(getBody(edited)), generated)
}

/** Lists the parts that a merge must not update, because the article's are about other steps than the edited slide. */
export function listPinnedParts(edited: SplitSlide, generated: SplitSlide, base: PartChecksums): string[] {
  if (!keepsOwnPicture(edited, generated, base)) return []
  if (!matchesBase(generated, BODY, base)) return STEP_PARTS

  return getPartText(generated, NOTE).includes(PASSAGE_RULE) ? [NOTE] : []
}

/** Whether the user wrote a slide's captions or notes for a picture that the article's now replaces. */
export function isWrittenForOldPicture(edited: SplitSlide, generated: SplitSlide, base: PartChecksums): boolean {
  const hasOwnWords = ['captions', NOTE].some(name => !matchesBase(edited, name, base))
  if (!hasOwnWords || matchesBase(generated, BODY, base)) return false

  const hadPicture = listPictureIds(getBody(edited)).length > 0
  return hadPicture && !hasSameSteps(getBody(edited), generated) && !keepsOwnPicture(edited, generated, base)
}
