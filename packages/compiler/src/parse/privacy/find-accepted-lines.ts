/** `slide: public` accepts the leak warnings of the block below it. It has no effect on what is hidden. */
import type { Html, Nodes, Root } from 'mdast'
import { listHtmlComments, removeHtmlComments } from '../../model/html-comments.ts'
import { INCLUDE_START } from '../../model/sentinel-characters.ts'
import { walkTree } from '../../model/tree.ts'
import { parseDirective } from '../directives/parse-directive.ts'
import { RE_LINE_CONTENT } from '../scanner/spans.ts'

/** Lines count from 0. */
interface Block {
  first: number
  last: number
  kind: 'comment' | 'heading' | 'content'
}

type NextBlockLookup = (block: Block) => Block | undefined

const INLINE_PARENTS = new Set<string>(['paragraph', 'heading', 'tableCell'])

/**
 * Returns the lines, from 0, whose leak warnings the author has accepted.
 * @param tree the parsed body
 * @param written its source, which still has the hidden text
 */
export function findAcceptedLines(tree: Root, written: string): Set<number> {
  const accepted = new Set<number>()
  const markers = written.includes('slide:') ? findMarkerBlocks(tree) : []
  if (markers.length === 0) return accepted

  const findNext = createNextBlockLookup(tree, written.split('\n'))
  for (const marker of markers) {
    const { last } = findLastBlock(marker, findNext)
    for (let line = marker.first; line <= last; line++) accepted.add(line)
  }
  return accepted
}

function findMarkerBlocks(tree: Root): Block[] {
  const blocks: Block[] = []
  walkTree(tree, (node, parent) => {
    if (node.type !== 'html' || !hasPublicDirective(node)) return
    blocks.push(toBlock(parent && INLINE_PARENTS.has(parent.type) ? parent : node))
  })
  return blocks
}

function hasPublicDirective({ value }: Html): boolean {
  const directives = listHtmlComments(value).filter(({ kind }) => kind === 'slide')
  return directives.some(({ content }) => parseDirective(content).directive.public)
}

function findLastBlock(marker: Block, findNext: NextBlockLookup): Block {
  // Inside a block, the marker is for that block.
  let block = marker.kind === 'comment' ? (findNext(marker) ?? marker) : marker

  // A comment goes with the block that it touches.
  let next = findNext(block)
  while (block.kind === 'comment' && next?.first === block.last + 1) {
    block = next
    next = findNext(block)
  }
  if (block.kind !== 'heading') return block

  // A heading's directives are below it.
  while (next?.kind === 'comment') {
    block = next
    next = findNext(block)
  }
  return block
}

function createNextBlockLookup(tree: Root, written: string[]): NextBlockLookup {
  const outermost = new Map<number, Block>()
  walkTree(tree, (node, parent) => {
    const block = parent && node.position && toBlock(node)
    if (block && !outermost.has(block.first)) outermost.set(block.first, block)
  })

  return ({ last }) => {
    const first = written.findIndex((text, line) => line > last && RE_LINE_CONTENT.test(text))
    if (first < 0) return undefined

    // Hidden text isn't in the tree, and the marker must not reach the public block after it.
    return outermost.get(first) ?? { first, last: first, kind: 'content' }
  }
}

function toBlock(node: Nodes): Block {
  const { start, end } = node.position!
  return { first: start.line - 1, last: end.line - 1, kind: getKind(node) }
}

function getKind(node: Nodes): Block['kind'] {
  if (node.type === 'heading') return 'heading'

  // An include is a comment until it is resolved.
  const isComment =
    node.type === 'html' && !node.value.includes(INCLUDE_START) && !removeHtmlComments(node.value).trim()
  return isComment ? 'comment' : 'content'
}
