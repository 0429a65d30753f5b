/** Estimates the width of a scene's text. Browsers load it too. */
export { measureText } from './src/measure-text.ts'
