import type { SharedWord } from './find-harmless-edits.ts'
import type { HiddenText } from './hidden-text.ts'
import type { SlideVersions } from './match-slides.ts'
import type { MergeBase } from './merge-base.ts'
import type { SplitSlide } from './slide-parts.ts'
import { findExposingSlides, findRestoredSlides, findRestoredText } from './find-exposing-slides.ts'
import { findHarmlessEdits } from './find-harmless-edits.ts'
import { RE_PODIUM_COMMENT } from './hidden-text.ts'
import { resetSlide } from './merge-slide.ts'

interface HidingOutcome {
  /** The slides that take the article's version. */
  exposing: Map<SlideVersions, SplitSlide | undefined>
  /** The edited slides that only just escape that, with the words that they share with a new comment. */
  spared: Map<SlideVersions, SharedWord[]>
  /** The hidden lines to store. One whose words stay in an edit isn't, so that every merge reports it. */
  recorded: HiddenText[]
}

/** `texts` has the checksum of each slide that the article gives now. */
export function applyHiding(
  slides: SlideVersions[],
  hidden: HiddenText[],
  base: MergeBase,
  texts: MergeBase['texts'],
): HidingOutcome {
  const newlyHidden = hidden.filter(line => !base.hidden.has(line.checksum) && !RE_PODIUM_COMMENT.test(line.text))
  const unchangedIds = [...texts.keys()].filter(id => texts.get(id) === base.texts.get(id))

  const suspects = findExposingSlides(slides, newlyHidden)
  const harmless = findHarmlessEdits(slides, newlyHidden, suspects, unchangedIds)
  const restored = [...findRestoredSlides(slides, hidden), ...findRestoredText(slides, hidden)]
  for (const slide of restored) harmless.delete(slide)

  const spared = new Map([...harmless].filter(([slide]) => resetSlide(slide, suspects.get(slide)).hasLostEdits))
  const repeated = new Set([...spared.values()].flat().map(({ line }) => line))

  return {
    exposing: new Map([
      ...restored.map(slide => [slide, slide.generated] as const),
      ...[...suspects].filter(([slide]) => !harmless.has(slide)),
    ]),
    spared,
    recorded: hidden.filter(line => !repeated.has(line)),
  }
}
