/** Reads a formula from KaTeX's MathML, where spacing, fonts, macros and synonyms such as `\le` and `\leq` are resolved. */
import type { Element, Nodes } from 'hast'
import { renderMathml } from './render-formula.ts'

/** Separates the statements of a formula: a new row, a wide space, a remark, or a comma outside brackets. */
export const SEPARATOR = ';'

/** Such as `\text{ for all }`. KaTeX makes its spaces non-breaking. */
const RE_REMARK = /^\u00A0+\p{L}/u
const RE_BRACE = /^[⏞⏟]$/
const RE_TOKEN = /\d+(?:\.\d+)?|[^\s\p{Cf}]/gu
const RE_TIMES = /^[⋅·×∗*]$/
const RE_COMPOUND = /^[-+±∓,=<>≤≥]$/
/** Characters that mean the same, and the one that stands for them. */
const EQUIVALENTS: [RegExp, string][] = [
  [/[\u00A0\u2000-\u200A\u205F]|(?<=\d),(?=\d{3}(?!\d))/g, ''],
  [/−/g, '-'],
  [/÷/g, '/'],
  [/[:：]=|≔/g, '='],
  [/<=|⩽/g, '≤'],
  [/>=|⩾/g, '≥'],
  [/∣/g, '|'],
  [/∥|‖/g, '||'],
  [/⊤/g, 'T'],
  [/‾/g, 'ˉ'],
  [/\.{3}|⋯/g, '…'],
  [/[[{]/g, '('],
  [/[\]}]/g, ')'],
]

/** Writes MathML on one line, with every argument in brackets: `(a)/(b)`, `x^(2)`. */
function flattenMathml(node: Nodes): string {
  if (node.type === 'text') return node.value
  if (!('children' in node)) return ''

  const parts = node.children.map(child => flattenMathml(child as Nodes))
  const [base = '', first = '', second = ''] = parts
  if (node.type !== 'element') return parts.join('')

  switch (node.tagName) {
    case 'annotation':
    case 'mphantom':
      return ''
    case 'mfrac':
      return `(${base})/(${first})`
    case 'msqrt':
      return `√(${parts.join('')})`
    case 'msub':
    case 'munder':
    case 'msup':
    case 'mover': {
      // A brace and its label only explain a term.
      if (RE_BRACE.test(first) || hasBrace(node.children[0])) return base
      return `${base}${['msub', 'munder'].includes(node.tagName) ? '_' : '^'}(${first})`
    }
    case 'msubsup':
    case 'munderover':
      return `${base}_(${first})^(${second})`
    case 'mtr':
      return (hasTag(node) ? first : parts.join('')) + SEPARATOR
    case 'mtext':
      return RE_REMARK.test(base) ? SEPARATOR + base + SEPARATOR : parts.join('')
    case 'mspace':
      return Number.parseFloat(String(node.properties.width)) >= 1 ? SEPARATOR : ''
    default:
      return parts.join('')
  }
}

/** KaTeX centres a formula with a `\tag` between two cells of half the width. */
function hasTag({ children: [cell] }: Element): boolean {
  return cell?.type === 'element' && cell.properties.width === '50%'
}

function hasBrace(node: Nodes | undefined): boolean {
  return node?.type === 'element' && RE_BRACE.test(flattenMathml(node.children.at(-1) ?? { type: 'text', value: '' }))
}

/** Keeps only the brackets around a sum, a list or a relation, so that `\frac{a}{b}` is `a/b` and `\sin(x)` is `\sin x`. */
function removeOptionalBrackets(tokens: string[]): string[] {
  const groups: { tokens: string[]; isNeeded: boolean }[] = [{ tokens: [], isNeeded: false }]

  for (const token of tokens) {
    const group = groups.at(-1)!
    if (token === '(') {
      groups.push({ tokens: [], isNeeded: false })
    } else if (token === ')' && groups.length > 1) {
      groups.pop()
      groups.at(-1)!.tokens.push(...(group.isNeeded ? ['(', ...group.tokens, ')'] : group.tokens))
    } else {
      group.isNeeded ||= group.tokens.length > 0 && RE_COMPOUND.test(token)
      group.tokens.push(token === ',' && groups.length === 1 ? SEPARATOR : token)
    }
  }
  return groups.flatMap(group => group.tokens)
}

/** Lists the numbers, letters and operators of a formula that KaTeX can render. Multiplication is implied. */
export function listFormulaTokens(tex: string): string[] {
  const flat = flattenMathml(renderMathml(tex, true))
  const text = EQUIVALENTS.reduce((result, [from, to]) => result.replace(from, to), flat).normalize('NFKC')

  return removeOptionalBrackets(text.match(RE_TOKEN) ?? []).filter(token => token !== '.' && !RE_TIMES.test(token))
}
