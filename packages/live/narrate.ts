/** Turns a record's facts into captions. It doesn't load kubectl. */
export { describeState } from './src/narrate/describe-click.ts'
export { narrate } from './src/narrate/narrate.ts'
export { omitPrivate } from './src/narrate/omit-private.ts'
export type { Statement } from './src/narrate/statement.ts'
export { createStatement } from './src/narrate/statement.ts'
export { toCaption } from './src/narrate/to-caption.ts'
