/**
 * Marks the start of a key sentence. Sentinels are Unicode noncharacters, so they survive tree transforms and can't
 * clash with user text.
 */
export const KEY_SENTENCE = '\uFDD0'
/** Precedes a paragraph that follows a pause in another tool's slides. */
export const PAUSE_SENTINEL = '\uFDDB'
/** Precedes a directive at the start of a text line, which Markdown would otherwise parse as an HTML block. */
export const INLINE_DIRECTIVE_GUARD = '\uFDD1'
/** Changes the structure without adding a line. Alone, it continues a paragraph; after a `+`, it starts one. */
export const LINE_JOINER = '\uFDDC'
export const RE_LINE_JOINERS: RegExp = new RegExp(`\\n?${LINE_JOINER}`, 'g')

const RE_SENTINEL = /[\uFDD0-\uFDEF]/g
const RE_OPENING = /^( {0,3})(<!--[ \t]*(?:slide|note|answer):(?:(?!-->).)*-->[ \t]*)(?=[^\s<])/gm

/** Replaces any sentinel characters in user text with U+FFFD. */
export function replaceSentinels(source: string): string {
  return source.replace(RE_SENTINEL, '\uFFFD')
}

/** Keeps a directive that precedes a sentence inside its paragraph. */
export function guardInlineDirectives(source: string): string {
  return source.replace(RE_OPENING, `$1${INLINE_DIRECTIVE_GUARD}$2`)
}

/** Removes the compiler's placeholder comments: a formula can enclose another tool's tag. */
export function stripPlaceholders(text: string): string {
  return text.replace(/<!--[\uFDD0-\uFDEF][^\n]*?-->/g, '').replace(RE_LINE_JOINERS, '')
}
