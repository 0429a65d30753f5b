/** The units in which `HiddenParts` counts. The bundle has a copy of this file, so rebuild it after a change. */
import type { Image, Nodes, RootContent } from 'mdast'
import type { LeafId, LineId } from '../model/hidden-parts.ts'

export interface Lines {
  first: number
  last: number
}

/** A paragraph, a heading, a table row, a code block or a formula. */
export interface Leaf extends Lines {
  node: Nodes
  /** The top-level block that it is in. */
  block: RootContent
}

export interface LineSource {
  file: string
  bodyLine: number
  locateLine?: (line: number) => { file: string; line: number }
}

const CONTAINER_TYPES = new Set(['list', 'listItem', 'blockquote', 'table'])
const OBJECT_CHARACTER = '\uFFFC'

export function getLineId({ file, locateLine }: LineSource, line: number): LineId {
  const location = locateLine?.(line) ?? { file, line }
  return location.file === file ? String(location.line) : `base ${location.line}`
}

export function listLineIds(article: LineSource, { first, last }: Lines): LineId[] {
  return Array.from({ length: last - first + 1 }, (_, index) => getLineId(article, first + index))
}

/** A node without a position is on the lines of `parent`. */
export function listSourceLeaves(blocks: readonly RootContent[], { bodyLine }: LineSource, parent?: Lines): Leaf[] {
  function collect(node: Nodes, block: RootContent, around: Lines): Leaf[] {
    const { start, end } = node.position ?? {}
    const lines = start && end ? { first: start.line + bodyLine - 1, last: end.line + bodyLine - 1 } : around

    const children: Nodes[] = CONTAINER_TYPES.has(node.type) && 'children' in node ? node.children : []
    if (children.length > 0) return children.flatMap(child => collect(child, block, lines))
    return node.type === 'thematicBreak' ? [] : [{ node, block, first: lines.first, last: lines.last }]
  }

  return blocks.flatMap(block => collect(block, block, parent ?? { first: 0, last: 0 }))
}

export function indexLeaves(leaves: Leaf[], article: LineSource): Map<Leaf, LeafId> {
  const counts = new Map<LineId, number>()

  return new Map(
    leaves.map(leaf => {
      const line = getLineId(article, leaf.first)
      const index = counts.get(line) ?? 0
      counts.set(line, index + 1)
      return [leaf, { line, index }]
    }),
  )
}

/** Returns the text to which an excerpt's offsets refer. An image or a footnote's mark is one character. */
export function getExcerptText(node: Nodes, nameImage: (image: Image) => string = () => OBJECT_CHARACTER): string {
  if ('value' in node) return node.value
  if (node.type === 'break') return '\n'
  if (node.type === 'image') return nameImage(node)
  if (node.type === 'ruby' || !('children' in node)) return OBJECT_CHARACTER

  const texts = node.children.map(child => getExcerptText(child, nameImage))
  return texts.join(node.type === 'tableRow' ? '|' : '')
}
