/** A formula as it stands in an article. */
export interface FoundFormula {
  /** What stands between its delimiters. */
  tex: string
  /** It stands for itself, not in a sentence. */
  isDisplay: boolean
  /** Its text in the article, delimiters included: what it goes back to where it turns out to be none. */
  source: string
}

/** Stands in the Markdown in place of a formula, with its number between the two; and for each of its further lines. */
export const OPEN = '\uFDD2'
export const CLOSE = '\uFDD3'
export const FILLER = '\uFDD4'

/** The article's text with a sign in place of each formula, and the formulas by number. */
export interface HiddenFormulas { text: string, formulas: FoundFormula[] }

interface Delimiter {
  opens: RegExp
  /** Where it ends, given what follows the opening. */
  end: (rest: string, opening: string) => { tex: string, length: number } | undefined
  isDisplay: boolean | 'alone'
}

const RE_BLANK = /\n[ \t>]*\n/
/** Characters that a formula in a sentence may have. */
const MAX_INLINE = 600

/** The ways in which articles write formulas, each tried where the one before fails. */
const delimiters: Delimiter[] = [
  { opens: /\$\$(?!\$)/y, end: rest => closedBy(rest, /(?<![\\$])\$\$(?!\$)/, 20_000), isDisplay: 'alone' },
  { opens: /\$`/y, end: rest => closedBy(rest, /`\$/, MAX_INLINE), isDisplay: false },
  { opens: /\$(?=[^\s$])/y, end: endOfDollars, isDisplay: false },
  // With spaces within, as KaTeX's own examples have it, it must look like one: "$ 5 or $ 10" doesn't.
  {
    opens: /\$(?=[ \t]\S)/y,
    end: rest => ifTex(closedBy(rest, /[ \t]\$(?![\p{L}\p{N}$])/u, MAX_INLINE)),
    isDisplay: false,
  },
  { opens: /\\\\\[/y, end: rest => closedBy(rest, /\\\\\]/, 20_000), isDisplay: true },
  // Nobody escapes a bracket that stands alone on its line.
  {
    opens: /\\\[(?=[ \t]*\n)/y,
    end: rest => closedBy(rest, /\n[ \t>]*\\\](?=[ \t.,;]*(?:\n|$))/, 20_000),
    isDisplay: true,
  },
  { opens: /\\\[/y, end: rest => ifTex(closedBy(rest, /(?<!\\)\\\]/, 20_000)), isDisplay: true },
  { opens: /\\\\\(/y, end: rest => closedBy(rest, /\\\\\)/, MAX_INLINE), isDisplay: false },
  { opens: /\\\(/y, end: rest => ifTex(closedBy(rest, /(?<!\\)\\\)/, MAX_INLINE)), isDisplay: false },
  {
    opens: /\\begin\{(?:equation|align|alignat|gather|eqnarray|multline|displaymath|flalign)\*?\}/y,
    end: endOfEnvironment,
    isDisplay: true,
  },
]

/**
 * Finds the formulas of a text before Markdown can read their `_`, `*` and `|`, and hides them from it.
 * Prices in dollars are none.
 * @param text Markdown
 * @param codeAt the end of the code that a place lies in, if it does: nothing in code is a formula
 * @param first the number of the first formula
 */
export function hideFormulas(text: string, codeAt: (offset: number) => number | undefined, first = 0): HiddenFormulas {
  const formulas: FoundFormula[] = []
  let out = ''
  let from = 0
  for (let at = nextStart(text, 0); at < text.length; at = nextStart(text, at)) {
    const code = codeAt(at)
    if (code !== undefined) {
      at = Math.max(code, at + 1)
      continue
    }
    const found = formulaAt(text, at)
    if (!found) {
      // An escaped sign opens nothing, nor does what is left of a longer run of them.
      at += /^(?:\\.|\$+)/s.exec(text.slice(at, at + 20))?.[0].length ?? 1
      continue
    }
    const { source } = found
    const lines = source.split('\n').length - 1
    out += `${text.slice(from, at)}${OPEN}${first + formulas.length}${CLOSE}${`\n${FILLER}`.repeat(lines)}`
    formulas.push(found)
    at += source.length
    from = at
  }
  return { text: out + text.slice(from), formulas }
}

function nextStart(text: string, from: number): number {
  const found = /[$\\]/g
  found.lastIndex = from
  return found.exec(text)?.index ?? text.length
}

function formulaAt(text: string, at: number): FoundFormula | undefined {
  for (const { opens, end, isDisplay } of delimiters) {
    opens.lastIndex = at
    const opening = opens.exec(text)?.[0]
    const found
      = opening === undefined ? undefined : end(text.slice(at + opening.length, at + opening.length + 20_100), opening)
    if (opening === undefined || !found || (opening === '$' && /[\p{L}\p{N}]/u.test(text[at - 1] ?? '')))
      continue
    const source = text.slice(at, at + opening.length + found.length)
    // In a quote each line has a mark of its own.
    const isQuoted = /(?:^|\n)[ \t]*>[^\n]*$/.test(text.slice(Math.max(0, at - 200), at))
    return {
      tex: isQuoted ? found.tex.replace(/\n[ \t]*>/g, '\n') : found.tex,
      isDisplay: isDisplay === 'alone' ? isAlone(text, at, source) : isDisplay,
      source,
    }
  }
  return undefined
}

/** Whether nothing else stands on a formula's lines, but for a full stop or a comma after it. */
function isAlone(text: string, at: number, source: string): boolean {
  const before = text.slice(text.lastIndexOf('\n', at - 1) + 1, at)
  const [after = ''] = text.slice(at + source.length, at + source.length + 200).split('\n')
  return /^[ \t>]*$/.test(before) && /^[ \t.,;:]*(?:(?:\{#[^{}]*\}|\([\w:-]+\))[ \t]*)?$/.test(after)
}

function closedBy(rest: string, closing: RegExp, most: number): { tex: string, length: number } | undefined {
  const match = closing.exec(rest)
  const tex = match ? rest.slice(0, match.index) : ''
  return match && match.index <= most && tex.trim() !== '' && (most > MAX_INLINE || !RE_BLANK.test(tex))
    ? { tex, length: match.index + match[0].length }
    : undefined
}

/** Pandoc's rule: no white space within either dollar, no digit after the last; and no prose between two prices. */
function endOfDollars(rest: string): { tex: string, length: number } | undefined {
  for (let at = 1; at < Math.min(rest.length, MAX_INLINE); at++) {
    if (rest[at] === '\\') {
      at++
    }
    else if (rest[at] === '$') {
      const tex = rest.slice(0, at)
      const isClosed = /\S$/.test(tex) && !/^[\p{L}\p{N}$]/u.test(rest.slice(at + 1, at + 3))
      return isClosed && !RE_BLANK.test(tex) && !isPrice(tex) && !isProse(tex) ? { tex, length: at + 1 } : undefined
    }
  }
  return undefined
}

/** "5 million (or 6": an amount, and words after it. */
function isPrice(tex: string): boolean {
  return /^\d/.test(tex)
    && /\s\p{L}{2,}|\d[km]?[,.;)]?\s[(–—-]?\s?\p{L}{2,}/iu.test(withoutCommands(tex))
    && !/[\\^=]/.test(tex)
}

/** Two or more words that are no commands, nor the text within one. */
function isProse(tex: string): boolean {
  return /\p{L}{3,}[,;.]?\s+\p{L}{2,}/u.test(withoutCommands(tex))
}

function withoutCommands(tex: string): string {
  return tex
    .replace(/\\(?:text|mathrm|operatorname|textbf|textit|mbox|rm|mathit)\w*\*?\s*\{[^{}]*\}/g, ' + ')
    .replace(/\\[a-z]+/gi, ' + ')
}

/** "n", "2k", "f(x)", "a, b": letters that stand for something. */
function isVariable(tex: string): boolean {
  return tex.length <= 12 && !/[a-z]{2}/i.test(tex) && /[a-z\d]/i.test(tex) && /^[\w\s+*/,.'()|-]*$/.test(tex)
}

/** Escaped brackets are Markdown for brackets, unless what they hold is more than words. */
function ifTex(found: { tex: string, length: number } | undefined): { tex: string, length: number } | undefined {
  return found
    && (/\\[a-z]|[\^=<>]|_\w|_\{/i.test(found.tex) || isVariable(found.tex) || /^ \w+ $/.test(found.tex))
    && !isProse(found.tex)
    ? found
    : undefined
}

function endOfEnvironment(rest: string, opening: string): { tex: string, length: number } | undefined {
  const closing = opening.replace('begin', 'end')
  const at = rest.indexOf(closing)
  return at < 0 ? undefined : { tex: `${opening}${rest.slice(0, at)}${closing}`, length: at + closing.length }
}
