/** A word of the page, and where it stands. */
export interface PlacedWord { word: string, box: DOMRect }

const letter = /[\p{L}\p{N}-]/u

interface Place { node: Node, offset: number }

/** The place in a text that is nearest to a point; Safari has the older function only. */
function placeAt(x: number, y: number): Place | undefined {
  const position = document.caretPositionFromPoint?.(x, y)
  if (position)
    return { node: position.offsetNode, offset: position.offset }
  const range = document.caretRangeFromPoint?.(x, y)
  return range ? { node: range.startContainer, offset: range.startOffset } : undefined
}

/** The word that is drawn at a point of the window, if there is one. */
export function wordAt(x: number, y: number): PlacedWord | undefined {
  const place = placeAt(x, y)
  if (!(place?.node instanceof Text))
    return undefined
  const { data } = place.node
  let [first, last] = [place.offset, place.offset]
  while (first > 0 && letter.test(data[first - 1]!))
    first--
  while (last < data.length && letter.test(data[last]!))
    last++
  const range = document.createRange()
  range.setStart(place.node, first)
  range.setEnd(place.node, last)
  // A point beside the text has a nearest place too.
  const box = [...range.getClientRects()].find(
    ({ left, right, top, bottom }) => x >= left && x <= right && y >= top && y <= bottom,
  )
  return box && { word: data.slice(first, last), box }
}
