/** Quarto's code annotations: a comment such as `// <1>` joins its line to an item of the numbered list below. */
import type { Code, List, Nodes } from 'mdast'

export interface CalloutMarker {
  number: number
  /** The index of its line. */
  line: number
}

/** Openers that are also operators or terminators need a space before them. */
const OPENER = String.raw`\/\/|#|--|<!--|\{?\/\*|\(\*|(?<!\S)(?:;;?|%%?|[!'⍝]|REM)`
const CLOSER = String.raw`-->|\*\/\}?|\*\)`
const RE_MARKER = new RegExp(String.raw`(?:${OPENER})((?: ?<\d\d?>)+)(?: ?(?:${CLOSER}))?$`)
/** Only the end of a line is searched, which keeps the time linear. */
const MAX_MARKER_LENGTH = 40

function splitMarker(line: string): { text: string; numbers: number[] } {
  const trimmed = line.trimEnd()
  const [marker, numbers] = RE_MARKER.exec(trimmed.slice(-MAX_MARKER_LENGTH)) ?? []
  if (!marker || !numbers) return { text: line, numbers: [] }

  return { text: trimmed.slice(0, -marker.length).trimEnd(), numbers: numbers.match(/\d+/g)!.map(Number) }
}

export function listCalloutMarkers({ value }: Code): CalloutMarker[] {
  return value.split('\n').flatMap((text, line) => splitMarker(text).numbers.map(number => ({ number, line })))
}

/** Keeps every line, so highlights and line numbers stay in place. */
export function removeCalloutMarkers(code: string): string {
  return code
    .split('\n')
    .map(line => splitMarker(line).text)
    .join('\n')
}

export function isNumberedList(block: Nodes | undefined): block is List {
  return block?.type === 'list' && block.ordered === true
}

export function listItemNumbers({ start, children }: List): number[] {
  return children.map((_, index) => (start ?? 1) + index)
}

/** Whether a block is a numbered list with an item for each marker of the code, and a marker for each item. */
export function isCalloutList(block: Nodes | undefined, code: Code): block is List {
  if (!isNumberedList(block)) return false

  const marked = new Set(listCalloutMarkers(code).map(({ number }) => number))
  return marked.size === block.children.length && listItemNumbers(block).every(number => marked.has(number))
}
