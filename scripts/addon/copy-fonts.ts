import { copyFile, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { resolveProjectPath } from '../../src/paths.ts'

/** The fonts in which scenes are measured. They have separate names, so that they don't override a deck's own. */
export const SCENE_FONTS = {
  sans: { family: 'Podium Inter', id: 'inter', axis: 'opsz' },
  mono: { family: 'Podium Mono', id: 'jetbrains-mono', axis: 'wght' },
}

/** Whole subsets, because props can contain any name. A browser downloads only those that a slide uses. */
const SUBSETS = ['latin-ext', 'latin']

/** Copies the fonts and their licences, and returns their `@font-face` rules. */
export async function copyFonts(outDir: string): Promise<string> {
  const rules: string[] = []
  for (const { family, id, axis } of Object.values(SCENE_FONTS)) {
    const folder = resolveProjectPath(`node_modules/@fontsource-variable/${id}`)
    const ranges: Record<string, string> = JSON.parse(await readFile(join(folder, 'unicode.json'), 'utf8'))
    await copyFile(join(folder, 'LICENSE'), join(outDir, `${id}.LICENSE`))

    for (const subset of SUBSETS) {
      const file = `${id}-${subset}-${axis}-normal.woff2`
      await copyFile(join(folder, 'files', file), join(outDir, file))
      rules.push(
        `@font-face { font-family: '${family}'; font-weight: 400 720; font-display: swap; ` +
          `src: url('./${file}') format('woff2'); unicode-range: ${ranges[subset]}; }\n`,
      )
    }
  }
  return rules.join('')
}
