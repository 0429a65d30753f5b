import type { Slide } from '../model/slide.ts'
import type { TransformContext } from './transform-context.ts'
import { reportNoteClicks } from './checks/report-note-clicks.ts'
import { applyLayouts } from './fit/apply-layouts.ts'
import { addFootnotes, reserveFootnoteSpace } from './fit/footnotes.ts'
import { splitToFit } from './fit/split-to-fit.ts'
import { resolveLinks } from './links/resolve-links.ts'
import { assignRouteAliases } from './links/route-aliases.ts'
import { showLinkAddresses } from './links/show-link-addresses.ts'
import { hyphenateAliases } from './migrations/hyphenate-aliases.ts'
import { followEditedDeck } from './selection/follow-edited-deck.ts'
import { selectShortVersion } from './selection/select-short-version.ts'
import { trimToDuration } from './selection/trim-to-duration.ts'
import { addDividers } from './slides/add-dividers.ts'
import { addDrawingCues } from './slides/captions.ts'
import { insertCustomSlides } from './slides/custom-slides.ts'
import { estimateMinutes } from './slides/estimate-minutes.ts'
import { finalizeSlides } from './slides/finalize-slides.ts'
import { addItemClicks } from './slides/incremental-list-clicks.ts'
import { applyLeadIns, checkLeadIns } from './slides/lead-ins.ts'
import { markOwnSlides } from './slides/mark-own-slides.ts'
import { addBlockClicks } from './slides/pauses.ts'
import { removeFalseCounts } from './slides/remove-false-counts.ts'
import { removeMismatchedScripts } from './slides/remove-mismatched-scripts.ts'
import { replaceBareHeadings } from './slides/replace-bare-headings.ts'
import { attachSlideDirectives, mergeWithNextSlide } from './slides/single-slide-directives.ts'
import { inheritClocks } from './slides/timing.ts'
import { arrangeTitleSlides } from './title-slides/arrange-title-slides.ts'
import { endWithTakeaways } from './title-slides/ending.ts'
import { numberAliases } from './titles/number-parts.ts'
import { repeatLabelTitles } from './titles/repeat-label-titles.ts'
import { repeatSummaries } from './titles/repeat-summaries.ts'

export type SlideTransform = (slides: Slide[], context: TransformContext) => Slide[]

/** The steps from draft slides to final slides, in order. */
export const SLIDE_TRANSFORMS: readonly SlideTransform[] = [
  removeMismatchedScripts,
  endWithTakeaways,
  mergeWithNextSlide,
  splitToFit,
  attachSlideDirectives,
  reserveFootnoteSpace,
  numberAliases,
  checkLeadIns,
  markOwnSlides,
  estimateMinutes,
  followEditedDeck,
  trimToDuration,
  finalizeSlides,
  repeatLabelTitles,
  repeatSummaries,
  showLinkAddresses,
  addDividers,
  applyLayouts,
  addFootnotes,
  addItemClicks,
  addBlockClicks,
  addDrawingCues,
  inheritClocks,
  selectShortVersion,
  insertCustomSlides,
  addKickers,
  removeFalseCounts,
  assignRouteAliases,
  replaceBareHeadings,
  hyphenateAliases,
  arrangeTitleSlides,
  applyLeadIns,
  resolveLinks,
  reportNoteClicks,
]

/** Shows the section names above the title instead of in the footer. */
function addKickers(slides: Slide[], { article }: TransformContext): Slide[] {
  if (article.meta.bareHeadings !== 'kicker') return slides
  return slides.map(slide => ({ ...slide, props: { ...slide.props, kicker: true } }))
}
