/** A cluster's components and their connections. Every deck loads it. */
export { actors, connections } from './src/frames/actors.ts'
