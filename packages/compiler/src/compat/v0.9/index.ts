/** The entry of the bundle. */
import type { findHiddenParts as findNow } from './find-hidden-parts.ts'

/** With `require`, the bundler sets up the old compiler at the first call, instead of at every start. */
export function findHiddenParts(...input: Parameters<typeof findNow>): ReturnType<typeof findNow> {
  // eslint-disable-next-line ts/no-require-imports
  return require('./find-hidden-parts.ts').findHiddenParts(...input)
}
