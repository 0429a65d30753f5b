/** How 9d3ebe8a read a table under `slide: layout bars`. A chart is one slide, where its table may be two. */
import type { Table } from 'mdast'
import { hasMergedCells } from '../../model/merged-cells.ts'
import { toPlainText } from '../../model/nodes.ts'
import { findNumbers } from '../../text/prose/numbers.ts'

const RE_SIGN = /^[~≈+] ?/
const RE_VERSION = /^v/i
const RE_UNIT = /^(?!(?:st|nd|rd|th|am|pm)$)[^\d,;(]{0,16}$/
const RE_PLURAL = /(?<=\p{L}{3})s$/u

function readValue(cell: string, language: string): { value: number; unit: string } | undefined {
  const text = cell.normalize('NFKC').replace(RE_SIGN, '')
  const [number] = findNumbers(text, language)
  if (!number || number.isSpelled || !text.startsWith(number.text) || RE_VERSION.test(text)) return undefined

  const rest = text.slice(number.text.length).trim()
  const value = Number(number.value)
  if (!Number.isFinite(value) || !RE_UNIT.test(rest)) return undefined
  return { value, unit: (number.unit ?? '') + rest.replace(RE_PLURAL, '') }
}

export function readReleasedBarValues(table: Table, language: string): { shares?: number[] } {
  if (hasMergedCells(table) || table.children.some(row => row.children.length !== 2)) return {}
  const amounts = table.children.slice(1).map(row => readValue(toPlainText(row.children[1]!), language))
  if (!amounts.every(amount => amount !== undefined)) return {}

  const units = new Set(amounts.filter(({ value, unit }) => value > 0 || unit).map(({ unit }) => unit))
  const largest = Math.max(...amounts.map(({ value }) => value))
  return units.size === 1 && largest > 0 ? { shares: amounts.map(({ value }) => value / largest) } : {}
}
