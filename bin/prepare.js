// Builds what the package ships. `npm pack` runs it as `prepack`, and an installation from a git URL as `prepare`.
import { relative } from 'node:path'
import process from 'node:process'
import { fileURLToPath } from 'node:url'
import { ensureInstalled } from './ensure-installed.js'
import { isPackage, load } from './load.js'

const root = fileURLToPath(new URL('..', import.meta.url))
const { npm_lifecycle_event: event, npm_config_local_prefix: project = root } = process.env
// `npm ci` in a clone runs `prepare` too, but a clone needs no build.
const isOwnInstall = event === 'prepare' && relative(root, project) === ''

if (!isPackage && !isOwnInstall) {
  // For a global installation, npm hasn't installed the dependencies (https://github.com/npm/cli/issues/8440).
  void ensureInstalled({ dev: true }).then(() => load('scripts/build-package.ts'))
}
