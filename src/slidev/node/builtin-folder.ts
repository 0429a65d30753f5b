import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'

/** Returns the folder of Slidev's built-in components. */
export function resolveBuiltinFolder(): string {
  return join(dirname(createRequire(import.meta.url).resolve('@slidev/client/package.json')), 'builtin')
}
