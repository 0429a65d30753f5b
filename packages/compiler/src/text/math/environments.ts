/** Finds the outer environment, rows and cells of a formula. Those of a group, a matrix or cases stay whole. */

export interface Environment {
  name: string
  before: string
  /** `\begin{…}` and its argument. */
  opening: string
  rows: Row[]
  closing: string
  after: string
}

export interface Row {
  tex: string
  /** The `\\` after it, with its extra space. Empty for the last row. */
  separator: string
}

const RE_TOKEN = /\\begin\{[^{}]*\}|\\end\{[^{}]*\}|\\\\(?:\[[^[\]]*\])?|\\[a-z]+|\\.|[{}&]/gis
const RE_OPENS = /^(?:\{|\\left|\\begin\{.*)$/
const RE_CLOSES = /^(?:\}|\\right|\\end\{.*)$/
const RE_ROW_END = /^\\(?:\\|cr$)/
const RE_BEGIN = /^\\begin\{(?:(alignat\*?|alignedat|d?array)\}\s*\{[^{}]*|([^{}]*))\}/

/** Lists the tokens outside any group or environment, including those that open and close one. */
function listOuterTokens(tex: string): RegExpExecArray[] {
  let depth = 0

  return [...tex.matchAll(RE_TOKEN)].filter(([token]) => {
    if (RE_OPENS.test(token)) return depth++ === 0
    if (RE_CLOSES.test(token)) depth--
    return depth === 0
  })
}

function splitAtTokens(tex: string, pattern: RegExp): Row[] {
  const pieces: Row[] = []
  let from = 0
  for (const { 0: separator, index } of listOuterTokens(tex).filter(([token]) => pattern.test(token))) {
    pieces.push({ tex: tex.slice(from, index), separator })
    from = index + separator.length
  }
  return [...pieces, { tex: tex.slice(from), separator: '' }]
}

export function splitRows(tex: string): Row[] {
  return splitAtTokens(tex, RE_ROW_END)
}

export function splitCells(tex: string): string[] {
  return splitAtTokens(tex, /^&$/).map(cell => cell.tex)
}

/** Leaves out the last separator, which would start an empty row. */
export function joinRows(rows: Row[]): string {
  return rows.map(({ tex, separator }, index) => (index < rows.length - 1 ? tex + separator : tex)).join('')
}

/** Returns undefined unless the formula has exactly one outer environment. */
export function parseEnvironment(tex: string): Environment | undefined {
  const [begin, end, ...others] = listOuterTokens(tex).filter(([token]) => /^\\(?:begin|end)\{/.test(token))
  const match = begin && RE_BEGIN.exec(tex.slice(begin.index))
  if (!match || !end || others.length > 0) return undefined

  const [opening, nameWithArgument, name] = match
  const rows = splitRows(tex.slice(begin.index + opening.length, end.index))
  return {
    name: nameWithArgument ?? name!,
    before: tex.slice(0, begin.index),
    opening,
    rows: rows.length > 1 && rows.at(-1)!.tex.trim() === '' ? rows.slice(0, -1) : rows,
    closing: end[0],
    after: tex.slice(end.index + end[0].length),
  }
}

export function formatEnvironment({ before, opening, rows, closing, after }: Environment): string {
  return before + opening + joinRows(rows) + closing + after
}
