import type { SourceFormula } from '../../model/article.ts'
import type { BodyContext } from '../context.ts'
import type { SpanLookup } from '../scanner/spans.ts'
import { isInHtmlComment } from '../../model/html-comments.ts'
import { FORMULA_END, FORMULA_LINE, FORMULA_START, stripPlaceholders } from '../../model/sentinel-characters.ts'
import { createCodeLookup } from '../scanner/find-code.ts'

/** The text with a placeholder for each formula, and the formulas by index. */
export interface ExtractedFormulas {
  text: string
  formulas: SourceFormula[]
}

/** `length` includes the closing delimiter. */
interface FormulaEnd {
  tex: string
  length: number
}

interface Delimiter {
  opens: RegExp
  /** Finds the end, given the text after the opening delimiter. */
  end: (rest: string, opening: string) => FormulaEnd | undefined
  isDisplay: boolean | 'alone'
}

const RE_BLANK = /\n[ \t>]*\n/
const RE_HEADING = /\n {0,3}#{1,6}[ \t]/
const RE_DIRECTIVE = /<!--\s*(?:slide|note|answer):/
/** Maximum characters in an inline formula. */
const MAX_INLINE = 600

/** Supported delimiters, tried in order. */
const delimiters: Delimiter[] = [
  { opens: /\$\$(?!\$)/y, end: rest => readUntil(rest, /(?<![\\$])\$\$(?!\$)/, 20_000), isDisplay: 'alone' },
  { opens: /\$`/y, end: rest => readUntil(rest, /`\$/, MAX_INLINE), isDisplay: false },
  { opens: /\$(?=[^\s$])/y, end: readDollarFormula, isDisplay: false },
  // With spaces inside the dollars, as in KaTeX's examples, the content must look like TeX: "$ 5 or $ 10" doesn't.
  {
    opens: /\$(?=[ \t]\S)/y,
    end: rest => keepIfTex(readUntil(rest, /[ \t]\$(?![\p{L}\p{N}$])/u, MAX_INLINE)),
    isDisplay: false,
  },
  { opens: /\\\\\[/y, end: rest => readUntil(rest, /\\\\\]/, 20_000), isDisplay: true },
  // A bracket alone on its line is never a Markdown escape.
  {
    opens: /\\\[(?=[ \t]*\n)/y,
    end: rest => readUntil(rest, /\n[ \t>]*\\\](?=[ \t.,;]*(?:\n|$))/, 20_000),
    isDisplay: true,
  },
  { opens: /\\\[/y, end: rest => keepIfTex(readUntil(rest, /(?<!\\)\\\]/, 20_000)), isDisplay: true },
  { opens: /\\\\\(/y, end: rest => readUntil(rest, /\\\\\)/, MAX_INLINE), isDisplay: false },
  { opens: /\\\(/y, end: rest => keepIfTex(readUntil(rest, /(?<!\\)\\\)/, MAX_INLINE)), isDisplay: false },
  {
    opens: /\\\(/y,
    end: rest => keepIfBracketed(readUntil(rest, /(?<!\\)\\\)/, MAX_INLINE)),
    isDisplay: false,
  },
  {
    opens: /\\begin\{(?:equation|align|alignat|gather|eqnarray|multline|displaymath|flalign)\*?\}/y,
    end: readEnvironment,
    isDisplay: true,
  },
]

/**
 * Replaces formulas with placeholders, so that Markdown doesn't interpret their `_`, `*` and `|`. Ignores dollar
 * prices.
 * @param text Markdown
 * @param findCodeEnd returns the end of the code containing an offset; code is skipped
 * @param first index of the first formula
 */
export function extractFormulas(text: string, findCodeEnd: SpanLookup, first = 0): ExtractedFormulas {
  const formulas: SourceFormula[] = []
  let out = ''
  let from = 0
  for (let at = findNextStart(text, 0); at < text.length; at = findNextStart(text, at)) {
    const code = findCodeEnd(at)
    if (code !== undefined) {
      at = Math.max(code, at + 1)
      continue
    }
    const found = parseFormulaAt(text, at)
    if (!found) {
      // Skip an escaped character or the rest of a run of dollars.
      at += /^(?:\\.|\$+)/s.exec(text.slice(at, at + 20))?.[0].length ?? 1
      continue
    }
    const { source } = found
    const lines = source.split('\n').length - 1
    out += `${text.slice(from, at)}${FORMULA_START}${first + formulas.length}${FORMULA_END}${`\n${FORMULA_LINE}`.repeat(lines)}`
    formulas.push(found)
    at += source.length
    from = at
  }
  return { text: out + text.slice(from), formulas }
}

/** Tests whether a zero-based line continues a formula. Scans the text on first use. */
export function createFormulaLineTest(text: string): (line: number) => boolean {
  let lines: string[] | undefined

  return line => {
    lines ??= extractFormulas(text, createCodeLookup(text, 'parsed')).text.split('\n')
    return lines[line]!.startsWith(FORMULA_LINE)
  }
}

function findNextStart(text: string, from: number): number {
  const found = /[$\\]/g
  found.lastIndex = from
  return found.exec(text)?.index ?? text.length
}

function parseFormulaAt(text: string, at: number): SourceFormula | undefined {
  for (const { opens, end, isDisplay } of delimiters) {
    opens.lastIndex = at
    const opening = opens.exec(text)?.[0]
    const found =
      opening === undefined ? undefined : end(text.slice(at + opening.length, at + opening.length + 20_100), opening)
    if (opening === undefined || !found || (opening === '$' && /[\p{L}\p{N}]/u.test(text[at - 1] ?? ''))) continue
    const source = text.slice(at, at + opening.length + found.length)
    if (crossesComment(text, at, source)) continue

    // Inside a blockquote, strip the `>` from each line.
    const isQuoted = /(?:^|\n)[ \t]*>[^\n]*$/.test(text.slice(Math.max(0, at - 200), at))
    return {
      tex: isQuoted ? found.tex.replace(/\n[ \t]*>/g, '\n') : found.tex,
      isDisplay: isDisplay === 'alone' ? isAlone(text, at, source) : isDisplay,
      source,
    }
  }
  return undefined
}

/** Whether only one delimiter is in a comment. The formula would swallow that comment's start or end. */
function crossesComment(text: string, at: number, source: string): boolean {
  return source.lastIndexOf('<!--') > source.lastIndexOf('-->') || (source.includes('-->') && isInHtmlComment(text, at))
}

/** Whether a formula is alone on its lines, apart from trailing punctuation or a label. */
function isAlone(text: string, at: number, source: string): boolean {
  const before = text.slice(text.lastIndexOf('\n', at - 1) + 1, at)
  const [after = ''] = text.slice(at + source.length, at + source.length + 200).split('\n')
  return /^[ \t>]*$/.test(before) && /^[ \t.,;:]*(?:(?:\{#[^{}]*\}|\([\w:-]+\))[ \t]*)?$/.test(after)
}

function readUntil(rest: string, closing: RegExp, maxLength: number): FormulaEnd | undefined {
  const match = closing.exec(rest)
  const tex = match ? rest.slice(0, match.index) : ''
  // A stray delimiter would otherwise swallow a section's `slide: hide`, and so publish the rest of it.
  if (RE_HEADING.test(tex) || (RE_BLANK.test(tex) && RE_DIRECTIVE.test(tex))) return undefined

  return match && match.index <= maxLength && tex.trim() !== '' && (maxLength > MAX_INLINE || !RE_BLANK.test(tex))
    ? { tex, length: match.index + match[0].length }
    : undefined
}

/**
 * Pandoc's rule: no whitespace inside either dollar, and no digit after the last. Also rejects prose between two
 * prices.
 */
function readDollarFormula(rest: string): FormulaEnd | undefined {
  for (let at = 1; at < Math.min(rest.length, MAX_INLINE); at++) {
    if (rest[at] === '\\') {
      at++
    } else if (rest[at] === '$') {
      const tex = rest.slice(0, at)
      const isClosed = /\S$/.test(tex) && !/^[\p{L}\p{N}$]/u.test(rest.slice(at + 1, at + 3))
      return isClosed && !RE_BLANK.test(tex) && !isPrice(tex) && !isProse(tex) ? { tex, length: at + 1 } : undefined
    }
  }
  return undefined
}

/** Matches an amount followed by words: "5 million (or 6". */
function isPrice(tex: string): boolean {
  return (
    /^\d/.test(tex) &&
    /\s\p{L}{2,}|\d[km]?[,.;)]?\s[(–—-]?\s?\p{L}{2,}/iu.test(stripCommands(tex)) &&
    !/[\\^=]/.test(tex)
  )
}

/** Whether there are two or more words outside commands and their text arguments. */
function isProse(tex: string): boolean {
  return /\p{L}{3,}[,;.]?\s+\p{L}{2,}/u.test(stripCommands(tex))
}

function stripCommands(tex: string): string {
  return tex
    .replace(/\\(?:text|mathrm|operatorname|textbf|textit|mbox|rm|mathit)\w*\*?\s*\{[^{}]*\}/g, ' + ')
    .replace(/\\[a-z]+/gi, ' + ')
}

/** Matches short expressions: "n", "2k", "f(x)", "a, b". */
function isVariable(tex: string): boolean {
  return tex.length <= 12 && !/[a-z]{2}/i.test(tex) && /[a-z\d]/i.test(tex) && /^[\w\s+*/,.'()|-]*$/.test(tex)
}

/** Escaped brackets are Markdown escapes unless their content looks like TeX. */
function keepIfTex(found: FormulaEnd | undefined): FormulaEnd | undefined {
  return found &&
    (/\\[a-z]|[\^=<>]|_\w|_\{/i.test(found.tex) || isVariable(found.tex) || /^ \w+ $/.test(found.tex)) &&
    !isProse(found.tex)
    ? found
    : undefined
}

/** An index, a function of one letter or an interval: "G[i, j]", "O(n log n)", "[0, 1]". */
const RE_BRACKETED = /(?<![\p{L}\p{N}])[a-z][[(]|^\s*\[[^\]]*,/iu
const RE_LINK = /\][[(]\S*[a-z]{2}/i

function keepIfBracketed(found: FormulaEnd | undefined): FormulaEnd | undefined {
  return found && RE_BRACKETED.test(found.tex) && !RE_LINK.test(found.tex) && !isProse(found.tex) ? found : undefined
}

function readEnvironment(rest: string, opening: string): FormulaEnd | undefined {
  const closing = opening.replace('begin', 'end')
  const at = rest.indexOf(closing)
  return at < 0 ? undefined : { tex: `${opening}${rest.slice(0, at)}${closing}`, length: at + closing.length }
}

/** Telling formulas from code takes an extra parse, which a text without these can skip. */
const RE_FORMULA_START = /\$|\\[([]|\\begin\{/

/** Replaces each formula with a placeholder, and adds it to the article's formulas. */
export function maskFormulas(text: string, { formulas }: BodyContext): string {
  if (!RE_FORMULA_START.test(text)) return text

  const extracted = extractFormulas(text, createCodeLookup(text, 'parsed'), formulas.length)
  for (const formula of extracted.formulas)
    formulas.push({ ...formula, tex: stripPlaceholders(formula.tex), source: stripPlaceholders(formula.source) })

  return extracted.text
}
