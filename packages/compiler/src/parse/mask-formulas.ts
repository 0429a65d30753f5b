import type { BodyContext } from './context.ts'
import { stripPlaceholders } from '../model/sentinel-characters.ts'
import { extractFormulas } from './markdown/extract-formulas.ts'
import { createCodeLookup } from './scanner/find-code.ts'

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
