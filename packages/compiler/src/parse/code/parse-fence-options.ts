import type { NodeOption } from '../../model/mdast.ts'

/** `js`, `{.js` or `{r`, unless it is the name of an option. */
const RE_LANGUAGE = /^(?:\{\s*\.?(?!(?:all|none|hide)\s*[|}])[a-z])?[^\s,:={}[\]"']*(?=[\s,:{}[]|$)/i
const SHORTHANDS: [pattern: RegExp, replacement: string][] = [
  // knitr's `{r setup}`.
  [/^(\{[a-z]\w*)[ ,]+([\w.-]+)(?=\s*[,}])/i, '$1 label=$2'],
  // HedgeDoc's `js=`, `js=9` and `js=+`. Its `!` wraps long lines, as a slide always does.
  [/^([\w#+-]*)!?=(\d*)\+?!?(?=$| +\[)/, '$1 line-numbers="$2"'],
  // Rehype Pretty Code's first number.
  [/\bshowLineNumbers\{(\d+)\}/, 'showLineNumbers=$1'],
  // Expressive Code's label for marked lines, which becomes an option of its own.
  [/(?<!\S)(\w+=)?\{\s*("[^"]*"|'[^']*')\s*:(?=[\d\s,-]*\})/g, '$2 $1{'],
]

const QUOTED = String.raw`"[^"]*"|'[^']*'`
const VALUE = [
  QUOTED,
  String.raw`\{[^{}]*\}`,
  String.raw`\[[^[\]]*\]`,
  String.raw`\w*\([^()]*\)`,
  // Hugo's and Zola's `hl_lines=1 3-5`.
  String.raw`\d[\d-]*(?: \d[\d-]*)+(?![^\s,}])`,
  String.raw`[^\s,{}]+`,
].join('|')
const RE_OPTION = new RegExp(
  [
    String.raw`\{(?<lines>(?:[\d\s,|*-]|all|none|hide)+)\}`,
    String.raw`\[(?<bracketed>[^[\]]+)\]`,
    String.raw`(?<pattern>${QUOTED}|(?<!\S)/[^/]+/\B)`,
    String.raw`(?<name>[^\s,:={}[\]"']+)(?:\s*(?:=|:(?!//))\s*(?<value>${VALUE}))?`,
  ].join('|'),
  'g',
)
/** reveal.js's highlights, after an optional first line number: `[9: 1-2|3]`. */
const RE_REVEAL_LINES = /^(?:\s*(\d+):)?([\d\s,|-]*)$/

/** Each range is applied to every line, so their number is limited. */
const MAX_OPTIONS_LENGTH = 1000

function unquote(value: string): string {
  return /^(["']).*\1$/.test(value) ? value.slice(1, -1) : value
}

function parseBrackets(text: string): NodeOption[] {
  const [, start, lines] = RE_REVEAL_LINES.exec(text) ?? []
  if (lines === undefined) return [{ name: 'title', value: text }]

  return [
    ...(start ? [{ name: 'line-numbers', value: start }] : []),
    ...(lines.trim() ? [{ name: 'hl_lines', value: lines }] : []),
  ]
}

/** Parses options without a language: `{2|4} title="a.js" wrap`. Ranges in braces are named `highlight`. */
export function parseOptions(text: string): NodeOption[] {
  if (text.length > MAX_OPTIONS_LENGTH) return [{ name: `${text.trim().slice(0, 40)}…`, value: '' }]

  return [...text.matchAll(RE_OPTION)].flatMap(({ groups = {} }) => {
    const { lines, bracketed, pattern, name = '', value = '' } = groups
    if (lines !== undefined) return lines.trim() ? { name: 'highlight', value: lines } : []
    if (bracketed !== undefined) return parseBrackets(bracketed)
    if (pattern !== undefined) return { name: pattern, value: '' }

    return name.startsWith('#') ? { name: 'id', value: name.slice(1) } : { name, value: unquote(value) }
  })
}

/** Parses all that follows the language in a fence's info string, in the syntax of any tool. */
export function parseFenceOptions(info: string): NodeOption[] {
  const regular = SHORTHANDS.reduce((text, [pattern, replacement]) => text.replace(pattern, replacement), info.trim())
  return parseOptions(regular.replace(RE_LANGUAGE, ''))
}

/** Parses the option lines of an executable chunk: `#| code-line-numbers: true`. */
export function parseChunkOptions(header: string): NodeOption[] {
  // In R's syntax, a line can have several.
  const lines = header.replace(/^[^|\n]*\| *[\w.]+ ?=.*/gm, line => line.replace(/, *(?=[\w.]+ ?=)/g, '\n#| '))

  return Array.from(lines.matchAll(/^[^|\n]*\| ?([\w.-]+) ?[:=](.*)$/gm), ([, name = '', value = '']) => ({
    name,
    value: unquote(value.trim().replace(/,$/, '')),
  }))
}
