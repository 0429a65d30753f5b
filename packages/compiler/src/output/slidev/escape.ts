/**
 * Escapes text so that Slidev doesn't interpret it as Markdown, Vue or Slidev syntax. Escapes only where needed, to
 * keep the compiled deck readable.
 */
import { RE_CONTROL } from '../../text/escape-syntax.ts'

/** A slide is a Vue template; notes are plain HTML. */
export type TextTarget = 'slide' | 'notes'

const RE_SPACE = /[\t\n\v\f\r ]+/g
const RE_MARKDOWN_SYNTAX = /[\\`*[\]~|]/g
const RE_UNDERSCORE = /(?<![a-z0-9])_|_(?![a-z0-9])/gi
const RE_DOT = /(?<=[^\s.])\.(?=[^\s\p{P}\d])/gu
const RE_BRACES = /\{{2,}|^\{|\{$/g
/** Sequences that Slidev's typographer would replace: `+-`, `..`, `,,`, `--`, `(c)`. */
const RE_TYPOGRAPHY = /\+-|\.{2,}|,{2,}|-{2,}|\((?:c|r|tm)\)/gi
const RE_START = /^(?:[#+\-=:%]|\d{1,9}(?=[.)]))/

/** One or more years, then the copyright holder. */
const RE_COPYRIGHT = /^ ?(?:19|20)\d\d(?:\s?[-–,]\s?(?:19|20)\d\d)*,?\s(?:by\s)?\p{Lu}/u

/** Escapes a text node. `start` is true at the start of a block, where more characters are special. */
export function escapeText(text: string, target: TextTarget, start: boolean): string {
  const escaped = text
    .replace(RE_SPACE, ' ')
    .replace(RE_CONTROL, '')
    .replace(RE_MARKDOWN_SYNTAX, '\\$&')
    .replace(RE_UNDERSCORE, '\\_')
    .replace(/&(?=[#a-z])/gi, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/\$/g, '&#36;')
    .replace(RE_DOT, '\\.')
    .replace(/(?<=\S)@/g, '\\@')
    .replace(/\/\//g, '/\\/')
    .replace(/:\/(?=\\)/g, '\\:/')
    .replace(/([:-])\(/g, '$1\\(')
    .replace(RE_TYPOGRAPHY, escapeTypography)
    .replace(/!$/, '\\!')
    .replace(/(?<=\s)#/g, '\\#')
  const opened = start ? escapeBlockStart(escaped.trimStart()) : escaped
  return target === 'slide' ? opened.replace(RE_BRACES, '<span v-pre>$&</span>') : opened
}

/**
 * Leaves dashes between words, ellipses, trademarks and copyright notices to the typographer, and escapes the rest.
 * `(c)` is more often a third choice than a copyright sign.
 */
function escapeTypography(sequence: string, at: number, text: string): string {
  const before = text[at - 1] ?? ''
  const after = text.slice(at + sequence.length)
  if (sequence.startsWith('-')) {
    const isDash = /\s/.test(before) ? /^\s/.test(after) : /\p{L}/u.test(before) && /^\p{L}/u.test(after)
    return sequence.length < 4 && isDash ? sequence : [...sequence].join('\\')
  }
  if (!sequence.startsWith('(')) return sequence === '...' ? sequence : [...sequence].join('\\')
  const isSymbol = /^\(c/i.test(sequence)
    ? RE_COPYRIGHT.test(after) && (at === 0 || /\bcopyright\s$/i.test(text.slice(0, at)))
    : /\p{L}/u.test(before)
  return isSymbol ? sequence : `\\${sequence}`
}

function escapeBlockStart(text: string): string {
  const match = RE_START.exec(text)
  if (!match) return text
  return /^\d/.test(text) ? `${match[0]}\\${text.slice(match[0].length)}` : `\\${text}`
}

/** U+2060 WORD JOINER: zero width, and prevents a line break. */
const JOINER = '\u2060'

/**
 * Escapes frontmatter text that Slidev renders as Markdown in the "go to" dialog and as plain text elsewhere. Uses
 * invisible joiners, or look-alike characters where those don't work.
 */
export function escapeTitle(text: string): string {
  const plain = text.replace(RE_SPACE, ' ').replace(RE_CONTROL, '').trim()
  const broken = plain
    .replace(/[<&\\]/g, `$&${JOINER}`)
    .replace(/\{(?=\{)/g, `{${JOINER}`)
    .replace(/~(?=~)/g, `~${JOINER}`)
    .replace(/\](?=[([:])/g, `]${JOINER}`)
    .replace(/\((?=(?:c|r|tm)\))/gi, `(${JOINER}`)
    .replace(/\[(?=\^)/g, `[${JOINER}`)
    .replace(/\$(?=.*\$)/g, '﹩')
    .replace(/\*/g, '∗')
    .replace(/`/g, 'ˋ')
    .replace(RE_UNDERSCORE, `_${JOINER}`)
    .replace(/(?<=\S)[.@](?=[^\s\p{P}\d])/gu, `$&${JOINER}`)
    .replace(/:\/\//g, `:${JOINER}//`)
  return /^[\p{L}\p{Emoji_Presentation}«“"(¿¡]/u.test(broken) || broken === '' ? broken : `${JOINER}${broken}`
}
