/** The renderer's fonts are dependencies, so it is served with the installed files. Copies would add 1.5 MB to the package. */
import type { Plugin } from 'vite'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import { FONT_PACKAGES } from '../../../slidev/client-deps.ts'

const FONT_FOLDERS = [
  ...FONT_PACKAGES.map(name => ({ name, folder: 'files' })),
  { name: 'katex', folder: 'dist/fonts' },
]

/** Moves the URL of each installed font to `PACKAGE/FOLDER/NAME`, and leaves the file out of the build. */
export function createInstalledFontsPlugin(): Plugin {
  const urls = listInstalledFontFolders().map(([url]) => url)

  return {
    name: 'podium:installed-fonts',
    outputOptions: options => ({
      ...options,
      assetFileNames({ originalFileNames: [source = ''] }) {
        const url = urls.find(url => source.includes(`/${url}`))
        return url ? `${url}[name][extname]` : 'assets/[name]-[hash][extname]'
      },
    }),
    generateBundle(_, bundle) {
      for (const file of Object.keys(bundle)) {
        if (urls.some(url => file.startsWith(url))) delete bundle[file]
      }
    },
  }
}

/** Lists the folders of those fonts, each with its URL relative to the renderer's. */
export function listInstalledFontFolders(): [url: string, folder: string][] {
  const require = createRequire(import.meta.url)
  return FONT_FOLDERS.map(({ name, folder }) => [
    `${name}/${folder}/`,
    join(dirname(require.resolve(`${name}/package.json`)), folder),
  ])
}
