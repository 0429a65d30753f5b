/** A picture can be redrawn under the same tag, so only a deck's revision shows that its edits are for the old steps. */
import type { MergeBase } from '../deck/merge/merge-base.ts'
import type { SlideOutcome } from '../deck/merge/merge-slide.ts'
import type { SplitSlide } from '../deck/merge/slide-parts.ts'
import { splitAtClicks } from '#compiler/notes'
import migrations from '#extension/migrations'
import { BODY, getPartText, listDifferentParts, NOTE, takeParts } from '../deck/merge/slide-parts.ts'
import { readCaptionIds } from '../slidev/read-component-tags.ts'

const REDRAWS = migrations.redrawsInPlace ?? []
export const PICTURE_REVISION = REDRAWS.length

const STEP_PARTS = [NOTE, 'captions', 'keyStep', 'clock', 'clicks']
const RE_OWN_CLICKS = /v-?(?:click|after|switch|mark|motion)|\$clicks/i

/** A title or a paragraph fits any steps, but a click or a prop such as `captions` may not. */
function hasStepEdits(merged: SplitSlide, generated: SplitSlide | undefined): boolean {
  if (!generated) return STEP_PARTS.some(name => merged.parts.has(name))

  const body = getPartText(merged, BODY)
  const tag = getPartText(generated, BODY).split('\n').at(-1)!
  const hasOwnParts = listDifferentParts(merged, generated).some(name => STEP_PARTS.includes(name))
  return hasOwnParts || RE_OWN_CLICKS.test(body) || !body.includes(tag)
}

/** The article's note has a marker for each of the picture's clicks. */
function hasDeadClicks(merged: SplitSlide, generated: SplitSlide): boolean {
  const [clicks = 0] = JSON.parse(merged.parts.get('clicks')?.value ?? '[]') as number[]
  const pictureClicks = splitAtClicks(getPartText(generated, NOTE)).at(-1)!.click
  return clicks > pictureClicks && !RE_OWN_CLICKS.test(getPartText(merged, BODY))
}

/** Marks a slide whose edits are for a picture that has been redrawn since, and removes clicks that would do nothing. */
export function followRedraws(outcome: SlideOutcome, generated: SplitSlide | undefined, base: MergeBase): SlideOutcome {
  const { merged } = outcome
  const redrawn = REDRAWS.slice(base.pictureRevision).flat()
  if (!merged || !readCaptionIds(getPartText(merged, BODY)).some(id => redrawn.includes(id))) return outcome

  const hasLostClicks = generated !== undefined && hasDeadClicks(merged, generated)
  const kept = hasLostClicks ? takeParts(merged, generated, ['clicks']) : merged
  return { ...outcome, merged: kept, hasLostClicks, hasNewPicture: hasStepEdits(kept, generated) }
}
