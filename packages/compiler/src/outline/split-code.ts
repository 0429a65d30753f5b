/** Splits code into the parts that are looked up in the article. */
import { foldText } from '../text/prose/words.ts'
import { escapePattern } from './find-names.ts'

/** Marks an omission in code or in a quotation. */
export const RE_CUT = /\[?(?:…|\.\.\.)\]?/

/** Ignores indentation, line continuations and typographic quotes. */
export function normalizeCode(code: string): string {
  return code
    .replace(/\\\n|\s/g, ' ')
    .replace(/ +/g, ' ')
    .replace(/[‘’]/g, "'")
    .replace(/[“”]/g, '"')
    .trim()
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
        const pattern = new RegExp(`${before ? '\\b' : ''}${escapePattern(text)}${after ? '\\b' : ''}`)
        return foldText(text) ? [{ text, offset, pattern }] : []
      }),
  )
}

/** Splits off a comment of plain words. In some languages, `//`, `--` and `#` are operators or a prompt. */
export function splitLabel(row: string, language: string): { code: string; label: string } {
  const markers = [
    String.raw`/\*|<!--`,
    ...(language.startsWith('py') ? [] : ['//']),
    ...(/sql|lua|haskell/.test(language) ? ['--'] : []),
    ...(/console|session/.test(language) ? [] : ['#']),
  ]
  const match = new RegExp(String.raw`(?<!\S)(?:${markers.join('|')}) ([^=;{}$"\\]+)$`).exec(row)
  return { code: row.slice(0, match?.index), label: match?.[1]?.replace(/\*\/|-->/, '').trim() ?? '' }
}
