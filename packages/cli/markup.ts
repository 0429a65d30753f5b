export type { CodeFigure } from './src/reading-view/code-figure.ts'
export type { PagePicture, PageStep, SceneExtras } from './src/reading-view/page-picture.ts'
export type { OfferedExercise } from './src/reading-view/page.ts'
export type { ReadableScene } from './src/reading-view/scene-svg.ts'
export { getStandaloneColourCss, renderStepSvg } from './src/reading-view/scene-svg.ts'
/** Writes the markup that pages share. */
export { escapeHtml, renderMetaTags } from './src/site/meta-tags.ts'
