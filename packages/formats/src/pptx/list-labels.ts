import type { ListMarker } from './types.ts'

const RE_LABEL = /^(?:\(([a-z]+)\)|([a-z]+)[.)])$/i
const ROMAN_NUMERALS = 'i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx'.split(' ')

/**
 * Returns the automatic numbering that shows a label such as `b)` or `(iv)`, if PowerPoint has one.
 * @param label the item's own
 * @param siblings the labels of the whole list, which tell the letter "i" from the numeral
 */
export function parseListLabel(label: string, siblings: string[]): ListMarker | undefined {
  const [, enclosed, plain] = RE_LABEL.exec(label) ?? []
  const text = enclosed ?? plain ?? ''
  const lower = text.toLowerCase()
  if (!text || (text !== lower && text !== text.toUpperCase())) return undefined
  const isRoman = lower.length > 1 || siblings.some(sibling => /[ivx]{2}/i.test(sibling))
  const start = isRoman ? ROMAN_NUMERALS.indexOf(lower) + 1 : lower.charCodeAt(0) - 'a'.charCodeAt(0) + 1
  const suffix = enclosed ? 'ParenBoth' : label.endsWith(')') ? 'ParenR' : 'Period'
  const scheme = `${isRoman ? 'roman' : 'alpha'}${text === lower ? 'Lc' : 'Uc'}${suffix}`
  return start > 0 ? { type: 'number', scheme, start } : undefined
}
