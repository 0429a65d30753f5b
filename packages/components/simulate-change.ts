/** Plays a component again after a viewer has changed it. */
export { simulateChange } from './src/controls/simulate-change.ts'
