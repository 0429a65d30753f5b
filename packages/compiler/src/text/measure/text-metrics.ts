import type { Nodes, PhrasingContent } from 'mdast'
import type { FontVariant } from './font-metrics.ts'
import { isParent } from '../../model/tree.ts'
import { getAuthorFont, measureInAuthorFont } from './author-font.ts'
import { isCodeSymbol } from './code-symbols.ts'
import { getAdvanceWidth, getFontVariant } from './font-metrics.ts'
import { inlineCodeScale, padding } from './geometry.ts'

/** Font weights used by the style sheets. */
export const weights = { text: 400, strong: 640, title: 680, code: 450 } as const

/** Font size of a ruby reading, in em: the browser's default. */
export const RUBY_SCALE = 0.5

const RE_WIDE =
  /[\p{Script=Han}\p{Script=Hiragana}\p{Script=Katakana}\p{Script=Hangul}\p{Script=Bopomofo}\p{Script=Yi}\u3000-\u303F\uFF01-\uFF60\uFFE0-\uFFE6]/u
const RE_KANA = /[\p{Script=Hiragana}\p{Script=Katakana}]/u
const RE_PICTOGRAM = /\p{Extended_Pictographic}|\p{Regional_Indicator}/u
const RE_ZERO_WIDTH = /[\p{Mn}\p{Me}\p{Cf}\p{Cc}]/u
/** Estimated widths of system fallback fonts by script, in em. They err on the wide side. */
const fallbacks: [RegExp, number][] = [
  [RE_ZERO_WIDTH, 0],
  [RE_WIDE, 1.01],
  [RE_PICTOGRAM, 1.4],
  [/[\p{Script=Arabic}\p{Script=Hebrew}\p{Script=Syriac}\p{Script=Thaana}]/u, 0.72],
  [/[\p{Script=Thai}\p{Script=Lao}\p{Script=Khmer}]/u, 0.75],
  [
    /[\p{Script=Devanagari}\p{Script=Bengali}\p{Script=Tamil}\p{Script=Telugu}\p{Script=Kannada}\p{Script=Malayalam}\p{Script=Gujarati}\p{Script=Gurmukhi}\p{Script=Sinhala}\p{Script=Myanmar}]/u,
    0.95,
  ],
]
const fallbackWidthCache = new Map<number, number>()

/** Returns a character's width in em, or an estimate if the deck's font lacks it. */
export function getCharWidth(face: FontVariant, codePoint: number): number {
  const own = face.family === 'mono' ? undefined : measureInAuthorFont(codePoint, face.weight)
  return own ?? getAdvanceWidth(face, codePoint) ?? getFallbackWidth(codePoint)
}

/** The widths of the characters below this code point, which include quotation marks, are looked up once per face. */
const TABLE_LENGTH = 0x2100
const widthTables = new Map<number, Float64Array>()
/** The author's font that the tables were filled in. */
let tablesFontId: string | undefined
const FAMILY_NUMBERS = { sans: 0, serif: 1, mono: 2 }

/** An entry is NaN until it is needed. */
function getWidthTable({ family, weight, opticalSize }: FontVariant): Float64Array {
  if (tablesFontId !== getAuthorFont()?.id) widthTables.clear()
  tablesFontId = getAuthorFont()?.id
  const key = (weight * 100 + opticalSize) * 3 + FAMILY_NUMBERS[family]
  let table = widthTables.get(key)
  if (!table) widthTables.set(key, (table = new Float64Array(TABLE_LENGTH).fill(Number.NaN)))
  return table
}

function getFallbackWidth(codePoint: number): number {
  let width = fallbackWidthCache.get(codePoint)
  if (width === undefined) {
    const char = String.fromCodePoint(codePoint)
    width = fallbacks.find(([script]) => script.test(char))?.[1] ?? 0.9
    fallbackWidthCache.set(codePoint, width)
  }
  return width
}

/** Text in one face and size (px). `pad` is extra width, added once. */
export interface TextRun {
  text: string
  face: FontVariant
  size: number
  pad: number
  breaks?: boolean
  /** It follows a `<wbr>`. */
  startsWord?: boolean
  /** Letter spacing, in em. */
  tracking?: number
  /** Japanese text, which breaks only between phrases. */
  hasPhrases?: boolean
  /** Inline code, whose words don't break at hyphens. */
  hasCodeWords?: boolean
}

/** Converts inline content to text runs at a font size. */
export function toTextRuns(children: PhrasingContent[], size: number, weight: number = weights.text): TextRun[] {
  return children.flatMap(child => convertNodeToRuns(child, size, weight))
}

function convertNodeToRuns(node: Nodes, size: number, weight: number): TextRun[] {
  switch (node.type) {
    case 'text': {
      const hasPhrases = RE_KANA.test(node.value)
      return [{ text: node.value, face: getFontVariant('sans', weight, size), size, pad: 0, hasPhrases }]
    }
    case 'inlineCode':
      return [
        {
          text: node.value,
          face: getFontVariant('mono', weights.code, size),
          size: size * inlineCodeScale,
          pad: 2 * padding.inlineCode,
          hasPhrases: RE_KANA.test(node.value),
          hasCodeWords: true,
        },
      ]
    case 'inlineMath':
      return [{ text: '', face: getFontVariant('sans', weight, size), size, pad: node.data.width * size }]
    case 'image': {
      const pad = (node.data?.cellSize?.width ?? 0) * size
      return pad > 0 ? [{ text: '', face: getFontVariant('sans', weight, size), size, pad, startsWord: true }] : []
    }
    case 'break':
      return [{ text: '', face: getFontVariant('sans', weight, size), size, pad: 0, breaks: true }]
    case 'footnoteReference':
      return [
        { text: node.label ?? node.identifier, face: getFontVariant('sans', weight, size), size: size * 0.75, pad: 0 },
      ]
    case 'superscript':
    case 'subscript':
      return toTextRuns(node.children, size * 0.75, weight)
    case 'ruby': {
      const base = toTextRuns(node.children, size, weight)
      const reading = toTextRuns([{ type: 'text', value: node.reading, data: node.data }], size * RUBY_SCALE, weight)
      return measureContentWidths(reading).max > measureContentWidths(base).max ? reading : base
    }
    case 'strong':
      return toTextRuns(node.children, size, Math.max(weight, weights.strong))
    default:
      return isParent(node) ? toTextRuns(node.children as PhrasingContent[], size, weight) : []
  }
}

/** Margin for kerning, hinting and differences in line breaking between browsers. */
const SAFETY = 1.02

/** Hyphenated words of up to six characters, such as "CRI-O", which the layouts keep on one line. */
export const RE_UNBREAKABLE_WORD =
  /(?<![\p{L}\p{N}-])(?=[\p{L}\p{N}-]{3,6}(?![\p{L}\p{N}-]))[\p{L}\p{N}]+(?:-[\p{L}\p{N}]+)+/gu

/** The layouts also keep a word of inline code on one line, up to this length. */
const MAX_CODE_WORD_LENGTH = 30

/** Approximates where `word-break: auto-phrase` breaks Japanese: after a particle, an ending or a punctuation mark. */
const RE_PHRASE_START = /(?<=\p{Script=Hiragana})[^\p{Script=Hiragana}ー、。！？」）]|(?<=[、。！？を])[^、。」）]/uy

/**
 * Counts lines at a width in px, breaking at spaces, between wide characters or Japanese phrases, and inside words
 * longer than a line.
 */
export function countLines(runs: TextRun[], width: number): number {
  return wrap(runs, width, isJapanese(runs)).lines
}

/** Returns the width in px of the longest word (`min`) and of the unwrapped text (`max`). */
export function measureContentWidths(runs: TextRun[]): { min: number; max: number } {
  const { longest, total } = wrap(runs, Infinity, false)
  return { min: longest, max: total }
}

/** Returns the width in px of the longest word or Japanese phrase. */
export function measureLongestPhrase(runs: TextRun[]): number {
  return wrap(runs, Infinity, isJapanese(runs)).longest
}

function isJapanese(runs: TextRun[]): boolean {
  return runs.some(({ hasPhrases }) => hasPhrases)
}

const [TAB, LINE_FEED, SPACE, HYPHEN, SOFT_HYPHEN] = [0x9, 0xa, 0x20, 0x2d, 0xad]

/** Such a word has at most 12 code units, so a longer one can't match where the excerpt cuts it. */
function isInUnbreakableWord(text: string, at: number, isCode: boolean): boolean {
  if (isCode) {
    const before = text
      .slice(Math.max(0, at - MAX_CODE_WORD_LENGTH), at)
      .split(/\s/)
      .at(-1)!
    return before.length + text.slice(at, at + MAX_CODE_WORD_LENGTH + 1).split(/\s/)[0]!.length <= MAX_CODE_WORD_LENGTH
  }
  const start = Math.max(0, at - 16)
  for (const { index, 0: word } of text.slice(start, at + 16).matchAll(RE_UNBREAKABLE_WORD)) {
    if (at > start + index && at < start + index + word.length) return true
  }
  return false
}

function wrap(runs: TextRun[], width: number, byPhrase: boolean): { lines: number; longest: number; total: number } {
  let lines = 1
  let line = 0
  let word = 0
  let longest = 0
  let total = 0
  const endWord = () => {
    longest = Math.max(longest, word)
    total = Math.max(total, line + word)
    if (line > 0 && line + word > width) {
      lines++
      line = 0
    }
    if (word > width) {
      const full = Math.ceil(word / width)
      lines += full - 1
      word -= (full - 1) * width
    }
    line += word
    word = 0
  }
  for (const { text, face, size, pad, breaks, startsWord, tracking = 0, hasCodeWords = false } of runs) {
    if (startsWord) endWord()
    if (breaks) {
      endWord()
      lines++
      line = 0
    }
    const scale = size * SAFETY
    word += pad
    const widths = getWidthTable(face)
    // Most of the compiler's time is spent in this loop, so it allocates nothing.
    for (let at = 0; at < text.length; at++) {
      const codePoint = text.codePointAt(at)!
      if (codePoint > 0xffff) at++
      let em = codePoint < TABLE_LENGTH ? widths[codePoint]! : getCharWidth(face, codePoint)
      if (Number.isNaN(em)) em = widths[codePoint] = getCharWidth(face, codePoint)
      const advance = Math.max(0, em + tracking) * scale
      if (codePoint === SPACE || codePoint === LINE_FEED || codePoint === TAB) {
        endWord()
        line += advance
      } else if (byPhrase && codePoint > 0x2e7f) {
        RE_PHRASE_START.lastIndex = at
        if (at === 0 || RE_PHRASE_START.test(text)) endWord()
        word += advance
      } else if (codePoint > 0x2e7f && RE_WIDE.test(String.fromCodePoint(codePoint))) {
        endWord()
        word = advance
        endWord()
      } else {
        word += advance
        if ((codePoint === HYPHEN && !isInUnbreakableWord(text, at, hasCodeWords)) || codePoint === SOFT_HYPHEN)
          endWord()
      }
    }
  }
  endWord()
  return { lines, longest, total }
}

/** Counts monospace columns. Wide characters count as two, combining marks as zero. */
export function countCodeColumns(line: string): number {
  let columns = 0
  for (const char of line) {
    const codePoint = char.codePointAt(0)!
    columns += codePoint < 0x300 ? (char === '\t' ? 2 : 1) : getFallbackColumns(codePoint, char)
  }
  return columns
}

const mono = getFontVariant('mono', 400, 16)

function getFallbackColumns(codePoint: number, char: string): number {
  if (RE_ZERO_WIDTH.test(char)) return 0
  if (isCodeSymbol(char)) return 1
  const advance = getAdvanceWidth(mono, codePoint)
  return advance === undefined ? Math.max(1, getFallbackWidth(codePoint) / 0.6) : advance / 0.6
}
