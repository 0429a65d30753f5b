import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { createRequire } from 'node:module'
import { dirname, join, sep } from 'node:path'
import { fileURLToPath } from 'node:url'
import { hashFiles } from '#base/cache'
import { isWithin, projectRoot, resolveProjectPath } from '#base/paths'
import { slidevRequire } from './slidev-packages.ts'
import { claimViteCacheDir } from './vite-cache-dir.ts'

const require = createRequire(import.meta.url)

export const CLIENT_DEPS: string[] = [
  'intl-messageformat',
  'devalue',
  'yaml',
  'fast-json-patch',
  '@noble/hashes/sha2.js',
  'uqr',
  'fflate',
  'leven',
  '@codemirror/commands',
  '@codemirror/lang-yaml',
  '@codemirror/language',
  '@codemirror/state',
  '@codemirror/view',
  '@lezer/highlight',
]
export const FONT_PACKAGES: string[] = ['inter', 'jetbrains-mono', 'newsreader'].map(
  name => `@fontsource-variable/${name}`,
)

/** Vite serves any module that a page imports, but a file that a style sheet links to only from an allowed folder. */
function listFontFolders(): string[] {
  // Slidev's addon imports the style sheet of its own KaTeX, which needn't be our copy.
  const addonRequire = createRequire(slidevRequire.resolve('@slidev/addon-katex/package.json'))
  const katexStyles = addonRequire.resolve('katex/dist/katex.min.css')
  return [
    ...FONT_PACKAGES.map(font => dirname(require.resolve(`${font}/package.json`))),
    join(dirname(katexStyles), 'fonts'),
  ]
}

/** Resolves a bare package name to its folder, so that Vite picks the browser entry rather than Node's. */
function resolvePackagePath(name: string): string {
  const file = fileURLToPath(import.meta.resolve(name))
  const folder = join('node_modules', name) + sep
  return /^(?:@[^/]+\/)?[^/]+$/.test(name) ? file.slice(0, file.lastIndexOf(folder) + folder.length - 1) : file
}

/**
 * Pre-bundles the packages that slides and live clusters import. Vite would otherwise discover them when such a slide
 * is first opened and reload every window mid-talk. A deck outside the project can't resolve them, so they are aliased,
 * as Slidev does with its own.
 * An installed Podium is a sibling of its dependencies, so this also lets Vite serve the fonts and moves its cache to
 * the user's cache folder.
 */
export function createClientDepsPlugin(options: Pick<ResolvedSlidevOptions, 'userRoot' | 'mode'>): Plugin {
  const alias = isWithin(projectRoot, options.userRoot)
    ? []
    : CLIENT_DEPS.map(find => ({ find, replacement: resolvePackagePath(find) }))
  const cacheDir = claimViteCacheDir(options)
  const packagesHash = hashFiles(['package.json', 'package-lock.json'].map(resolveProjectPath))
  const allow = [...listFontFolders(), cacheDir]
  return {
    name: 'podium:client-deps',
    config: () => ({
      resolve: { alias },
      // Vite finds no lockfile near a temporary deck. Plugin names are part of its cache key, so an upgrade bundles again.
      optimizeDeps: {
        include: CLIENT_DEPS,
        rolldownOptions: { plugins: [{ name: `podium:packages-${packagesHash}` }] },
      },
      server: { fs: { allow } },
      cacheDir,
    }),
  }
}
