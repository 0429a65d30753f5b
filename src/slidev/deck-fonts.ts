import type { ResolvedSlidevOptions } from '@slidev/types'
import type { Plugin } from 'vite'
import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { mkdir, readdir, readFile, writeFile } from 'node:fs/promises'
import { basename, dirname, extname, join, relative, resolve, sep } from 'node:path'
import subsetFont from 'subset-font'
import { fileOf } from '../files.ts'

/** Where the words come from that slides show beside an article's. */
const SOURCES = ['components', 'src/components', 'src/scenes', 'src/slidev/layouts', 'talk', 'snippets']
const TEXTS = ['.json', '.svg', '.ts', '.txt', '.vue', '.yaml']

/**
 * OpenType features that text on slides has:
 * kerning and marks, figures of one width, and what letters need beside each other, except in code.
 */
const FEATURES = ['ccmp', 'kern', 'locl', 'mark', 'mkmk', 'tnum']
const PROSE = 'calt'

/** The weights that the styles ask for; the large thin number of a section is a face of its own, for digits. */
const WEIGHTS = { min: 400, max: 720 }
const THIN = { weight: 240, characters: '0123456789' }

function isMono(file: string): boolean {
  return basename(file).includes('mono')
}

async function sourceTexts(): Promise<string[]> {
  const folders = await Promise.all(SOURCES.map(async (name) => {
    const entries = await readdir(fileOf(name), { recursive: true, withFileTypes: true }).catch(() => [])
    return entries
      .filter(entry => entry.isFile() && TEXTS.includes(extname(entry.name)))
      .map(entry => join(entry.parentPath, entry.name))
  }))
  return Promise.all(folders.flat().map(path => readFile(path, 'utf8')))
}

/**
 * Every character of some texts, in both cases since styles may change it, and all of ASCII, of which numbers and names
 * are made.
 */
export function charactersOf(texts: string[]): Set<number> {
  const found = new Set(Array.from({ length: 95 }, (_, index) => index + 32))
  for (const character of new Set(texts.flatMap(text => [...new Set(text)]))) {
    for (const written of character + character.toUpperCase() + character.toLowerCase())
      found.add(written.codePointAt(0)!)
  }
  return new Set([...found].filter(character => character >= 32))
}

/** The numbers within a CSS `unicode-range`, such as `U+0000-00FF,U+0131`, that are among those given. */
function within(range: string, characters: Set<number>): number[] {
  const spans = range.split(',').map((span) => {
    const [from, to] = span.trim().replace(/^U\+/i, '').split('-')
    return [Number.parseInt(from!, 16), Number.parseInt(to ?? from!, 16)] as const
  })
  return [...characters]
    .filter(character => spans.some(([from, to]) => character >= from && character <= to))
    .sort((a, b) => a - b)
}

/**
 * Cuts the fonts of a built site down to the characters that its slides can show: a tenth of their size or less.
 * A face without any of them goes. Whatever else a reader gets to see is drawn in the fonts of the reader's system.
 */
export function deckFonts({ data }: Pick<ResolvedSlidevOptions, 'data'>): Plugin {
  let cache: string
  let characters: Promise<Set<number>> | undefined

  async function cut(file: string, wanted: number[], weight: number | typeof WEIGHTS): Promise<string> {
    const text = String.fromCodePoint(...wanted)
    const keepFeatures = isMono(file) ? FEATURES : [...FEATURES, PROSE]
    const source = await readFile(file)
    const key = createHash('sha256')
      .update(source)
      .update(JSON.stringify([text, weight, keepFeatures]))
      .digest('hex')
      .slice(0, 12)
    const path = join(cache, `${basename(file, '.woff2')}-${key}.woff2`)
    if (!existsSync(path)) {
      const font = await subsetFont(source, text, {
        targetFormat: 'woff2',
        keepFeatures,
        variationAxes: { wght: weight },
      })
      await mkdir(cache, { recursive: true })
      await writeFile(path, font)
    }
    return path
  }

  return {
    name: 'podium:deck-fonts',
    apply: 'build',
    enforce: 'pre',
    configResolved(config) {
      cache = resolve(config.cacheDir, 'podium-fonts')
    },
    load: {
      filter: { id: /\/@fontsource-variable\/[^?]+\.css$/ },
      async handler(id) {
        characters ??= sourceTexts().then(texts =>
          charactersOf([...data.slides.map(({ source }) => source.raw), ...texts]))
        const folder = dirname(id)
        const faces = (await readFile(id, 'utf8')).match(/@font-face\s*\{[^}]*\}/g) ?? []
        const left = new Set(await characters)
        const rules: string[] = []
        // Where ranges overlap, the face that comes last is asked first.
        for (const face of faces.toReversed()) {
          const file = join(folder, /url\(([^)]+)\)/.exec(face)![1]!)
          const wanted = within(/unicode-range:\s*([^;]+)/.exec(face)![1]!, left)
          wanted.forEach(character => left.delete(character))
          const isUpright = !/font-style:\s*italic/.test(face) && !isMono(file)
          const digits = isUpright
            ? wanted.filter(character => THIN.characters.includes(String.fromCodePoint(character)))
            : []
          for (const [among, weight] of [[wanted, WEIGHTS], [digits, THIN.weight]] as const) {
            if (among.length === 0)
              continue
            const url = relative(folder, await cut(file, among, weight)).replaceAll(sep, '/')
            rules.push(
              face
                .replace(/url\([^)]+\)/, `url(${url}?no-inline)`)
                .replace(
                  /font-weight:[^;]+/,
                  `font-weight: ${typeof weight === 'number' ? weight : `${weight.min} ${weight.max}`}`,
                )
                .replace(
                  /unicode-range:[^;]+/,
                  `unicode-range: ${among.map(character => `U+${character.toString(16)}`).join(',')}`,
                ),
            )
          }
        }
        return rules.join('\n')
      },
    },
  }
}
