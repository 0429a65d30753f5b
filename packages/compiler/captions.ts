/** Checks the length of a picture's caption. */
export { fitsStepCaption, LONG_CAPTION_WARNING } from './src/text/measure/fits-step-caption.ts'
