import { wrapPieces } from '#base/lines'
import { getCharWidth, getFontVariant } from '#compiler/measure'

/** Must match the font weights in the diagram CSS. */
export const FONT_WEIGHTS = { bold: 640, box: 560, words: 500 } as const

/** Width of a line on the slide, in px. */
export function measureLabel(line: string, size: number, weight: number): number {
  const face = getFontVariant('sans', weight, size)
  return [...line].reduce((sum, char) => sum + getCharWidth(face, char.codePointAt(0)!), 0) * size * 1.01
}

/** Break opportunities: after spaces and separators, and inside `camelCase` names. */
const RE_PIECES = /\s+|[^\s\-/._:]+?(?=\p{Lu}\p{Ll})|[^\s\-/._:]*[\-/._:]+|[^\s\-/._:]+/gu

const RE_UNSPACED_SCRIPT =
  /[\p{scx=Han}\p{scx=Hiragana}\p{scx=Katakana}\p{sc=Thai}\p{sc=Lao}\p{sc=Khmer}\p{sc=Myanmar}]/u
const RE_HANGUL = /\p{sc=Hangul}/u
/** No line starts with closing punctuation, a small kana or a mark such as ー, and none ends with opening punctuation. */
const RE_NO_LINE_START = /^(?![\p{Ps}\p{Pi}])[\p{P}\p{Lm}ぁぃぅぇぉっゃゅょァィゥェォッャュョ]/u
const RE_NO_LINE_END = /[\p{Ps}\p{Pi}\p{Sc}]$/u
const wordSegmenter = new Intl.Segmenter('en', { granularity: 'word' })

/** Splits text that is written without spaces, such as Chinese, Japanese or Thai, into words. */
function splitUnspacedWords(text: string): string[] {
  if (!RE_UNSPACED_SCRIPT.test(text) || RE_HANGUL.test(text)) return [text]

  const words: string[] = []
  for (const { segment } of wordSegmenter.segment(text)) {
    const isAttached = RE_NO_LINE_START.test(segment) || RE_NO_LINE_END.test(words.at(-1) ?? '')
    words.push(isAttached ? (words.pop() ?? '') + segment : segment)
  }
  return words
}

function splitAtWords(text: string): string[] {
  return (text.match(RE_PIECES) ?? []).flatMap(splitUnspacedWords)
}

/** Wraps text to `width` px, keeping `<br>` and newlines. An unbreakable piece that is wider gets its own line. */
export function wrapText(text: string, size: number, weight: number, width: number): string[] {
  const fits = (line: string) => measureLabel(line.trim(), size, weight) <= width
  const lines = text.split(/<br[ \t]*\/?>|\n/i).flatMap(part => wrapPieces(splitAtWords(part.trim()), fits))

  return lines.map(line => line.trim()).filter(Boolean)
}
