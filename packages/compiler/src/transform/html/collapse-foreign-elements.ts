import type { Nodes, Root } from 'mdast'
import { isParent, rewriteTree } from '../../model/tree.ts'

const RE_FOREIGN_TAG = /<(\/?)(svg|math)(?=[\s>])[^<>]*(?<!\/)>/gi
const RE_MEDIA_TAG = /<(\/?)(video|audio)(?=[\s>])[^<>]*(?<!\/)>/gi
/** Unlike a tag that a sentence mentions. */
const RE_MEDIA_START = /^<(?:video|audio)\s/i

/**
 * Markdown splits an `<svg>` or a `<math>` into several nodes, within a line or at a blank one. This replaces them with
 * one empty element, which the sanitizer reports. Otherwise the tags inside it would become text. A `<video>` or an
 * `<audio>` becomes one node too, with its sources.
 */
export function collapseForeignElements(tree: Root): Root {
  return rewriteTree(tree, {
    exit: node => (isParent(node) ? ({ ...node, children: collapseSiblings(node.children) } as Nodes) : undefined),
  })
}

function collapseSiblings(siblings: Nodes[]): Nodes[] {
  const collapsed: Nodes[] = []

  for (let index = 0; index < siblings.length; index++) {
    const first = siblings[index]!
    const end = startsWithTag(first) ? findElementEnd(siblings, index) : index
    if (end === index) {
      collapsed.push(first)
      continue
    }

    const parts = siblings.slice(index, end + 1).map(joinValues)
    collapsed.push({ type: 'html', value: emptyElements(parts.join('')), position: first.position, data: first.data })
    index = end
  }

  return collapsed
}

function joinValues(node: Nodes): string {
  if (isParent(node)) return node.children.map(joinValues).join('')
  return 'value' in node ? node.value : ''
}

function startsWithTag(node: Nodes): boolean {
  return (node.type === 'paragraph' ? node.children[0] : node)?.type === 'html'
}

function countOpenElements(node: Nodes): number {
  const text = joinValues(node)
  return [...text.matchAll(RE_FOREIGN_TAG), ...text.matchAll(RE_MEDIA_TAG)].reduce(
    (count, [, slash]) => count + (slash ? -1 : 1),
    0,
  )
}

/** Returns `start` unless that node opens an element. Prose between two tags means that it only mentions them. */
function findElementEnd(siblings: Nodes[], start: number): number {
  let depth = countOpenElements(siblings[start]!)
  let hasChild = RE_MEDIA_START.test(joinValues(siblings[start]!))

  for (let index = start + 1; depth > 0 && index < siblings.length; index++) {
    const node = siblings[index]!
    const text = joinValues(node).trim()
    if (text === '') continue

    const mayBeText = hasChild && node.type !== 'paragraph' && node.type !== 'heading'
    if (!text.startsWith('<') && !mayBeText) break

    hasChild = true
    depth += countOpenElements(node)
    if (depth <= 0) return index
  }
  return start
}

function emptyElements(html: string): string {
  let result = ''
  let offset = 0
  let depth = 0

  for (const { 0: tag, 1: slash, 2: name, index } of html.matchAll(RE_FOREIGN_TAG)) {
    if (depth === 0) result += `${html.slice(offset, index)}<${name}></${name}>`
    depth = Math.max(0, depth + (slash ? -1 : 1))
    offset = index + tag.length
  }
  return result + html.slice(offset)
}
