/** Adds up numbers. */
export { sum } from './src/model/sum.ts'
