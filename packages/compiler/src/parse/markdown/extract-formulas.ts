import type { SourceFormula } from '../../model/article.ts'
import type { BodyContext } from '../context.ts'
import type { SpanLookup } from '../scanner/spans.ts'
import type { FormulaCandidate } from './formula-rules.ts'
import { isInHtmlComment } from '../../model/html-comments.ts'
import { FORMULA_END, FORMULA_LINE, FORMULA_START, stripPlaceholders } from '../../model/sentinel-characters.ts'
import { createCodeLookup } from '../scanner/find-code.ts'
import {
  closesInCode,
  hasParenthesesFormula,
  isAlone,
  isBracketFormula,
  isDollarFormula,
  isEnvironment,
  isMarkedFormula,
  isParenthesesFormula,
  isSpacedDollarFormula,
  leavesBlock,
  RE_PARAGRAPH_BREAK,
  spansText,
} from './formula-rules.ts'

/** The text with a placeholder for each formula, and the formulas by index. */
export interface ExtractedFormulas {
  text: string
  formulas: SourceFormula[]
}

interface Delimiter {
  opens: RegExp
  /** May capture another opening delimiter instead, which shows that the first is text. */
  closes: RegExp
  /** With `alone`, it depends on whether the formula has its lines to itself. */
  display: 'never' | 'always' | 'alone'
  /** It has a display formula's limits, even if it is inline. */
  isLong?: boolean
  /** Without it, the delimiters are never text. */
  isFormula?: (candidate: FormulaCandidate) => boolean
}

/** In characters. */
const MAX_INLINE = 600
const MAX_DISPLAY = 20_000
/** How much of a formula's line is read on either side. */
const CONTEXT_LENGTH = 200

const ENVIRONMENTS = ['equation', 'align', 'alignat', 'gather', 'eqnarray', 'multline', 'displaymath', 'flalign']

/** Supported delimiters, tried in order. */
const DELIMITERS: Delimiter[] = [
  { opens: /\$\$(?!\$)/y, closes: /(?<![\\$])\$\$(?!\$)/, display: 'alone', isFormula: isMarkedFormula },
  // Notebooks put single dollars around an environment.
  {
    opens: /\$(?=\s{0,20}\\begin\{)/y,
    closes: /\$(?<=\\end\{[\w*]{1,20}\}\s{0,20}\$)|(\$\s{0,20}\\begin)/,
    display: 'never',
    isLong: true,
    isFormula: isEnvironment,
  },
  { opens: /\$`/y, closes: /`\$/, display: 'never' },
  { opens: /\$(?=[^\s$])/y, closes: /\$(?<=(?:^|[^\\])(?:\\\\)*\$)/, display: 'never', isFormula: isDollarFormula },
  { opens: /\$(?=[ \t]\S)/y, closes: /[ \t]\$(?![\p{L}\p{N}$])/u, display: 'never', isFormula: isSpacedDollarFormula },
  { opens: /\\\\\[/y, closes: /\\\\\]|(\\\\\[)(?![\d.-])/, display: 'always', isFormula: isMarkedFormula },
  // A bracket alone on its line is never a Markdown escape.
  { opens: /\\\[(?=[ \t]*\n)/y, closes: /\n[ \t>]*\\\](?=[ \t.,;]*(?:\n|$))/, display: 'always' },
  { opens: /\\\[/y, closes: /(?<!\\)\\(?:\]|(\[))/, display: 'always', isFormula: isBracketFormula },
  { opens: /\\\\\(/y, closes: /\\\\\)/, display: 'never', isFormula: isMarkedFormula },
  { opens: /\\\(/y, closes: /(?<!\\)\\\)/, display: 'never', isFormula: isParenthesesFormula },
  ...ENVIRONMENTS.map((name): Delimiter => ({
    opens: new RegExp(String.raw`\\begin\{${name}\*?\}`, 'y'),
    closes: new RegExp(String.raw`\\end\{${name}\*?\}`),
    display: 'always',
    isFormula: isMarkedFormula,
  })),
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
  const usesParentheses = hasParenthesesFormula(text)
  let out = ''
  let from = 0
  for (let at = findNextStart(text, 0); at < text.length; at = findNextStart(text, at)) {
    const code = findCodeEnd(at)
    if (code !== undefined) {
      at = Math.max(code, at + 1)
      continue
    }
    const found = parseFormulaAt(text, at, usesParentheses)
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

/** Reads the formula that starts at an offset, if one does. */
export function parseFormulaAt(text: string, at: number, usesParentheses = false): SourceFormula | undefined {
  for (const delimiter of DELIMITERS) {
    const { display, isFormula } = delimiter
    const found = readDelimited(text, at, delimiter)
    if (!found || crossesComment(text, at, found.source)) continue

    const { source } = found
    const end = at + source.length
    const before = text
      .slice(Math.max(0, at - CONTEXT_LENGTH), at)
      .split('\n')
      .at(-1)!
    const [after = ''] = text.slice(end, end + CONTEXT_LENGTH).split('\n')
    const tex = /^[ \t]*>/.test(before) ? found.tex.replace(/\n[ \t]*>/g, '\n') : found.tex
    const candidate = { tex, before, after, usesParentheses }
    if (closesInCode(candidate) || leavesBlock(candidate) || isFormula?.(candidate) === false) continue

    return {
      // KaTeX needs an environment's delimiters.
      tex: source.startsWith('\\begin') ? source.replace(found.tex, () => tex) : tex,
      isDisplay: display === 'alone' ? isAlone(candidate) : display === 'always',
      source,
    }
  }
  return undefined
}

function readDelimited(
  text: string,
  at: number,
  { opens, closes, display, isLong }: Delimiter,
): Pick<SourceFormula, 'tex' | 'source'> | undefined {
  opens.lastIndex = at
  if (!opens.test(text)) return undefined

  const start = opens.lastIndex
  const isInline = display === 'never' && !isLong
  const closing = closes.exec(text.slice(start, start + (isInline ? MAX_INLINE : MAX_DISPLAY)))
  if (!closing || closing[1]) return undefined

  const tex = text.slice(start, start + closing.index)
  if (tex.trim() === '' || (isInline && RE_PARAGRAPH_BREAK.test(tex)) || spansText(tex)) return undefined

  return { tex, source: text.slice(at, start + closing.index + closing[0].length) }
}

/** Whether only one delimiter is in a comment. The formula would swallow that comment's start or end. */
function crossesComment(text: string, at: number, source: string): boolean {
  return source.lastIndexOf('<!--') > source.lastIndexOf('-->') || (source.includes('-->') && isInHtmlComment(text, at))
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
