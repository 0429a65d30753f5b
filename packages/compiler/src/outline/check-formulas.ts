import type { Reporter } from '../model/diagnostics.ts'
import type { CitableBlock } from './cited-article.ts'
import type { Formula } from './compare-formulas.ts'
import type { SlideLine } from './slide-lines.ts'
import type { FactProblem } from './unverified-facts.ts'
import { collapseWhitespace } from '../text/collapse-whitespace.ts'
import { foldText } from '../text/prose/words.ts'
import { createFormulaMatcher, listFormulas, removePunctuation } from './compare-formulas.ts'

type Warn = (problem: FactProblem) => void

const RE_NUMBER = /\d+(?:\.\d+)?/g

function quoteFormula({ value }: Formula): string {
  return `$${collapseWhitespace(removePunctuation(value))}$`
}

/** An `adds:` may have the formula's TeX, or its plain text. */
function isDeclared({ value, data }: Formula, additions: string): boolean {
  return [removePunctuation(value), data.words].some(text => foldText(additions).includes(foldText(text)))
}

/** Creates a check that warns about a changed copy of the article's formula, and gives a notice for a new formula. */
export function createFormulaChecker(
  blocks: readonly CitableBlock[],
  report: Reporter,
): (lines: readonly SlideLine[], additions: string, warn: Warn) => void {
  const matchFormula = createFormulaMatcher(blocks)

  function checkFormula(formula: Formula, line: number, additions: string, warn: Warn): void {
    const unknown = matchFormula(formula, additions.match(RE_NUMBER) ?? [])
    if (!unknown) return

    const { original } = unknown
    if (original) {
      const problem = `${quoteFormula(formula)} differs from ${quoteFormula(original.formula)} ${original.block.place}`
      const message = `${problem}. Correct it, or declare it with <!-- adds: … -->`
      warn({ fact: removePunctuation(formula.value), code: 'formula-not-in-source', message, line })
    } else {
      report.notify(line, `not checked: ${quoteFormula(formula)}. The article has no such formula`, 'author-addition')
    }
  }

  return (lines, additions, warn) => {
    const lineByFormula = new Map(lines.flatMap(({ node, line }) => listFormulas(node).map(formula => [formula, line])))
    for (const [formula, line] of lineByFormula) {
      if (!isDeclared(formula, additions)) checkFormula(formula, line, additions, warn)
    }
  }
}
