// Runs the clone's dist/ as an installed package would. `scripts/test.ts` builds it.
import process from 'node:process'
import { fileURLToPath } from 'node:url'

process.env.PODIUM_USE_BUNDLE = '1'
// The sources would keep replacing the bundle's cache entries, which have the same keys.
process.env.PODIUM_CACHE ??= fileURLToPath(new URL('../../../node_modules/.cache/podium/bundle', import.meta.url))

void import('../../../bin/load.js').then(({ load }) => load('packages/cli/src/podium.ts'))
