/** Splits code into the parts that are looked up in the article. */
import { removeCalloutMarkers } from '../text/code/callout-markers.ts'
import { foldText } from '../text/prose/words.ts'
import { escapePattern } from './find-names.ts'

/** Marks an omission in code or in a quotation. */
export const RE_CUT = /\[?(?:…|\.\.\.)\]?/

const RE_TOKEN = / ?[)\]}]|\?\.|./g

/** Ignores indentation, line continuations and typographic quotes. */
export function normalizeCode(code: string): string {
  return code
    .replace(/(?:\\\n|\s)+/g, space => (space.includes('\n') ? '\n' : ' '))
    .replace(/[‘’]/g, "'")
    .replace(/[“”]/g, '"')
    .trim()
}

/** A slide may join lines that a formatter broke at a bracket, a comma or a dot, and drop the trailing comma. */
function toTokenPattern(token: string): string {
  const literal = escapePattern(token.trim())
  if (token === ' ') return String.raw`\s`
  if (token.startsWith(' ')) return String.raw`(?: |,?\n)${literal}`
  if (')]}'.includes(token)) return String.raw`(?:,?\n)?${literal}`
  if (token.endsWith('.')) return String.raw`\n?${literal}\n?`
  return '([{,'.includes(token) ? String.raw`${literal}\n?` : literal
}

/** Returns a pattern for each line, or part of a line around a cut. `port: 80` must not match `port: 8080`. */
export function splitCode(code: string): { text: string; offset: number; pattern: RegExp }[] {
  return code.split('\n').flatMap((row, offset) =>
    row
      .replace(/^\s*\$ |\\$/g, '')
      .split(RE_CUT)
      .map(normalizeCode)
      .flatMap((text, at, { length }) => {
        const [before, after] = [at === 0 && /^\w/.test(text), at === length - 1 && /\w$/.test(text)]
        const pattern = new RegExp(
          `${before ? '\\b' : ''}${text.replace(RE_TOKEN, toTokenPattern)}${after ? '\\b' : ''}`,
        )
        return foldText(text) ? [{ text, offset, pattern }] : []
      }),
  )
}

/** Splits off a comment of plain words, and drops a callout marker. In some languages, `//`, `--` and `#` are operators or a prompt. */
export function splitLabel(line: string, language: string): { code: string; label: string } {
  const row = removeCalloutMarkers(line)
  const markers = [
    String.raw`/\*|<!--`,
    ...(language.startsWith('py') ? [] : ['//']),
    ...(/sql|lua|haskell/.test(language) ? ['--'] : []),
    ...(/console|session/.test(language) ? [] : ['#']),
  ]
  const match = new RegExp(String.raw`(?<!\S)(?:${markers.join('|')}) ([^=;{}$"\\]+)$`).exec(row)
  return { code: row.slice(0, match?.index), label: match?.[1]?.replace(/\*\/|-->/, '').trim() ?? '' }
}
