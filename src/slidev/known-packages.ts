import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { createRequire } from 'node:module'
import { dirname, join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { isWithin, projectRoot } from '../files.ts'
import { claimPrepared } from './prepared-packages.ts'

const require = createRequire(import.meta.url)

export const packages: string[] = [
  'intl-messageformat',
  'devalue',
  'yaml',
  'fast-json-patch',
  '@noble/hashes/sha2.js',
  'uqr',
  'fflate',
  'leven',
]
const fonts = ['@fontsource-variable/inter', '@fontsource-variable/jetbrains-mono']

/** Where a package stands. For its folder Vite takes what browsers get: Node's own entry may be another file. */
function placeOf(name: string): string {
  const file = fileURLToPath(import.meta.resolve(name))
  const folder = join('node_modules', name) + sep
  return /^(?:@[^/]+\/)?[^/]+$/.test(name) ? file.slice(0, file.lastIndexOf(folder) + folder.length - 1) : file
}

/**
 * The packages that slides and running clusters import by themselves. Vite would find them only when such a slide is
 * first asked for, prepare them and reload every page, in the middle of a talk. A deck in another folder
 * doesn't see them: it is told where they are, as Slidev does with its own.
 *
 * Installed, Podium stands beside its packages:
 * Vite is told that it may serve the fonts, and to keep what it prepares in the user's cache.
 */
export function knownPackages(options: Pick<ResolvedSlidevOptions, 'userRoot' | 'mode'>): Plugin {
  const alias = isWithin(projectRoot, options.userRoot)
    ? []
    : packages.map(find => ({ find, replacement: placeOf(find) }))
  const cacheDir = claimPrepared(options)
  const allow = [...fonts.map(font => dirname(require.resolve(`${font}/package.json`))), cacheDir]
  return {
    name: 'podium:known-packages',
    config: () => ({
      resolve: { alias },
      optimizeDeps: { include: packages },
      server: { fs: { allow } },
      cacheDir,
    }),
  }
}
