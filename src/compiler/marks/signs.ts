/**
 * Stands in a text where its key sentence begins:
 * a character that no text may have, so that it survives what is done to the tree.
 */
export const KEY = '\uFDD0'
/** Stands before a paragraph that comes after a pause, as slides of other tools have it. */
export const PAUSED = '\uFDDB'
/** Stands before a mark that opens a line of words, which Markdown would else take for a block of HTML. */
export const OPENER = '\uFDD1'
/** Stands where a text has no line to spare: alone, it goes on with a paragraph; behind a `+`, it begins one. */
export const JOINT = '\uFDDC'
export const RE_JOINTS: RegExp = new RegExp(`\\n?${JOINT}`, 'g')

const RE_OWN = /[\uFDD0-\uFDEF]/g
const RE_OPENING = /^( {0,3})(<!--[ \t]*(?:slide|note|answer):(?:(?!-->).)*-->[ \t]*)(?=[^\s<])/gm

/** A text without the characters that only the compiler may write. */
export function clean(source: string): string {
  return source.replace(RE_OWN, '\uFFFD')
}

/** A text in which a mark before a sentence stays in its paragraph. */
export function openLines(source: string): string {
  return source.replace(RE_OPENING, `$1${OPENER}$2`)
}

/** A text without the comments that only the compiler writes: a formula may stand around a tag of another tool. */
export function withoutSigns(text: string): string {
  return text.replace(/<!--[\uFDD0-\uFDEF][^\n]*?-->/g, '').replace(RE_JOINTS, '')
}
