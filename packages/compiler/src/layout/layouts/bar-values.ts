/** Reads a table's second column as the lengths of bars. */
import type { Nodes, RootContent } from 'mdast'
import { hasMergedCells } from '../../model/merged-cells.ts'
import { toPlainText } from '../../model/nodes.ts'
import { hasNode, isParent } from '../../model/tree.ts'
import { readUnit } from '../../text/prose/numbers.ts'
import { isMeasurement } from './bar-units.ts'

export interface BarValues {
  /** Of the largest value. Undefined if the values can't be compared. */
  shares?: number[]
  /** They have a known unit, and only one reading. */
  isCertain?: boolean
  /** The first cell that isn't a plain number. */
  unreadable?: string
}

interface Amount {
  digits: string
  scale: number
  /** As written, without its scale. */
  unit: string
  /** The same for all spellings of the unit. */
  unitKey: string
}

/** Spaces, the micro sign and wide forms. NFKC on the whole text would turn 10³ into 103. */
const RE_VARIANT = /[\p{Zs}\xB5\u3300-\u33FF\uFF01-\uFFE6]/gu
const RE_AMOUNT = /^(?:[~≈+] ?)?(?:([A-Z]{0,2}\p{Sc}|USD|EUR|GBP|CHF) ?)?(\d+(?:[., '’]\d+)*)/u
/** An ordinal, a time of day, a power, a factorial, a version's .x, a remark or a second number. m² is a unit. */
const RE_NOT_A_UNIT = /^(?:st|nd|rd|th|[ap]\.?m\.?)$|^\.[x*]|^[\p{Lm}^_!⁺⁻]|[,;(]|(?!(?<=m)[²³])\p{N}/u
const RE_PLURAL = /(?<=\p{L}{3})s$/u
const RE_NON_LETTERS = /\P{L}+/u
const MAX_UNIT_LENGTH = 16

/** By decimal separator. */
const NOTATIONS = {
  '.': /^(\d+|[1-9]\d{0,2}(?:[, '’]\d{3})+)(?:\.(\d+))?$/,
  ',': /^(\d+|[1-9]\d{0,2}(?:[. '’]\d{3})+)(?:,(\d+))?$/,
}
const RE_NON_DIGIT = /\D/g
const RE_NON_ZERO = /[1-9]/
/** 1.250 is 1250 or 1.25. */
const RE_AMBIGUOUS = /^[1-9]\d{0,2}[.,]\d{3}$/

function readText(cell: Nodes): string {
  return toPlainText(cell).replace(RE_VARIANT, character => character.normalize('NFKC'))
}

/** Returns the second cell of each row below the header, if the block is a table of two columns. */
export function listValueCells(block: RootContent | undefined): string[] | undefined {
  if (block?.type !== 'table' || hasMergedCells(block) || block.children.some(row => row.children.length !== 2))
    return undefined
  return block.children.slice(1).map(row => readText(row.children[1]!))
}

/** Without its markup, `~~90~~ 120` would be 90 120. */
function countNumberParts(node: Nodes): number {
  if (isParent(node)) return node.children.map(countNumberParts).reduce((sum, count) => sum + count, 0)
  return readText(node).replace(RE_NON_DIGIT, '') ? 1 : 0
}

/** Under `Cost (k€)`, 900 has the header's scale, and 1.2M its own. */
function hasMixedScales(amounts: Amount[], header: string): boolean {
  const isHeaderScaled = header.split(RE_NON_LETTERS).some(word => readUnit(word.replace(RE_PLURAL, '')).scale)
  return (
    isHeaderScaled && amounts.some(({ scale }) => scale > 1) && amounts.some(({ scale, unit }) => scale === 1 && !unit)
  )
}

function parseAmount(cell: string, language: string): Amount | undefined {
  const [start = '', currency = '', digits] = RE_AMOUNT.exec(cell) ?? []
  const suffix = cell.slice(start.length).trim()
  const { scale = 1, unscaled, unit = '', rest } = readUnit(suffix)
  if (!digits || rest.length > MAX_UNIT_LENGTH || RE_NOT_A_UNIT.test(unscaled)) return undefined

  const isLongScale = language.startsWith('fr') && suffix.startsWith('billion')
  return {
    digits,
    scale: isLongScale ? scale * 1000 : scale,
    unit: currency + unscaled,
    unitKey: (readUnit(currency).unit ?? currency) + unit + rest.replace(RE_PLURAL, ''),
  }
}

/** Returns NaN for the amounts that aren't written with this decimal separator. */
function parseValues(amounts: Amount[], separator: '.' | ','): number[] {
  return amounts.map(({ digits, scale }) => {
    const [, whole, fraction = '0'] = NOTATIONS[separator].exec(digits) ?? []
    return whole ? Number(`${whole.replace(RE_NON_DIGIT, '')}.${fraction}`) * scale : Number.NaN
  })
}

function toShares(values: number[]): number[] | undefined {
  const largest = Math.max(...values)
  if (largest <= 0 || !Number.isFinite(largest)) return undefined
  return values.map(value => Number((value / largest).toPrecision(4)))
}

/** Reads the whole column in one notation: its language's, or with decimal points that can't be mistaken. */
function readShares(amounts: Amount[], language: string): BarValues {
  const sample = (10_000.5).toLocaleString(language)
  const hasDecimalComma = sample.endsWith(',5')
  const values = parseValues(amounts, hasDecimalComma ? ',' : '.')
  const shares = toShares(values)
  const otherShares = toShares(parseValues(amounts, hasDecimalComma ? '.' : ','))
  const ambiguous = amounts.find(({ digits }) => RE_AMBIGUOUS.test(digits))?.digits

  if (!shares) {
    if (hasDecimalComma && otherShares && !ambiguous) return { shares: otherShares, isCertain: true }
    return { unreadable: amounts[values.findIndex(Number.isNaN)]?.digits }
  }
  if (!ambiguous || !otherShares || shares.join() === otherShares.join()) return { shares, isCertain: true }

  // French has no rule for a point, and English always groups with a comma.
  if (hasDecimalComma && ambiguous.includes('.') && !sample.includes('.')) return { unreadable: ambiguous }
  return { shares, isCertain: !hasDecimalComma && ambiguous.includes(',') }
}

export function readBarValues(block: RootContent | undefined, language: string): BarValues {
  const cells = listValueCells(block)
  if (block?.type !== 'table' || !cells) return {}

  const [header, ...nodes] = block.children.map(row => row.children[1]!)
  const amounts: Amount[] = []
  for (const [index, cell] of cells.entries()) {
    const amount = parseAmount(cell, language)
    const node = nodes[index]!
    const mayBeJoined = amount?.digits.includes(' ') || hasNode(node, ({ type }) => type === 'delete')
    if (!amount || (mayBeJoined && countNumberParts(node) > 1)) return { unreadable: cell }
    amounts.push(amount)
  }

  // Zero needs no unit.
  const measured = amounts.filter(({ digits, unit }) => unit || RE_NON_ZERO.test(digits))
  if (new Set(measured.map(({ unitKey }) => unitKey)).size !== 1) return {}
  if (hasMixedScales(measured, readText(header!))) return {}

  const values = readShares(amounts, language)
  // Beside 100 ms, +20 ms may be 120 ms.
  const signs = new Set(cells.filter(cell => RE_NON_ZERO.test(cell)).map(cell => cell.startsWith('+')))
  const hasUnit = measured.some(({ unit }) => isMeasurement(cells, unit, readText(header!), language))
  return { ...values, isCertain: values.isCertain && hasUnit && signs.size === 1 }
}
