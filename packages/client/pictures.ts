/** The steps of a picture, for every output. */
export { addDrawing, parseDrawing } from './src/drawing-registry.ts'
export { listPhotoUrls, replacePhotoUrls } from './src/photo-urls.ts'
export type { ChoiceFeedback, FeedbackByChoice } from './src/picture-choices.ts'
export { enableChoices } from './src/picture-choices.ts'
export type { PictureStep, StepPlayer, StepView } from './src/picture-steps.ts'
export { findStillStep, getStepId, listPrintedSteps } from './src/picture-steps.ts'
export { parseCaptions } from './src/slide/parse-captions.ts'
