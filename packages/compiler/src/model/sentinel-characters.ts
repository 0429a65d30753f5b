/**
 * Sentinels carry markup through the Markdown parser and the transforms. They are Unicode noncharacters, so they can't
 * clash with user text. They are listed in code point order: give a new one the next.
 */

/** All sentinels, for a regular expression's character class. */
export const SENTINEL_RANGE = '\\uFDD0-\\uFDEF'

/** Marks the start of a key sentence. */
export const KEY_SENTENCE = '\uFDD0'
/** Precedes a directive at the start of a text line, which Markdown would otherwise parse as an HTML block. */
export const INLINE_DIRECTIVE_GUARD = '\uFDD1'

/** Around the index of a formula. One `FORMULA_LINE` follows for each additional line. */
export const FORMULA_START = '\uFDD2'
export const FORMULA_END = '\uFDD3'
export const FORMULA_LINE = '\uFDD4'

/** Around the index of an include. On its own line it is inside a comment, so that it can't merge with other blocks. */
export const INCLUDE_START = '\uFDD5'
export const INCLUDE_END = '\uFDD6'

/** Marks the start of a pane: a tab, column or card. The pane's title follows. */
export const PANE_START = '\uFDD7'
/** Marks the end of a group of panes. */
export const PANES_END = '<!--\uFDD8-->'

/** Around a footnote reference, which the HTML conversion would otherwise turn into a link. */
export const FOOTNOTE_START = '\uFDD9'
export const FOOTNOTE_END = '\uFDDA'

/** Precedes a paragraph that follows a pause in another tool's slides. */
export const PAUSE_SENTINEL = '\uFDDB'
/** Changes the structure without adding a line. Alone, it continues a paragraph; after a `+`, it starts one. */
export const LINE_JOINER = '\uFDDC'
/** Starts a comment that has a Slidev slot's name. A page with front matter opens the slot `default`. */
export const SLOT_MARKER = '<!--\uFDDD'
/** Precedes the index of a code block, which replaces its language during the HTML conversion. */
export const CODE_INDEX = '\uFDDE'

/** Around the index of a citation. */
export const CITATION_START = '\uFDE0'
export const CITATION_END = '\uFDE1'
/** Stands for the list of references. */
export const REFERENCES_PLACEHOLDER = '\uFDE2'

/** Around a figure's ID, at the end of its alt text and in a reference. `numberFigures` replaces them. */
export const FIGURE_ID = '\uFDE3'
export const FIGURE_REFERENCE = '\uFDE4'
export const ID_END = '\uFDE5'

/** Stand for a comment's first line and for each further line, in text that was extracted from a PDF. */
export const COMMENT_START = '\uFDE6'
export const COMMENT_LINE = '\uFDE7'

/** Around the attributes of the image before them. */
export const IMAGE_OPTIONS_START = '\uFDE8'
export const IMAGE_OPTIONS_END = '\uFDE9'

export const RE_LINE_JOINERS: RegExp = new RegExp(`\\n?${LINE_JOINER}`, 'g')

const RE_SENTINEL = new RegExp(`[${SENTINEL_RANGE}]`, 'g')
const RE_PLACEHOLDER_COMMENT = new RegExp(`<!--[${SENTINEL_RANGE}][^\\n]*?-->`, 'g')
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
  return text.replace(RE_PLACEHOLDER_COMMENT, '').replace(RE_LINE_JOINERS, '')
}
