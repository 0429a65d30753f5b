export { listSlideDrawings } from './src/layout/checks/report-drawings.ts'
export { countSlideClicks } from './src/layout/slides/count-clicks.ts'
export { countScriptWords } from './src/layout/slides/time-script.ts'
export { getIllustrationKey } from './src/model/illustration-types.ts'
export { hasOutlineName, OUTLINE_SUFFIX } from './src/model/outline-name.ts'
export { findNodes } from './src/model/tree.ts'
export type { Allowlist } from './src/outline/answer/allowlist.ts'
export { createAllowlist } from './src/outline/answer/allowlist.ts'
export { listEmptyDrawingLines } from './src/outline/answer/empty-drawings.ts'
export { findRemarks, findScaffolding } from './src/outline/answer/find-scaffolding.ts'
export { listOutlineRequests } from './src/outline/answer/list-outline-requests.ts'
export { markUnverified } from './src/outline/answer/mark-unverified.ts'
export type { Answer } from './src/outline/answer/read-answer.ts'
export { END_MARKER, findPlainMessage, readAnswer } from './src/outline/answer/read-answer.ts'
export { isRedrawnChart } from './src/outline/answer/redrawn-charts.ts'
export { listRemarks } from './src/outline/answer/remarks.ts'
export type { Refusal, RefusalFinder, Removal } from './src/outline/answer/restrict-answer.ts'
/** Outlines: slides in the author's own words, which cite an article and are checked against it. */
export type { CitedArticle, CitedArticleOptions } from './src/outline/cited-article.ts'
export { readCitedArticle } from './src/outline/cited-article.ts'
export type { OutlineDeck } from './src/outline/compile-outline.ts'
export { compileOutline } from './src/outline/compile-outline.ts'
export { createOutlinePrompt, DEFAULT_MINUTES, getScriptWordTarget } from './src/outline/create-prompt.ts'
export { createStarterOutline } from './src/outline/create-starter.ts'
export { delimitPromptText } from './src/outline/delimit-prompt-text.ts'
export { findBlockName } from './src/outline/drawing-names.ts'
export { listOutlineCodeLanguages, listOutlineImages } from './src/outline/list-outline-passages.ts'
export type { SlideSummary } from './src/outline/list-slides.ts'
export { listSlides } from './src/outline/list-slides.ts'
export type { Outline } from './src/outline/read-outline.ts'
export { hasCitations, listAdditions, readOutline } from './src/outline/read-outline.ts'
export { BARS_HINT } from './src/outline/report-near-misses.ts'
export { reviewLines } from './src/outline/review.ts'
export type { Rejection } from './src/outline/revision/check-edits.ts'
export type { Draft, DraftSection, FormattedDraft, SlideNumbers } from './src/outline/revision/draft.ts'
export { findSectionIndex, isPlaceholder } from './src/outline/revision/draft.ts'
export {
  formatDraft,
  formatDrawing,
  formatNumberedDraft,
  formatPublicDraft,
} from './src/outline/revision/format-draft.ts'
export { listChangedKeys } from './src/outline/revision/frontmatter-fields.ts'
export { getStatus } from './src/outline/revision/get-status.ts'
export { listLostBlocks, listLostDirectives } from './src/outline/revision/list-losses.ts'
export { INCOMPLETE_ANSWER, mergeAnswer } from './src/outline/revision/merge-answer.ts'
export { numberSlides } from './src/outline/revision/number-slides.ts'
export type { AuthorDrawingReader } from './src/outline/revision/read-draft.ts'
export { readDraft } from './src/outline/revision/read-draft.ts'
export { hasNewScript } from './src/outline/revision/section-scripts.ts'
export {
  describeOmission,
  findVersion,
  isUnchangedIn,
  restoreSections,
  selectShownDrawings,
} from './src/outline/revision/section-versions.ts'
export { createMergeVerifier } from './src/outline/revision/verify-merge.ts'
export type { StandaloneOutline } from './src/outline/standalone-reading.ts'
export { buildStandaloneReading, EMPTY_ARTICLE } from './src/outline/standalone-reading.ts'
export { findScripts } from './src/parse/speaker-notes/find-scripts.ts'
