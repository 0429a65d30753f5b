/** Podium's privacy markers, in the comment syntax of any language. */

export interface Marker {
  offset: number
  name: 'slide: hide start' | 'slide: hide end' | 'slide: hide' | 'slide: skip' | '<!-- note:'
  /** It is escaped on purpose, or ends a range whose start stands for both. */
  isExempt: boolean
  isEscaped: boolean
}

/** These start a comment anywhere in a line. */
const OPENINGS = [
  '<!--',
  // C, Rust and their relatives
  '//[/!]?',
  // `/*`, and `(*` in ML and Pascal
  String.raw`[/(]\*{1,2}`,
  // Jinja, Haskell and Handlebars
  String.raw`\{#-|\{-|\{\{!`,
  // Quarto's options and Julia
  '#[|=]',
  // SQL and Lua, but `--slide: hide;` is a custom property of CSS
  String.raw`--(?!slides?:[^\n]{0,80}[;}])(?:\[\[)?`,
  // Shells, TeX and Lisp
  '[#%;]',
  // Python's docstrings
  `"""|'''`,
].join('|')
/** These are also operators, quotes or words, so they count only at the start of a line. */
const LINE_OPENING = String.raw`(?<=^[ \t]{0,80})(?:[*!]|['"](?=[ \t])|::|\.\.|@?rem\b)`
/** Visual Basic and Fortran, after code. */
const SPACED_OPENING = String.raw`(?<=[ \t])['!](?=[ \t])`
const SYMBOLS = String.raw`[ \t\p{P}\p{S}]{0,80}`
/** A range marker is unmistakable, so any symbols can be its comment syntax if the line has nothing else. */
const OTHER_OPENING = String.raw`(?=slide:[ \t]?hide (?:start|end)${SYMBOLS}$)(?<=^${SYMBOLS}[\p{P}\p{S}][ \t]{0,9})`
const ANY_OPENING = [OPENINGS, LINE_OPENING, SPACED_OPENING, OTHER_OPENING].join('|')

/** `this 2`, or another directive and its comma. */
const EARLIER_OPTION = String.raw`this(?: \d+)?,? |\w{1,20}(?: [\d.]{1,9})?, ?`
/** pandoc wraps its lines inside an escaped marker too. */
const WRAP = String.raw`\n[ \t>]{0,9}(?=(?:start|end)\s\\?-\\?-)`
const ARGUMENT = String.raw`(?:[ \t_-]{1,9}|${WRAP})(?:(?<start>start|begin)|(?<end>end|stop)|only|this)\b`
/** Rules out `Slide: hide the legend` and `slide: hide/show`. */
const NO_OTHER_WORD = String.raw`(?![ \t]{0,9}[\p{L}\p{N}]|/\p{L})`
const VERB = `(?<verb>hide|skip)(?:${ARGUMENT}|${NO_OTHER_WORD})`
/** Such as `slide: minutes 2, hide`. */
const DIRECTIVE = String.raw`slides?[ \t]{0,9}:\s{0,80}(?:${EARLIER_OPTION}){0,4}${VERB}`
const NOTE = String.raw`(?:<|&lt;)!--\s{0,80}(?<note>note):`

/** Every marker has one of these, so most texts needn't be searched. */
const RE_MARKER_WORD = /slide|note:/i
const RE_MARKER = new RegExp(String.raw`(?:${ANY_OPENING})\s{0,80}${DIRECTIVE}|${NOTE}`, 'gimu')
const RE_DIRECTIVE = new RegExp(`^${DIRECTIVE}`, 'iu')
/** What comes before an escaped marker: `\`, `&lt;!`, `\<!` or `<\!`. */
const RE_ESCAPE = /(?:\\|(?:&lt;|\\<|<\\)!)$/

function getName({ note, start, end, verb = '' }: Record<string, string | undefined>): Marker['name'] {
  if (note) return '<!-- note:'
  if (verb.toLowerCase() === 'skip') return 'slide: skip'
  if (start) return 'slide: hide start'
  return end ? 'slide: hide end' : 'slide: hide'
}

/** Finds the markers in a text, whether or not they have an effect there. */
export function findMarkers(text: string): Marker[] {
  if (!RE_MARKER_WORD.test(text)) return []
  const markers: Marker[] = []
  let hasStart = false

  for (const { 0: match, index: offset, groups = {} } of text.matchAll(RE_MARKER)) {
    // `<!-- Note: … -->` is an ordinary comment.
    if (groups.note && groups.note !== 'note') continue

    const name = getName(groups)
    const before = text.slice(Math.max(0, offset - '&lt;!'.length), offset)
    const isEscaped = match.startsWith('&') || RE_ESCAPE.test(before)
    const endsKnownRange = name === 'slide: hide end' && hasStart

    markers.push({ offset, name, isEscaped, isExempt: isEscaped || endsKnownRange })
    if (name === 'slide: hide start') hasStart = true
  }
  return markers
}

/** The part of an escaped `<!--` that comes before a marker's offset. */
const OPENING_REST = String.raw`(?:\\?<|&lt;)?\\?!?\\?`
const RE_LINE_PREFIX = new RegExp(String.raw`^[ \t>]*(?:(?:[-*+]|\d+[.)])[ \t]+)?${OPENING_REST}$`)
const RE_SENTENCE_END = new RegExp(`[.!?] ${OPENING_REST}$`)
const RE_UP_TO_COMMENT_END = /^[\s\S]*?(?:-\\?-(?:\\?>|&gt;)|$)/
const RE_EMPTY_LINE_END = /^[ \t\\]*(?:\n|$)/
const RE_ESCAPED_OPENING = /(?:\\?<|&lt;)\\?!\\?-\\?-/
const RE_RANGE_END = /^[\s>]*slide:[\s>]+hide[\s>]+end/
/** What a sentence about the two markers has between them. */
const RE_BETWEEN_EXAMPLES = /^\W*(?:(?:and|or|to|before|above|at|then|et|ou|avant|puis)\b|$)/i
const MAX_LOOKBEHIND = 80
const MAX_LOOKAHEAD = 2000

/**
 * Whether an escaped marker was meant to work. A converter such as pandoc escapes the comments in a document's text, and
 * an author escapes those that a sentence mentions.
 */
export function isEscapedByAccident(text: string, { offset, name }: Marker, hasRangeEnd: boolean): boolean {
  // The start marker stands for both.
  if (name === 'slide: hide end') return false

  const preceding = text.slice(Math.max(0, offset - MAX_LOOKBEHIND), offset)
  const before = preceding.slice(preceding.lastIndexOf('\n') + 1)
  const after = text.slice(offset, offset + MAX_LOOKAHEAD).replace(RE_UP_TO_COMMENT_END, '')

  const startsSentence = RE_LINE_PREFIX.test(before) || RE_SENTENCE_END.test(before)
  const isAlone = startsSentence && RE_EMPTY_LINE_END.test(after)
  if (name !== 'slide: hide start') return isAlone
  if (isAlone) return hasRangeEnd

  // In a sentence, a pair of markers is meant to work if it has real text between them.
  const [between = '', nextComment = ''] = after.split(RE_ESCAPED_OPENING, 2)
  return RE_RANGE_END.test(nextComment) && !RE_BETWEEN_EXAMPLES.test(between)
}

/** Whether the words of a comment are `slide: hide`, `slide: hide start` or `slide: skip`. */
export function isHidingDirective(words: string): boolean {
  const groups = RE_DIRECTIVE.exec(words)?.groups
  return groups !== undefined && !groups.end
}

const RE_MARKDOWN_LANGUAGE = /^[{. ]*(?:[qr]?md[cx]?|mkd|r?markdown|mdown|commonmark|gfm|quarto|myst)\b/i

/** Whether markers are examples in a code block with this language. */
export function isMarkdownLanguage(language: string): boolean {
  return RE_MARKDOWN_LANGUAGE.test(language)
}
