/** Podium's privacy markers, in the comment syntax of any language. */

export interface Marker {
  offset: number
  name: 'slide: hide start' | 'slide: hide end' | 'slide: hide' | 'slide: skip' | '<!-- note:'
  /** It is escaped on purpose, or ends a range whose start stands for both. */
  isExempt: boolean
  isEscaped: boolean
}

/** These start a comment anywhere in a line. `--slide: hide;` is a custom property of CSS. */
const OPENING = String.raw`<!--|//[/!]?|[/(]\*{1,2}|\{#-|\{-|\{\{!|#[|=]|--(?!slides?:[^\n]{0,80}[;}])(?:\[\[)?|[#%;]|"""|'''`
/** These are also operators, quotes or words, so they count only at the start of a line, or between spaces. */
const LINE_OPENING = String.raw`(?<=^[ \t]{0,80})(?:[*!]|['"](?=[ \t])|::|\.\.|@?rem\b)|(?<=[ \t])['!](?=[ \t])`
/** A range marker is unmistakable, so any symbols can be its comment syntax if the line has nothing else. */
const OTHER_OPENING =
  String.raw`(?=slide:[ \t]?hide (?:start|end)[ \t\p{P}\p{S}]{0,80}$)` +
  String.raw`(?<=^[ \t\p{P}\p{S}]{0,80}[\p{P}\p{S}][ \t]{0,9})`
/** pandoc wraps its lines inside an escaped marker too. */
const WRAP = String.raw`\n[ \t>]{0,9}(?=(?:start|end)\s\\?-\\?-)`
/** `slide: this, hide only`, but not `Slide: hide the legend` or `slide: hide/show`. */
const DIRECTIVE =
  String.raw`slides?[ \t]{0,9}:\s{0,80}(?:this(?: \d+)?,? |\w{1,20}(?: [\d.]{1,9})?, ?){0,4}(?<verb>hide|skip)` +
  String.raw`(?:(?:[ \t_-]{1,9}|${WRAP})(?:(?<start>start|begin)|(?<end>end|stop)|only|this)\b|(?![ \t]{0,9}[\p{L}\p{N}]|/\p{L}))`

const RE_MARKER = new RegExp(
  String.raw`(?:${OPENING}|${LINE_OPENING}|${OTHER_OPENING})\s{0,80}${DIRECTIVE}|(?:<|&lt;)!--\s{0,80}(?<note>note):`,
  'gimu',
)
const RE_DIRECTIVE = new RegExp(`^${DIRECTIVE}`, 'iu')
const RE_ESCAPE = /(?:\\|(?:&lt;|\\<|<\\)!)$/

function getName({ note, start, end, verb = '' }: Record<string, string | undefined>): Marker['name'] {
  if (note) return '<!-- note:'
  if (verb.toLowerCase() === 'skip') return 'slide: skip'
  return start ? 'slide: hide start' : end ? 'slide: hide end' : 'slide: hide'
}

/** Finds the markers in a text, whether or not they have an effect there. */
export function findMarkers(text: string): Marker[] {
  if (!/slide|note:/i.test(text)) return []
  const markers: Marker[] = []
  let hasStart = false

  for (const { 0: match, index: offset, groups = {} } of text.matchAll(RE_MARKER)) {
    // `<!-- Note: … -->` is an ordinary comment.
    if (groups.note && groups.note !== 'note') continue

    const name = getName(groups)
    const isEscaped = match.startsWith('&') || RE_ESCAPE.test(text.slice(Math.max(0, offset - 5), offset))
    markers.push({ offset, name, isEscaped, isExempt: isEscaped || (name === 'slide: hide end' && hasStart) })
    hasStart ||= name === 'slide: hide start'
  }
  return markers
}

const RE_LINE_PREFIX = /^[ \t>]*(?:(?:[-*+]|\d+[.)])[ \t]+)?(?:\\?<|&lt;)?\\?!?\\?$/
const RE_SENTENCE_END = /[.!?] (?:\\?<|&lt;)?\\?!?\\?$/
const RE_UP_TO_COMMENT_END = /^[\s\S]*?(?:-\\?-(?:\\?>|&gt;)|$)/
/** What a sentence about the two markers has between them. */
const RE_BETWEEN_EXAMPLES = /^\W*(?:(?:and|or|to|before|above|at|then|et|ou|avant|puis)\b|$)/i

/**
 * Whether an escaped marker was meant to work. A converter such as pandoc escapes the comments in a document's text, and
 * an author escapes those that a sentence mentions.
 */
export function isEscapedByAccident(text: string, { offset, name }: Marker, hasRangeEnd: boolean): boolean {
  const before = text
    .slice(Math.max(0, offset - 80), offset)
    .split('\n')
    .at(-1)!
  const after = text.slice(offset, offset + 2000).replace(RE_UP_TO_COMMENT_END, '')
  if (name === 'slide: hide end') return false

  const isOutsideSentence = RE_LINE_PREFIX.test(before) || RE_SENTENCE_END.test(before)
  if (isOutsideSentence && /^[ \t\\]*(?:\n|$)/.test(after)) return name !== 'slide: hide start' || hasRangeEnd

  const [between = '', next] = after.split(/(?:\\?<|&lt;)\\?!\\?-\\?-/, 2)
  return (
    name === 'slide: hide start' &&
    /^[\s>]*slide:[\s>]+hide[\s>]+end/.test(next ?? '') &&
    !RE_BETWEEN_EXAMPLES.test(between)
  )
}

/** Whether the words of a comment are `slide: hide`, `slide: hide start` or `slide: skip`. */
export function isHidingDirective(words: string): boolean {
  const groups = RE_DIRECTIVE.exec(words)?.groups
  return groups !== undefined && !groups.end
}

/** Whether markers are examples in a code block with this language. */
export function isMarkdownLanguage(language: string): boolean {
  return /^[{. ]*(?:[qr]?md[cx]?|mkd|r?markdown|mdown|commonmark|gfm|quarto|myst)\b/i.test(language)
}
