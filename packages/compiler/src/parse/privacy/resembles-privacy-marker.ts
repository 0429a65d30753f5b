import leven from 'leven'
import { hidingWords, privateTitles } from '../../text/word-lists/privacy.ts'
import { buildWordPattern } from '../../text/word-lists/word-pattern.ts'

const STEMS = 'hid|skip|priv|draft|disable|remove|delete|unpublish|internal|teacher|instructor|speaker|presenter'
const RE_HIDING_PHRASE = new RegExp(
  String.raw`^(?:${STEMS}|(?:${buildWordPattern(hidingWords)}|${buildWordPattern(privateTitles)})(?!\p{L}))`,
  'iu',
)
/** With more words, these are a comment, which is private anyway. */
const RE_BARE_MARKER =
  /^(?:notes?|comment|solution|start|begin|(?:start|begin)\W+\w+|(?:show|visible|publish)\W+(?:false|no))$/i
const RE_FIRST_WORD = /^\p{L}+/u
const MARKERS = ['hide', 'hidden', 'skip', 'private', 'secret']
/** One letter away from `hide`, but more likely about the layout. */
const LAYOUT_WORDS = new Set(['wide', 'side'])

/** Whether an unknown directive, with its value, was probably meant to keep text private. */
export function resemblesPrivacyMarker(directive: string): boolean {
  const text = directive.trim().toLowerCase()
  if (RE_HIDING_PHRASE.test(text) || RE_BARE_MARKER.test(text)) return true

  const [name = ''] = RE_FIRST_WORD.exec(text) ?? []
  return isMarkerName(name)
}

/** Whether a word is `hide`, `skip` or the like, with at most one typo. */
export function isMarkerName(word: string): boolean {
  const name = word.toLowerCase()
  return !LAYOUT_WORDS.has(name) && MARKERS.some(marker => isTypo(name, marker))
}

/** Two edits would also match `time`, `size` and `video`, so they count only if they swap letters. */
function isTypo(word: string, marker: string): boolean {
  return leven(word, marker) <= 1 || sortLetters(word) === sortLetters(marker)
}

function sortLetters(word: string): string {
  return [...word].sort().join('')
}
