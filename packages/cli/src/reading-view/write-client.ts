import { readdir, readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { hashContent } from '#base/cache'
import { resolveProjectPath } from '#base/paths'
import { LICENSES_FILE } from '../slidev/strip-unused-client.ts'
import { createSubsetFontsPlugin, listPageCodePoints } from '../slidev/subset-fonts.ts'
import { copyCachedBuild } from '../vite/cached-build.ts'
import { buildForProduction } from '../vite/production-build.ts'

/** The reading view or the handout. */
type ClientEntry = 'read' | 'paper'

const CLIENT_FOLDER = resolveProjectPath('packages/client/src/reading-view')
const PICTURE_STYLES = 'picture-styles.css'

async function bundleClient(outDir: string, entry: ClientEntry, text: string): Promise<void> {
  await buildForProduction({
    configFile: false,
    root: CLIENT_FOLDER,
    base: './',
    logLevel: 'silent',
    publicDir: false,
    plugins: [createSubsetFontsPlugin(() => [text])],
    build: {
      license: { fileName: LICENSES_FILE },
      outDir,
      emptyOutDir: false,
      target: 'es2022',
      cssCodeSplit: false,
      // No lazy chunk is urgent, and the lists of their imports would add to the first screen.
      modulePreload: false,
      rollupOptions: {
        input: join(CLIENT_FOLDER, `${entry}.ts`),
        output: {
          // The handout is only printed, so no browser caches its script.
          entryFileNames: entry === 'paper' ? 'paper.js' : 'assets/read-[hash].js',
          assetFileNames: ({ names }) =>
            names[0]?.endsWith('.css') && names[0] !== PICTURE_STYLES
              ? `${entry}.css`
              : 'assets/[name]-[hash][extname]',
        },
      },
    },
  })
}

/** Writes a page's script, styles and fonts. The fonts are subset to the text, so only new characters need a build. */
export async function writeClient(out: string, entry: ClientEntry, text: string): Promise<void> {
  const inputs = await listPageCodePoints([text])
  await copyCachedBuild({ name: entry, inputs, build: folder => bundleClient(folder, entry, text) }, out)
}

/** Writes the reading view's styles for paper, which no script imports. Returns them, and their path in its folder. */
export async function writePrintStyles(folder: string, colourCss = ''): Promise<{ css: string; path: string }> {
  const css = (await readFile(join(CLIENT_FOLDER, 'print.css'), 'utf8')) + colourCss
  const path = `assets/print-${hashContent(css).slice(0, 8)}.css`
  await writeFile(join(folder, path), css)
  return { css, path }
}

/** Returns the paths of the reading view's script and of its pictures' styles, relative to its folder. */
export async function findReadingAssets(folder: string): Promise<{ script: string; pictureStyles: string }> {
  const names = await readdir(join(folder, 'assets'))
  const findAsset = (pattern: RegExp) => `assets/${names.find(name => pattern.test(name))}`
  return { script: findAsset(/^read-.+\.js$/), pictureStyles: findAsset(/^picture-styles-.+\.css$/) }
}
