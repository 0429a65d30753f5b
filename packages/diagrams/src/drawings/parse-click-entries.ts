import type { Element } from '@xmldom/xmldom'
import { readAttribute } from './parse-svg.ts'

interface ClickEntry {
  click: number
  value: string
}

export const MAX_CLICKS = 30
const RE_ENTRY = /^(\d+) *:([^:]+)$/

function parseEntry(text: string): ClickEntry | undefined {
  const [, digits, value = ''] = RE_ENTRY.exec(text) ?? []
  const click = Number(digits)
  return click >= 1 && click <= MAX_CLICKS ? { click, value: value.trim() } : undefined
}

/** Splits an attribute such as `1: solid; 2: idle`. A malformed entry is undefined. */
export function parseClickEntries(element: Element, attribute: string): (ClickEntry | undefined)[] {
  const entries = readAttribute(element, attribute)?.split(';') ?? []
  return entries
    .map(entry => entry.trim())
    .filter(Boolean)
    .map(parseEntry)
}
