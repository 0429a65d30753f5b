import type { RenderedFormula } from '../../model/mdast.ts'
import { formatEnvironment, joinRows, parseEnvironment } from './environments.ts'
import { renderDisplayTex } from './render-formula.ts'

const NUMBERED_ENVIRONMENTS = new Set(['equation', 'align', 'alignat', 'gather'])
const RE_OWN_NUMBER = /\\(?:tag|notag|nonumber)(?![a-z])/i

/**
 * Returns a function that writes automatic numbers into display formulas, counting on from call to call. KaTeX's own are
 * CSS counters, which restart on each slide of a presentation, even in the middle of a formula that was split.
 */
export function createEquationNumberer(): (formula: RenderedFormula) => RenderedFormula {
  let count = 0
  const addNumber = (tex: string) => (RE_OWN_NUMBER.test(tex) ? tex : `${tex}\\tag{${++count}}`)

  return formula => {
    const environment = parseEnvironment(formula.tex)
    if (!environment || !NUMBERED_ENVIRONMENTS.has(environment.name)) return formula

    const { name, before, rows, after } = environment
    const tex =
      name === 'equation'
        ? before + addNumber(joinRows(rows) + after)
        : formatEnvironment({ ...environment, rows: rows.map(row => ({ ...row, tex: addNumber(row.tex) })) })

    return { ...formula, ...renderDisplayTex(tex), words: formula.words }
  }
}
