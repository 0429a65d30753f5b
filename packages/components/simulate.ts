/** Plays and draws a component in the browser. */
export { simulateInBrowser } from './src/simulate-in-browser.ts'
