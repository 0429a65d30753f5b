/** Tells TeX from text that has the same delimiters: prices, shell variables and Markdown escapes. */

/** What is between two delimiters, and the text around them. */
export interface FormulaCandidate {
  tex: string
  /** The end of the opening delimiter's line, up to it. */
  before: string
  /** The rest of the closing delimiter's line. */
  after: string
  /** Whether the file has other formulas in `\(…\)`. */
  usesParentheses: boolean
}

const RE_COMMAND = /\\[a-z]/i
/** `x^2`, `x_max` and `loss_i`, but not `[^1]`, `my_file` or an escaped `\_`. */
const RE_SCRIPT = /[^\s\\[] ?\^|(?<!\\)_(?:\{|[a-z\d](?![a-z]))|(?<![a-z\d])[a-z]_\w/i
const RE_RELATION = /(?<!\\)[=<>]/
const RE_TEX_COMMENT = /(?<![\\\d])%.*/g
const RE_TEXT_COMMAND = /\\(?:text|mathrm|operatorname|mbox|rm|mathit)\w*\*?\s*\{[^{}]*\}/g
const RE_GROUP = /\{(?:[^{}]|\{[^{}]*\})*\}/g

const RE_TWO_WORDS = /\p{L}{3}[,;.]?\s+\p{L}{2}/u
const RE_FOUR_WORDS = /\p{L}{3},? \p{L}{2,20},? \p{L}{2,20},? \p{L}{3}/u
/** Three letters that aren't a function's name. */
const RE_WORD = /(?<!\p{L})(?!(?:sin|cos|tan|log|exp|min|max|mod)\b)\p{L}{3,30}(?![\p{L}(])/u
/** Formulas have only Latin and Greek letters outside `\text`. */
const RE_OTHER_SCRIPT = /[^\P{L}\p{sc=Latin}\p{sc=Greek}\p{sc=Common}]/u
const RE_PADDED_NAME = /^ (?!(?:and|or|to|vs|et|ou|und|oder) )\w+ $/

export const RE_PARAGRAPH_BREAK = /\n[ \t>]*\n/
const RE_HEADING_OR_FENCE = /\n(?: {0,3}#{1,6}[ \t]|[ \t>]*```)/
/** The row below a table's header. */
const RE_TABLE_RULE = /\n[ \t>]*\|(?: ?:?-+:? ?\|)+[ \t]*\n/
/** TeX's quotations also start with a backtick, but end with an apostrophe. */
const RE_CODE_SPAN = /(?<![\\`])`[^`'\n]+`/
const RE_DIRECTIVE = /<!--\s*(?:slide|note|answer):/
/** The start of the next list item or table row. */
const RE_NEXT_ITEM = /\n[ \t>]*(?:[-*+]|\d+[.)])[ \t]+(?:[*_[]|\p{L}{3})|\|[ \t]*\n[ \t>]*\|/u
const RE_LINE_START = /^[ \t>]*$/
/** Punctuation or a label may follow a display formula. */
const RE_LINE_END = /^[ \t.,;:]*(?:(?:\{#[^{}]*\}|\([\w:-]+\))[ \t]*)?$/

function containsTex(tex: string): boolean {
  return RE_COMMAND.test(tex) || RE_SCRIPT.test(tex)
}

function stripCommands(tex: string): string {
  return tex.replace(RE_TEXT_COMMAND, ' + ').replace(/\\[a-z]+/gi, ' + ')
}

/** Whether there are two or more words outside commands and their text arguments. */
function isProse(tex: string): boolean {
  return RE_TWO_WORDS.test(stripCommands(tex))
}

/** Matches short expressions: "n", "2k", "f(x)", "a, b". */
function isVariable(tex: string): boolean {
  return tex.length <= 12 && !/[a-z]{2}/i.test(tex) && /[a-z\d]/i.test(tex) && /^[\w\s+*/,.'()|-]*$/.test(tex)
}

export function isAlone({ before, after }: FormulaCandidate): boolean {
  return RE_LINE_START.test(before) && RE_LINE_END.test(after)
}

/** Whether a stray delimiter has found its partner in another block. No kind of formula may do that. */
export function spansText(tex: string): boolean {
  if (RE_HEADING_OR_FENCE.test(tex)) return true
  if (!RE_PARAGRAPH_BREAK.test(tex)) return false

  const uncommented = tex.replace(RE_TEX_COMMENT, '')
  if (RE_TABLE_RULE.test(uncommented) || RE_CODE_SPAN.test(uncommented)) return true

  // It would swallow a section's `slide: hide`, and so publish the rest of it.
  return RE_DIRECTIVE.test(tex) || uncommented.split(RE_PARAGRAPH_BREAK).some(isProseParagraph)
}

/** Whether the closing delimiter is in a code span that opens after the opening one. */
export function closesInCode({ tex, after }: FormulaCandidate): boolean {
  const backtickRuns = tex.match(/(?<!\\)`+/g) ?? []
  return backtickRuns.length % 2 === 1 && after.includes('`')
}

/** A table's row is one line, and a heading ends at a blank line at the latest. */
export function leavesBlock({ tex, before }: FormulaCandidate): boolean {
  if (/^[ \t>]*\| /.test(before)) return tex.includes('\n')
  return /^[ \t>]*#{1,6} /.test(before) && RE_PARAGRAPH_BREAK.test(tex)
}

function isProseParagraph(paragraph: string): boolean {
  const words = stripCommands(paragraph.replace(RE_GROUP, ' + '))
  if (containsTex(paragraph) || RE_RELATION.test(paragraph)) return RE_FOUR_WORDS.test(words)

  return RE_TWO_WORDS.test(words) || RE_OTHER_SCRIPT.test(words)
}

const RE_TIGHT = /^[\p{L}\p{N}([{|+<=-](?:.*\S)?$/su
const RE_LEADING_PUNCTUATION = /^\s*[,.;:!?)"'”’*/]/
const RE_CLOSES_OWN_LINE = /\n[ \t>]*$/

/** Whether the closing delimiter starts its line, or the TeX has its lines to itself. */
function hasOwnLines({ tex, before, after }: FormulaCandidate): boolean {
  if (/\n[ \t]*$/.test(tex)) return true
  // In `log_$$`, it is a process ID.
  return /^[ \t]*\n/.test(tex) && !/[\w./-]$/.test(before) && RE_LINE_END.test(after)
}

/** For `$$`, `\\(`, `\\[` and environments, which are rarely text: a price range, a process ID or a mention. */
export function isMarkedFormula(candidate: FormulaCandidate): boolean {
  const tex = candidate.tex.replace(RE_TEX_COMMENT, '')
  if (RE_COMMAND.test(tex) || isAlone(candidate)) return true
  if (RE_PARAGRAPH_BREAK.test(tex)) {
    // As text, it would show its TeX comments.
    const hasComment = tex !== candidate.tex
    return (hasComment || hasOwnLines(candidate)) && (containsTex(tex) || RE_RELATION.test(tex))
  }
  if (RE_NEXT_ITEM.test(tex)) return false
  if (RE_TIGHT.test(tex) || RE_PADDED_NAME.test(tex)) return true

  const hasOperator = RE_SCRIPT.test(tex) || /[=<>+]/.test(tex)
  if (hasOperator && RE_CLOSES_OWN_LINE.test(tex)) return true
  if (RE_LEADING_PUNCTUATION.test(tex) || isProse(tex)) return false
  if (hasOperator) return true

  const isOneWord = /^ \w+ $/.test(tex)
  return /[\p{L}\p{N}]/u.test(tex) && !isOneWord && !RE_WORD.test(tex) && !RE_OTHER_SCRIPT.test(tex)
}

/** The dollar is quoted, in brackets or bold, or a shell's `"$@"`, and a word follows. */
const RE_MENTIONED_DOLLAR = /^[@*?#!]?[)"'”’*,][^$]*\s\p{L}{2}/u
/** A quote, a table row or a numbered list. */
const RE_NEXT_BLOCK = /\n[ \t]*(?:[>|]|\d+[.)]) /
/** The first of two shell variables: `${dir}/` and `$(pwd):`. */
const RE_SHELL_PREFIX = /^\{\w+\}$|[/:=_.,"-]$/

function entersBlock(tex: string): boolean {
  return RE_NEXT_ITEM.test(tex) || RE_NEXT_BLOCK.test(tex)
}

/** Pandoc's rule: no whitespace inside either dollar, and no letter or digit outside. */
export function isDollarFormula({ tex, before, after }: FormulaCandidate): boolean {
  const isDelimited = /\S$/.test(tex) && !/[\p{L}\p{N}]$/u.test(before) && !/^[\p{L}\p{N}$]/u.test(after)
  if (!isDelimited || isProse(tex)) return false
  if (/[\\^]/.test(tex)) return true

  const isShell = /^[{(]\w/.test(after) && RE_SHELL_PREFIX.test(tex)
  return !isShell && !isPrice(tex) && !entersBlock(tex) && !RE_MENTIONED_DOLLAR.test(tex)
}

/** Whether two dollars belong together, rather than to two formulas. Only `\text{…}` can have dollars in it. */
export function isEnvironment({ tex }: FormulaCandidate): boolean {
  return !/(?<!\\)\$/.test(tex.replace(RE_GROUP, ''))
}

/** Matches an amount followed by words: "5 million (or 6". */
function isPrice(tex: string): boolean {
  return /^\d/.test(tex) && /\s\p{L}{2}|\d[km]?[,.;)]?\s[(–—-]\s?\p{L}{2}/iu.test(tex) && !tex.includes('=')
}

function isExpression(tex: string): boolean {
  const hasMath = containsTex(tex) || RE_RELATION.test(tex) || isVariable(tex) || RE_PADDED_NAME.test(tex)
  return hasMath && !isProse(tex) && !tex.includes('://')
}

const RE_WORD_END = /[a-z\d\]]$/i
const RE_BULLET = /\n[ \t]*[-*+] /
const RE_OPERAND = /[\p{L}\p{N}]/u
/** What follows the dollar of `$(pwd)`, `${dir}`, `$#` or `$@`. */
const RE_SHELL_EXPANSION = /^(?:[({]\w|[#@])/

/** With spaces inside the dollars, as in KaTeX's examples. "$ 5 or $ 10" and two shell prompts are text. */
export function isSpacedDollarFormula({ tex, before, after }: FormulaCandidate): boolean {
  if (!isExpression(tex) || RE_CODE_SPAN.test(tex)) return false

  const isCurrencyOrShell = RE_WORD_END.test(before) || RE_SHELL_EXPANSION.test(after)
  if (RE_COMMAND.test(tex)) return !isCurrencyOrShell || !(entersBlock(tex) || RE_BULLET.test(tex))

  const isTwoPrompts = RE_CLOSES_OWN_LINE.test(tex) || (tex.includes('\n') && isVariable(tex))
  return !isCurrencyOrShell && !isTwoPrompts && RE_OPERAND.test(tex) && !/[$`]/.test(tex)
}

/** `\[1\]` and `\[a\]` are labels, even on a line of their own. */
const RE_LABEL = /^(?:[a-z]|[\d ,.-]+)$/i

/** `\[…\]` is how Pandoc and other converters write plain brackets, so in a sentence it needs TeX. */
export function isBracketFormula(candidate: FormulaCandidate): boolean {
  const { tex, before } = candidate
  if (!isExpression(tex)) return false
  if (isAlone(candidate)) return !RE_LABEL.test(tex)

  const isIndex = RE_WORD_END.test(before)
  if (isIndex) return RE_COMMAND.test(tex)

  // A converter adds no spaces.
  const isPaddedEquation = /^\s/.test(tex) && /\s$/.test(tex) && RE_RELATION.test(tex)
  return containsTex(tex) || isPaddedEquation
}

/** An index, a function of one letter or an interval: "G[i, j]", "O(n log n)", "[0, 1]". */
const RE_BRACKETED = /(?<![\p{L}\p{N}])[a-z][[(]|^\s*\[[^\]]*,/iu
const RE_LINK = /\][[(]\S*[a-z]{2}/i
const RE_PARENTHESES = /(?<=\\\()[^()\n]{1,80}/g
const RE_LETTER_IN_SENTENCE = /[\p{L},] \\\([a-z]\\\)/iu

/** Whether a text has a `\(…\)` that is clearly a formula. */
export function hasParenthesesFormula(text: string): boolean {
  return RE_LETTER_IN_SENTENCE.test(text) || (text.match(RE_PARENTHESES) ?? []).some(containsTex)
}

/** `\(…\)` is text in "file(s)", and as a year or an item's label, unless the file writes its formulas that way. */
export function isParenthesesFormula({ tex, before, after, usesParentheses }: FormulaCandidate): boolean {
  if (RE_BRACKETED.test(tex) && !RE_LINK.test(tex) && !isProse(tex)) return true
  if (!isExpression(tex)) return false
  if (containsTex(tex)) return true
  if (/[a-z]$/i.test(before)) return false

  const isItemLabel = RE_LINE_START.test(before) && RE_LABEL.test(tex) && /^ [\p{Lu}\d]/u.test(after)
  const isNumber = /^[\d ,.-]+$/.test(tex)
  return usesParentheses || !(isItemLabel || isNumber)
}
