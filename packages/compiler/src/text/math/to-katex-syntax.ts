import { joinRows, splitCells, splitRows } from './environments.ts'

type Replacer = (match: string, ...groups: string[]) => string

/** For what a macro can't do: environments, optional arguments and HTML entities. */
const REPLACEMENTS: [RegExp, string | Replacer][] = [
  [/(?<!\\)%.*$/gm, ''],
  [/&lt;/g, '<'],
  [/&gt;/g, '>'],
  [/&amp;/g, '&'],
  [/\s+/g, ' '],
  [/\\(?:label|vspace\*?) ?\{[^{}]*\}/g, ''],
  [/\\(?:eq)?ref ?\{([^{}]*)\}/g, '(\\text{$1})'],
  [/(\\(?:bbox|makebox|framebox|parbox)) ?(?:\[[^[\]]*\])+/g, '$1'],
  [/\\boldmath ?\$([^$]*)\$/g, '$$\\boldsymbol{$1}$$'],
  [/\\unicode\{x([\da-f]+)\}/gi, (_, hex) => `{\\char"${hex.toUpperCase()}}`],
  [/\\unicode\{(\d+)\}/g, '{\\char$1}'],
  [/\\enclose\{\w*strike\}(?:\[[^[\]]*\])?/g, '\\cancel'],
  [/\\enclose\{[\w ,]*\}(?:\[[^[\]]*\])?/g, '\\boxed'],
  [/\\(?:raise|lower) ?[\d.]+(?:pt|em|ex|mm)/g, ''],
  // Not macros, which would drop the only argument of an author's \class{P} or \skew{A}.
  [/\\(?:class|cssId|style)\{[^{}]*\}(?=\{)|\\skew ?(?:\d|\{\d+\})/g, ''],
  [/\\l?eqno ?(\([^()]*\)|\{[^{}]*\})/g, '\\tag*{$1}'],
  // The cells that it would span stay empty.
  [/\\multicolumn\{([1-9])\}\{[^{}]*\}/g, (_, count) => '&'.repeat(Number(count) - 1)],
  [/\\(?:begin|end)\{(?:displaymath|math|subequations|center)\}/g, ''],
  [/\\(begin|end)\{flalign(\*?)\}/g, '\\$1{align$2}'],
  [/\\(begin|end)\{multlined\}/g, '\\$1{gathered}'],
  [/\\begin\{multline(\*?)\}/g, '\\begin{equation$1}\\begin{gathered}'],
  [/\\end\{multline(\*?)\}/g, '\\end{gathered}\\end{equation$1}'],
  [/\\begin\{([pb])smallmatrix\}/g, (_, kind) => `\\left${kind === 'p' ? '(' : '['}\\begin{smallmatrix}`],
  [/\\end\{([pb])smallmatrix\}/g, (_, kind) => `\\end{smallmatrix}\\right${kind === 'p' ? ')' : ']'}`],
  [/\\begin\{eqnarray(\*?)\}((?:(?!\\begin\{eqnarray).)*?)\\end\{eqnarray\*?\}/g, convertEqnarray],
  // An environment can't wrap, and this one adds nothing but an automatic number.
  [/^ ?\\begin\{equation(?:\*\}|\}(?=.*\\(?:tag|notag|nonumber)\b))(.*)\\end\{equation\*?\} ?$/, '$1'],
]

/** Unlike `array`, `alignat` has full-size cells, space between rows, and numbers. Its third column stays empty. */
function convertEqnarray(_: string, star: string, body: string): string {
  const rows = splitRows(body).map(row => {
    const [left, relation, ...right] = splitCells(row.tex)
    return right.length > 0 ? { ...row, tex: `${left}&\\;{${relation}}\\;&&${right.join('\\quad ')}` } : row
  })

  return `\\begin{alignat${star}}{2}${joinRows(rows)}\\end{alignat${star}}`
}

/** Rewrites LaTeX syntax that KaTeX doesn't support, on one line. */
export function toKatexSyntax(tex: string): string {
  // No overload of `replace` takes both kinds of replacement.
  return REPLACEMENTS.reduce((text, [from, to]) => text.replace(from, to as string), tex).trim()
}
