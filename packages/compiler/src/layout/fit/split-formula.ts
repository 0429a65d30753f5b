import type { Math as Formula, RenderedFormula } from '../../model/mdast.ts'
import type { Environment } from '../../text/math/environments.ts'
import { formatEnvironment, parseEnvironment } from '../../text/math/environments.ts'
import { renderDisplayTex } from '../../text/math/render-formula.ts'
import { splitEvenly } from './split-evenly.ts'

const RE_EQUATION_LIST = /^(?:align|gather|split)/
/** Punctuation and a number, which stay with the last row. */
const RE_ENDING = /^(?:[\s.,;]|\\[,;: ]|\\tag\*?\s*\{[^{}]*\})*$/
/** Between two rows, in em of the surrounding text. */
const ROW_GAP = 0.25 * 1.21

/** Whether the rows are statements of their own, unlike those of a matrix, a table, or a system behind a brace. */
function hasIndependentRows({ name, before, opening, rows, after }: Environment): boolean {
  const isListInArray =
    name.endsWith('array') &&
    !opening.includes('|') &&
    rows.some(({ tex }) => tex.includes('=')) &&
    !rows.some(({ tex }) => tex.includes('\\hline'))

  // Only definitions and styles may come first.
  return (
    (RE_EQUATION_LIST.test(name) || isListInArray) && renderDisplayTex(before)?.width === 0 && RE_ENDING.test(after)
  )
}

/**
 * Splits a formula between its rows. Returns undefined if it can't be split, or needn't be.
 * @param formula a display formula
 * @param firstHeight the height available for the first part, in em
 * @param height the height available for each other part
 */
export function splitFormula(formula: Formula, firstHeight: number, height: number): Formula[] | undefined {
  const environment = parseEnvironment(formula.value)
  if (!environment || !hasIndependentRows(environment)) return undefined

  const { rows, after } = environment
  const renderRows = (from: number, to: number) =>
    renderDisplayTex(
      formatEnvironment({ ...environment, rows: rows.slice(from, to), after: to === rows.length ? after : '' }),
    )
  const heights = rows.map((_, index) => renderRows(index, index + 1)?.height ?? 0)
  const measure = (from: number, to: number) => heights.slice(from, to).reduce((sum, row) => sum + ROW_GAP + row)
  const fits = (from: number, to: number) => measure(from, to) <= (from === 0 ? firstHeight : height)

  const parts = splitEvenly(rows.length, fits, measure).map(([from, to]) => renderRows(from, to))
  if (parts.length < 2 || !parts.every(part => part !== undefined)) return undefined

  const { anchors, startsClick, ...laterData } = formula.data
  const toNode = (part: RenderedFormula, index: number): Formula => ({
    ...formula,
    value: part.tex,
    data: { ...(index === 0 ? formula.data : laterData), ...part, isPart: true },
  })
  return parts.map(toNode)
}
