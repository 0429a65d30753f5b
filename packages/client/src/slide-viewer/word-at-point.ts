/** A word and its bounding box. */
export interface WordBox {
  word: string
  box: DOMRect
}

const RE_WORD_CHARACTER = /[\p{L}\p{N}-]/u

interface Caret {
  node: Node
  offset: number
}

/** Finds the text position nearest to a point. Safari supports only `caretRangeFromPoint`. */
function findCaret(x: number, y: number): Caret | undefined {
  const position = document.caretPositionFromPoint?.(x, y)
  if (position) return { node: position.offsetNode, offset: position.offset }
  const range = document.caretRangeFromPoint?.(x, y)
  return range ? { node: range.startContainer, offset: range.startOffset } : undefined
}

/** Finds the word at a point in the viewport, if any. */
export function findWordAtPoint(x: number, y: number): WordBox | undefined {
  const caret = findCaret(x, y)
  if (!(caret?.node instanceof Text)) return undefined
  const { data } = caret.node
  let [first, last] = [caret.offset, caret.offset]
  while (first > 0 && RE_WORD_CHARACTER.test(data[first - 1]!)) first--
  while (last < data.length && RE_WORD_CHARACTER.test(data[last]!)) last++
  const range = document.createRange()
  range.setStart(caret.node, first)
  range.setEnd(caret.node, last)
  // A point outside the text also has a nearest position.
  const box = [...range.getClientRects()].find(
    ({ left, right, top, bottom }) => x >= left && x <= right && y >= top && y <= bottom,
  )
  return box && { word: data.slice(first, last), box }
}
