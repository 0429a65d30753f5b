import type { Plugin } from 'vite'
import { readdir, readFile } from 'node:fs/promises'
import { createRequire } from 'node:module'
import { basename, dirname, extname, join } from 'node:path'
import { readCache, writeCache } from '#base/cache'
import { rethrowUnlessSystemError } from '#base/errors'
import { resolveProjectPath, toRelativeCssUrl } from '#base/paths'
import content from '#extension/content'
import { getInstallationHash } from '../installation-hash.ts'
import { getFontSubset } from './font-subset-cache.ts'

const CODE_POINTS_KEY = 'code-points.json'

const CLIENT_FOLDERS = ['diagram', 'reading-view', 'slide', 'slide-viewer', 'slidev/layouts']

/** Folders with text that slides can show in addition to the article's. */
const TEXT_FOLDERS = [
  'components',
  ...CLIENT_FOLDERS.map(name => `packages/client/src/${name}`),
  ...(content.texts ?? []),
]
const TEXT_EXTENSIONS = ['.json', '.svg', '.ts', '.txt', '.vue', '.yaml']

/** OpenType features to keep: kerning, marks and tabular figures, plus contextual alternates outside code. */
const FEATURES = ['ccmp', 'kern', 'locl', 'mark', 'mkmk', 'tnum']
const PROSE_FEATURE = 'calt'

/** The axis values that the styles use. */
const WEIGHTS = { min: 400, max: 720 }
const NEWSREADER_OPTICAL_SIZE = 32

function isMono(file: string): boolean {
  return basename(file).includes('mono')
}

async function readSourceTexts(): Promise<string[]> {
  const folders = await Promise.all(
    TEXT_FOLDERS.map(async name => {
      const entries = await readdir(resolveProjectPath(name), { recursive: true, withFileTypes: true }).catch(
        rethrowUnlessSystemError,
      )
      return (entries ?? [])
        .filter(entry => entry.isFile() && TEXT_EXTENSIONS.includes(extname(entry.name)))
        .map(entry => join(entry.parentPath, entry.name))
    }),
  )
  return Promise.all(folders.flat().map(path => readFile(path, 'utf8')))
}

/** Collects the code points of the texts in both cases, since CSS may change case, plus all printable ASCII. */
export function collectCodePoints(texts: string[]): Set<number> {
  const found = new Set(Array.from({ length: 95 }, (_, index) => index + 32))
  for (const character of new Set(texts.join('\n').replaceAll(/\p{ASCII}+/gu, ''))) {
    for (const variant of character + character.toUpperCase() + character.toLowerCase())
      found.add(variant.codePointAt(0)!)
  }
  return new Set([...found].filter(character => character >= 32))
}

/** Lists the code points that a page with these texts can show, including those of Podium's own components. */
export async function listPageCodePoints(texts: string[]): Promise<number[]> {
  let own = readCache<number[]>(CODE_POINTS_KEY, getInstallationHash())
  if (!own) {
    own = [...collectCodePoints(await readSourceTexts())]
    writeCache(CODE_POINTS_KEY, getInstallationHash(), own)
  }
  return [...new Set([...own, ...collectCodePoints(texts)])].sort((a, b) => a - b)
}

/** Writes sorted code points as a CSS `unicode-range`, with a span for each run. */
function formatUnicodeRange(codePoints: readonly number[]): string {
  const starts = codePoints.filter((point, index) => codePoints[index - 1] !== point - 1)
  const ends = codePoints.filter((point, index) => codePoints[index + 1] !== point + 1)
  const spans = starts.map((start, index) => [...new Set([start, ends[index]!])])

  return spans.map(span => `U+${span.map(point => point.toString(16)).join('-')}`).join(',')
}

/** Returns the code points that fall within a CSS `unicode-range` such as `U+0000-00FF,U+0131`. */
function filterByUnicodeRange(range: string, characters: Set<number>): number[] {
  const spans = range.split(',').map(span => {
    const [from, to] = span.trim().replace(/^U\+/i, '').split('-')
    return [Number.parseInt(from!, 16), Number.parseInt(to ?? from!, 16)] as const
  })
  return [...characters]
    .filter(character => spans.some(([from, to]) => character >= from && character <= to))
    .sort((a, b) => a - b)
}

/** Returns the path of the subset. */
async function writeSubset(file: string, codePoints: number[]): Promise<string> {
  const keepFeatures = isMono(file) ? FEATURES : [...FEATURES, PROSE_FEATURE]
  const variationAxes = {
    wght: WEIGHTS,
    ...(basename(file).startsWith('newsreader') && { opsz: NEWSREADER_OPTICAL_SIZE }),
  }
  const options = { targetFormat: 'woff2' as const, keepFeatures, variationAxes }
  const text = String.fromCodePoint(...codePoints)
  return (await getFontSubset(await readFile(file), text, options, basename(file, '.woff2'))).file
}

/**
 * Returns the `@font-face` rules of a style sheet like Fontsource's, subset to some characters. Unused faces are dropped.
 * @param path the style sheet
 * @param characters the code points to keep
 * @param toUrl returns the URL for the path of a subset
 */
export async function subsetFontFaces(
  path: string,
  characters: number[],
  toUrl: (file: string) => string,
): Promise<string> {
  const faces = (await readFile(path, 'utf8')).match(/@font-face\s*\{[^}]*\}/g) ?? []
  const remainingByStyle = { normal: new Set(characters), italic: new Set(characters) }
  const rules: string[] = []
  // Where ranges overlap, browsers try the last face first.
  for (const face of faces.toReversed()) {
    const file = createRequire(path).resolve(/url\('?([^')]+)/.exec(face)![1]!)
    const remaining = remainingByStyle[face.includes('font-style: italic') ? 'italic' : 'normal']
    const codePoints = filterByUnicodeRange(/unicode-range:\s*([^;]+)/.exec(face)![1]!, remaining)
    codePoints.forEach(character => remaining.delete(character))
    if (codePoints.length === 0) continue
    const url = toUrl(await writeSubset(file, codePoints))
    rules.push(
      face
        .replace(/url\([^)]+\)/, () => `url(${url})`)
        .replace(/font-weight:[^;]+/, `font-weight: ${WEIGHTS.min} ${WEIGHTS.max}`)
        .replace(/unicode-range:[^;]+/, `unicode-range: ${formatUnicodeRange(codePoints)}`),
    )
  }
  return rules.join('\n')
}

/**
 * Subsets a built site's fonts to the characters that its pages can show, which leaves a tenth of their size or less.
 * Other characters fall back to system fonts.
 */
export function createSubsetFontsPlugin(getTexts: () => string[]): Plugin {
  let characters: Promise<number[]> | undefined
  return {
    name: 'podium:subset-fonts',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: [/\/@fontsource-variable\/[^?]+\.css$/, /\/styles\/fonts\/newsreader\.css$/] },
      async handler(id) {
        characters ??= listPageCodePoints(getTexts())
        const toUrl = (file: string) => `${toRelativeCssUrl(dirname(id), file)}?no-inline`
        return subsetFontFaces(id, await characters, toUrl)
      },
    },
  }
}
