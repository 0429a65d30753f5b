type Piece = [node: Node, offset: number, rect: DOMRect | undefined]

/** Each visible character and each formula, in order. */
function listPieces(node: Node): Piece[] {
  if (node instanceof Element && node.matches('.katex, br')) return [[node, 0, node.getClientRects()[0]]]
  if (!(node instanceof Text)) return [...node.childNodes].flatMap(listPieces)
  const range = new Range()
  return Array.from(node.data.matchAll(/\S/gu), ({ 0: character, index }) => {
    range.setStart(node, index)
    range.setEnd(node, index + character.length)
    return [node, index, range.getClientRects()[0]]
  })
}

/**
 * Inserts a `<br>` wherever the browser wrapped the text, which doesn't change how it looks.
 * @param nodes consecutive siblings
 * @returns the nodes, with those that were added between them
 */
export function fixLineBreaks(nodes: Node[]): Node[] {
  const [first, end] = [nodes[0], nodes.at(-1)?.nextSibling]
  const pieces = nodes.flatMap(listPieces).filter(([, , rect]) => rect)
  const lineStarts = pieces.flatMap(([node, offset, rect], index) => {
    const [previous, , previousRect] = pieces[index - 1] ?? []
    const isOnNextLine =
      previousRect && rect!.top + rect!.height / 2 > previousRect.bottom && rect!.left < previousRect.right
    return isOnNextLine ? [{ node, offset, hasBreak: previous instanceof HTMLBRElement }] : []
  })
  // From the end, so that splitting a text doesn't move the earlier offsets.
  for (const { node, offset, hasBreak } of lineStarts.toReversed()) {
    const start = node instanceof Text && offset > 0 ? node.splitText(offset) : node
    if (!hasBreak) start.parentNode?.insertBefore(document.createElement('br'), start)
  }
  const all: Node[] = []
  for (let node = first ?? null; node && node !== end; node = node.nextSibling) all.push(node)
  return all
}
