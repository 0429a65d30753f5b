/** Writes the markup that pages share. */
export { escapeHtml, renderMetaTags } from './src/build/meta-tags.ts'
export type { PagePicture, PageStep, SceneExtras } from './src/build/reading-view/page-picture.ts'
export type { OfferedExercise } from './src/build/reading-view/page.ts'
export type { ReadableScene } from './src/build/reading-view/scene-svg.ts'
export { getStandaloneColourCss, renderStepSvg } from './src/build/reading-view/scene-svg.ts'
