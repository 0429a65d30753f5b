/**
 * Markdown lists can only count in digits. A lettered or Roman list is a bulleted list whose items start with their
 * marker as text, so that the marker survives however the list is split.
 */
import type { List, ListItem, Nodes } from 'mdast'

/** `a.`, `B)`, `(iv)`, `(2)` or `1.2.` */
export const LIST_MARKER = String.raw`\(?(?:[a-zA-Z]|[ivxlc]{2,7}|[IVXLC]{2,7})[.)]|\(\d{1,3}\)|(?:\d{1,2}\.){2,4}`
const RE_MARKER = new RegExp(`^(?:${LIST_MARKER})(?= |$)`)
const ROMAN = Object.entries({
  m: 1000,
  cm: 900,
  d: 500,
  cd: 400,
  c: 100,
  xc: 90,
  l: 50,
  xl: 40,
  x: 10,
  ix: 9,
  v: 5,
  iv: 4,
  i: 1,
})
const MAX_ROMAN = 3999

function toRoman(value: number): string {
  const [numeral, amount] = ROMAN.find(([, amount]) => amount <= value) ?? []
  return numeral && amount ? numeral + toRoman(value - amount) : ''
}

/** Formats a number as `<ol type>` does: `1`, `a`, `A`, `i` or `I`. Letters go on with aa, bb, as in Word. */
export function formatOrdinal(value: number, type: string): string {
  if (!/^[ai]$/i.test(type) || !(value >= 1 && value <= MAX_ROMAN)) return String(value)
  const text = /i/i.test(type)
    ? toRoman(value)
    : String.fromCharCode(97 + ((value - 1) % 26)).repeat(Math.ceil(value / 26))
  return /[AI]/.test(type) ? text.toUpperCase() : text
}

/** Whether two markers count on: `a)` and `b)`, or `iii.` and `iv.`. */
export function isNextMarker(marker: string, next: string): boolean {
  const [, open = '', name = '', close = ''] = /^(\(?)(\w+)([.)])$/.exec(marker) ?? []
  return [...'aAiI1'].some(type => {
    const value = Array.from({ length: 100 }, (_, index) => index).find(index => formatOrdinal(index, type) === name)
    return value !== undefined && next === open + formatOrdinal(value + 1, type) + close
  })
}

export function getItemMarker({ children: [head] }: ListItem): string | undefined {
  const first = head?.type === 'paragraph' ? head.children[0] : undefined
  return first?.type === 'text' ? RE_MARKER.exec(first.value)?.[0] : undefined
}

/** Whether the items' own markers replace the bullets. "J. Smith" above "A. Jones" is a name. */
export function hasOwnMarkers(list: List): boolean {
  const markers = list.children.map(getItemMarker)
  return (
    !list.ordered &&
    markers.every((marker, index) => {
      const previous = markers[index - 1]
      return marker !== undefined && (!previous || /\d\./.test(marker) || isNextMarker(previous, marker))
    })
  )
}

/** A `join` rule for `toMarkdown`: without a blank line, a list that doesn't start at 1 continues the paragraph. */
export function separateNestedList(left: Nodes, right: Nodes): number | undefined {
  return left.type === 'paragraph' && right.type === 'list' && right.ordered && (right.start ?? 1) !== 1 ? 1 : undefined
}
