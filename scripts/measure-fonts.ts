import type { Font } from 'fontkit'
import type { WidthTable } from '#compiler/measure'
import { createRequire } from 'node:module'
import { dirname, join } from 'node:path'
import * as fontkit from 'fontkit'
import { opticalSizes } from '#compiler/measure'

/** Font files by script, most common first. If two contain a character, the first wins. */
const scripts = ['latin', 'latin-ext', 'cyrillic', 'greek', 'vietnamese', 'cyrillic-ext', 'greek-ext']

/** The weights that slides and diagrams use. */
const families = {
  sans: {
    package: '@fontsource-variable/inter',
    axes: 'opsz',
    weights: [400, 500, 560, 600, 640, 680],
    sizes: opticalSizes,
  },
  serif: { package: '@fontsource-variable/newsreader', axes: 'opsz', weights: [400, 460], sizes: [32] },
  mono: { package: '@fontsource-variable/jetbrains-mono', axes: 'wght', weights: [400, 450], sizes: [14] },
} as const

const require = createRequire(import.meta.url)

function openFonts({ package: name, axes }: (typeof families)[keyof typeof families]): Font[] {
  const folder = join(dirname(require.resolve(`${name}/package.json`)), 'files')
  const stem = name.split('/')[1]!
  return scripts.flatMap(script => {
    try {
      return [fontkit.openSync(join(folder, `${stem}-${script}-${axes}-normal.woff2`))]
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return []
      throw error
    }
  })
}

/**
 * fontkit's `getVariation` can't read WOFF2 tables. Reading one glyph decompresses them, and a clone of the font with
 * its own coordinates then gives the widths for that weight and size.
 */
function withCoordinates(font: Font, axisValues: Record<string, number>): Font {
  font.glyphForCodePoint(32)
  const { _variationProcessor, ...descriptors } = Object.getOwnPropertyDescriptors(font) as PropertyDescriptorMap
  const coordinates = font.fvar?.axis.map(axis => axisValues[axis.axisTag] ?? axis.defaultValue)
  return Object.create(Object.getPrototypeOf(font), {
    ...descriptors,
    _glyphs: { value: {}, writable: true },
    variationCoords: { value: coordinates ?? null },
  }) as Font
}

/** Measures every character of a family, in each weight and optical size. */
export function measureFamily(name: keyof typeof families): WidthTable[keyof WidthTable] {
  const { weights, sizes } = families[name]
  const faces = weights.flatMap(weight => sizes.map(size => ({ weight, size })))
  const rows = new Map<string, number>()
  const byCharacter = new Map<number, number>()
  for (const font of openFonts(families[name])) {
    const instances = faces.map(({ weight, size }) => withCoordinates(font, { wght: weight, opsz: size }))
    for (const character of font.characterSet.filter(one => !byCharacter.has(one))) {
      const row = instances
        .map(instance => Math.round((instance.glyphForCodePoint(character).advanceWidth / font.unitsPerEm) * 2048))
        .join()
      if (!rows.has(row)) rows.set(row, rows.size)
      byCharacter.set(character, rows.get(row)!)
    }
  }
  const runs: [first: number, count: number, row: number][] = []
  for (const [character, row] of [...byCharacter].sort(([one], [other]) => one - other)) {
    const last = runs.at(-1)
    if (last && last[2] === row && last[0] + last[1] === character) last[1]++
    else runs.push([character, 1, row])
  }
  return {
    faces: faces.map(({ weight, size }) => `${weight} ${size}`),
    rows: [...rows.keys()].map(row => row.split(',').map(Number)),
    runs,
  }
}
