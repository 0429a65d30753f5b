export type { AssetRequests, IllustrationRequest } from './src/asset-requests.ts'
export { collectAssetRequests, listAssetRequests } from './src/asset-requests.ts'
export type { ReadingOptions } from './src/build-reading-view.ts'
export { buildReadingView, listCodeLanguages } from './src/build-reading-view.ts'
export { compile } from './src/compile.ts'
export { blankLines, findAffectedLines } from './src/find-affected-lines.ts'
export type { PublicIncludes } from './src/find-public-includes.ts'
export { findPublicIncludes } from './src/find-public-includes.ts'
export { checkSlideOptions } from './src/layout/check-slide-options.ts'
export { splitEvenly } from './src/layout/fit/split-evenly.ts'
export { RE_ATTRIBUTION } from './src/layout/layouts/quote.ts'
export { LAYOUT_NAMES } from './src/layout/layouts/registry.ts'
export { toLinkedPath } from './src/layout/links/download-links.ts'
export { toRouteAlias } from './src/layout/links/route-aliases.ts'
export { getSlideMinutes } from './src/layout/slides/timing.ts'
export type { ArticleDefaults, ArticleMeta } from './src/model/article-meta.ts'
export type {
  BaseArticle,
  CompileOptions,
  DownloadLink,
  DownloadLookup,
  DrawnDiagram,
  EditedSlide,
  OmittedLines,
  PublishedFile,
  SlideLookup,
  TextLookup,
} from './src/model/compile-options.ts'
export type { Deck, LinkTargets, OmittedPassage } from './src/model/deck.ts'
export type { DiagnosticCode } from './src/model/diagnostic-codes.ts'
export { DIAGNOSTIC_CODES } from './src/model/diagnostic-codes.ts'
export type { Diagnostic } from './src/model/diagnostics.ts'
export { ArticleError, formatDiagnostic } from './src/model/diagnostics.ts'
export type { Illustration } from './src/model/illustration-types.ts'
export type {
  DrawingAccess,
  DrawingLabel,
  DrawingProblem,
  DrawingSource,
  FoundDrawing,
  FoundImage,
  ImageLookup,
  PartLookup,
  PhotoLookup,
  RemoteImage,
} from './src/model/image-lookup.ts'
export { toPlainText } from './src/model/nodes.ts'
export type { OutlinePassage } from './src/model/outline-passage.ts'
export { getOutlinePassageId } from './src/model/outline-passage.ts'
export { SELECTABLE_LAYOUTS } from './src/model/selectable-layouts.ts'
export type { Slide } from './src/model/slide.ts'
export { createSectionCopier } from './src/output/copy-section.ts'
export { attachDrawingLeaks, blankAcceptedLines } from './src/output/privacy/find-file-leaks.ts'
export { findSecrets, SECRET_WARNING } from './src/output/privacy/find-secrets.ts'
export type { ReadingPassage, ReadingView } from './src/output/reading-view/create-reading-view.ts'
export { PICTURE_POSITION, QUESTION_POSITION } from './src/output/reading-view/create-reading-view.ts'
export type { CodeDecorations } from './src/output/reading-view/render-html.ts'
export { serializeDeck } from './src/output/slidev/serialize-deck.ts'
export { splitArticle } from './src/output/split-article/split-article.ts'
export { loadBibtexParser } from './src/parse/citations/bibliography.ts'
export { decodeArticle, MAX_ARTICLE_BYTES } from './src/parse/decode-article.ts'
export { parseDirective } from './src/parse/directives/parse-directive.ts'
export { splitFrontMatter } from './src/parse/frontmatter/frontmatter.ts'
export { hasPrivateText } from './src/parse/has-private-text.ts'
export type { NamedFile } from './src/parse/includes/list-named-files.ts'
export { listNamedFiles } from './src/parse/includes/list-named-files.ts'
export { describePublicSecrets, findSecretLines, isSecretFile } from './src/parse/includes/secret-files.ts'
export { findHiddenElements } from './src/parse/privacy/hidden-elements.ts'
export { readArticle, readArticleMeta } from './src/parse/read-article.ts'
export type { HiddenLine, SplitText } from './src/parse/split-hidden-text.ts'
export { splitHiddenText } from './src/parse/split-hidden-text.ts'
export { findPublicExercises } from './src/public-exercises.ts'
export { countWords } from './src/text/prose/terms.ts'
export type { ExerciseBlock } from './src/transform/directives/expand-exercises.ts'
export { findExercises } from './src/transform/directives/expand-exercises.ts'
export { truncateUrl } from './src/transform/images/resolve-images.ts'
export { listFileArguments } from './src/transform/scene-blocks/code-files.ts'
export type { SceneCommand, SceneScript } from './src/transform/scene-blocks/parse-scene-block.ts'
export { parseSceneBlock, SCENE_BLOCK, SceneBlockError } from './src/transform/scene-blocks/parse-scene-block.ts'
/** Compiles an article to a Slidev deck or a reading view. */
