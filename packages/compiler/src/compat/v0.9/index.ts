/** The entry of the bundle. */
import type { resolveHiddenParts as resolveNow } from './resolve-hidden-parts.ts'

/** With `require`, the bundler sets up the old compiler at the first call, instead of at every start. */
export function resolveHiddenParts(...input: Parameters<typeof resolveNow>): ReturnType<typeof resolveNow> {
  // eslint-disable-next-line ts/no-require-imports
  return require('./resolve-hidden-parts.ts').resolveHiddenParts(...input)
}
