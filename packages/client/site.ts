/** What the pages of a site share: links, preferences and progress. */
export type { ArticleTexts } from './src/site/article-texts.ts'
export { ARTICLE_TEXTS_META } from './src/site/article-texts.ts'
export { formatUnitTitle, getExerciseLink, getLinks, getReadingLink, TABS } from './src/site/links.ts'
export type { View } from './src/site/page-state.ts'
export { getPageState, HEADER_ID, openResults, resolveSiteUrl, subscribe } from './src/site/page-state.ts'
export { getDownloadName, getPdfName } from './src/site/pdf-names.ts'
export { chooseLanguage, COLOUR_SCHEME_KEY } from './src/site/preferences.ts'
export type { ExerciseProgress } from './src/site/progress.ts'
export { formatDate, getWorkKey, readProgress, resetProgress, setPlace, updateProgress } from './src/site/progress.ts'
export type { SearchIndex } from './src/site/search.ts'
export type {
  AliasGroup,
  Chapter,
  ExerciseEntry,
  LessonContents,
  SearchPassage,
  SearchStep,
  Section,
  SiteData,
  TableOfContents,
  Unit,
} from './src/site/table-of-contents.ts'
export { enableOfflineCache } from './src/slide-viewer/offline-cache.ts'
