/** `data-class` and `data-transform` change an element on a click. The drawing is read once for each state between such clicks. */
import type { Element } from '@xmldom/xmldom'
import type { ClickRange, DrawingPart } from './types.ts'
import { readMoveEntries } from './read-moves.ts'
import { readChanges } from './read-style.ts'

/** Splits a drawing's clicks wherever one of the elements changes. */
export function listStates(elements: Element[]): ClickRange[] {
  const clicks = [...elements.flatMap(readChanges), ...elements.flatMap(readMoveEntries)].map(({ click }) => click)
  const starts = [...new Set([0, ...clicks])].sort((a, b) => a - b)
  return starts.map((from, index) => ({ from, to: (starts[index + 1] ?? Infinity) - 1 }))
}

/** Every state has the same parts, in the same order. */
export function groupByState(parts: DrawingPart[]): DrawingPart[][] {
  const starts = new Set(parts.map(({ style }) => style.state.from))
  return Array.from(starts, from => parts.filter(({ style }) => style.state.from === from))
}
