/** Incremental parsing. A top-level `#` heading closes every open block, so an edit affects only its own section. */
import type { Nodes, Root, RootContent } from 'mdast'
import type { Point } from 'unist'
import { SKIP, visit } from 'unist-util-visit'
import { rewriteTree } from '../../model/tree.ts'

export interface ParsedText {
  text: string
  tree: Root
}

/** The lengths of the start and the end that two texts share. They don't overlap. */
export function measureOverlap(a: string, b: string): { prefix: number; suffix: number } {
  const length = Math.min(a.length, b.length)
  let prefix = 0
  let suffix = 0
  while (prefix < length && a.charCodeAt(prefix) === b.charCodeAt(prefix)) prefix++
  while (prefix + suffix < length && a.charCodeAt(a.length - suffix - 1) === b.charCodeAt(b.length - suffix - 1))
    suffix++
  return { prefix, suffix }
}

const getStart = (node: Nodes) => node.position!.start as Required<Point>
const getEnd = (node: Nodes) => node.position!.end as Required<Point>

/** A one-line heading without indentation. An underlined heading has two lines. */
function isBoundary(node: RootContent): boolean {
  return node.type === 'heading' && getStart(node).column === 1 && getStart(node).line === getEnd(node).line
}

const CONTAINERS = new Set(['root', 'blockquote', 'list', 'listItem', 'footnoteDefinition'])

/** Writes a stub for each link and footnote definition. They decide what is a reference anywhere in the text. */
function formatDefinitions(blocks: RootContent[]): string {
  const stubs: string[] = []
  visit({ type: 'root', children: blocks } as Root, node => {
    if (node.type === 'definition') stubs.push(`[${node.identifier}]: x\n\n`)
    if (node.type === 'footnoteDefinition') stubs.push(`[^${node.identifier}]: x\n\n`)
    return CONTAINERS.has(node.type) ? undefined : SKIP
  })
  return stubs.join('')
}

/** Copies nodes to another position. */
function moveNodes(nodes: RootContent[], move: (point: Point) => Point): RootContent[] {
  return rewriteTree(nodes, {
    exit: node =>
      node.position && { ...node, position: { start: move(node.position.start), end: move(node.position.end) } },
  })
}

/** Returns the translation that takes the start of one line to the start of another. */
function createMove(from: Required<Point>, to: Required<Point>): (point: Point) => Point {
  return ({ line, column, offset }) => ({
    line: line + to.line - from.line,
    column,
    offset: offset! + to.offset - from.offset,
  })
}

/**
 * Parses only the sections in which a text differs from an earlier one. The result equals `parse(text)`.
 * @returns undefined if the edit can affect other sections, or if most of the text would be parsed anyway
 */
export function reparseSection(previous: ParsedText, text: string, parse: (text: string) => Root): Root | undefined {
  const blocks = previous.tree.children
  const { prefix, suffix } = measureOverlap(previous.text, text)
  // The headings around the edit, whose lines and adjacent line breaks are unchanged.
  const first = blocks.findLastIndex(node => isBoundary(node) && getEnd(node).offset < prefix)
  const last = blocks.findIndex(node => isBoundary(node) && getStart(node).offset > previous.text.length - suffix)
  const opening = blocks[first]
  const closing = blocks[last]
  const growth = text.length - previous.text.length
  const start = opening ? getStart(opening) : { line: 1, column: 1, offset: 0 }
  const section = text.slice(start.offset, closing && getEnd(closing).offset + growth)
  // The parser skips a byte order mark without counting it.
  if (section.length > text.length / 2 || [previous.text, text].some(source => source.startsWith('\uFEFF')))
    return undefined

  const preamble = `${formatDefinitions(blocks)}#\n`
  const parsed = parse(preamble + section)
  const move = createMove({ line: preamble.split('\n').length, column: 1, offset: preamble.length }, start)
  const fresh = moveNodes(
    parsed.children.filter(node => getStart(node).offset >= preamble.length),
    move,
  )
  const replaced = blocks.slice(Math.max(first, 0), closing && last + 1)
  if (formatDefinitions(fresh) !== formatDefinitions(replaced)) return undefined

  const join = (after: RootContent[], end: Point): Root => ({
    type: 'root',
    children: [...blocks.slice(0, Math.max(first, 0)), ...fresh, ...after],
    position: { start: getStart(previous.tree), end },
  })
  if (!closing) return join([], move(getEnd(parsed)))
  // An unclosed fence or comment swallows the next heading.
  const next = fresh.at(-1)
  if (!next || !isBoundary(next) || getStart(next).offset !== getStart(closing).offset + growth) return undefined
  const moveRest = createMove(getStart(closing), getStart(next))
  return join(moveNodes(blocks.slice(last + 1), moveRest), moveRest(getEnd(previous.tree)))
}
