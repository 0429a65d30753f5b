import type { Macros } from '../../model/article.ts'
import { extractMacros } from '../../text/math/render-formula.ts'
import { extractFormulas } from '../markdown/extract-formulas.ts'
import { findCode } from '../scanner/find-code.ts'
import { maskSpans } from '../scanner/spans.ts'

const RE_ANY_DEFINITION = /\\(?:(?:new|renew|provide)command|[gx]?def|let\b|DeclareMathOperator)/
/** Pandoc also accepts definitions outside a formula, as a paragraph of their own. */
const RE_BARE_DEFINITIONS = new RegExp(`^[ \\t]*${RE_ANY_DEFINITION.source}.*(?:\\n.+){0,200}`, 'gm')
/** Matches the start of a fence, unless its language is `math`. */
const RE_CODE_FENCE = /^[`~]{3,}(?![`~]|[ {]*math\b)/
const RE_TEX_COMMENT = /(?<!\\)%.*/g

/** Adds the macros that hidden text defines. A definition is published only with a formula that uses it. */
export function collectHiddenMacros(hiddenText: string, macros: Macros): void {
  if (!RE_ANY_DEFINITION.test(hiddenText)) return

  // Indented text is usually the content of a hidden element, so only fences count as code, apart from `math`.
  const fences = findCode(hiddenText).blocks.filter(({ start }) =>
    RE_CODE_FENCE.test(hiddenText.slice(start, start + 20)),
  )
  const { text, formulas } = extractFormulas(maskSpans(hiddenText, fences), () => undefined)
  const sources = [...(text.match(RE_BARE_DEFINITIONS) ?? []), ...formulas.map(({ tex }) => tex)]

  for (const source of sources) {
    const tex = source.replace(RE_TEX_COMMENT, '').replace(/\s+/g, ' ')
    extractMacros(tex.replaceAll('\\providecommand', '\\newcommand'), macros)
  }
}
