import type { Definition, FootnoteDefinition, ImageReference, LinkReference, Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { definitions } from 'mdast-util-definitions'
import { createText, withData } from '../model/nodes.ts'
import { findNodes, rewriteTree } from '../model/tree.ts'

/**
 * Inlines reference links and images, removes definitions, and moves each footnote after the first block that refers to
 * it.
 */
export function resolveReferences<T extends Pick<Article, 'tree'>>(article: T): T {
  const findDefinition = definitions(article.tree)
  const blocks = article.tree.children
  const footnotes = findNodes(blocks, 'footnoteDefinition')
  const numbers = new Map<string, number>()

  function resolveNode(node: Nodes): Nodes | Nodes[] | undefined {
    if (node.type === 'linkReference' || node.type === 'imageReference')
      return inlineReference(node, findDefinition(node.identifier))
    if (node.type !== 'footnoteReference') return undefined

    const number = numbers.get(node.identifier) ?? numbers.size + 1
    numbers.set(node.identifier, number)
    return { ...node, label: String(number) }
  }

  const resolve = (nodes: RootContent[]) => rewriteTree(nodes, { enter: removeDefinition, exit: resolveNode })
  const children = footnotes.length > 0 ? placeFootnotes(blocks, footnotes, numbers, resolve) : resolve(blocks)
  return { ...article, tree: { ...article.tree, children } }
}

function removeDefinition({ type }: Nodes): [] | undefined {
  return type === 'definition' || type === 'footnoteDefinition' ? [] : undefined
}

function inlineReference(node: LinkReference | ImageReference, definition: Definition | undefined): Nodes | Nodes[] {
  if (!definition) return node.type === 'linkReference' ? node.children : createText(node.alt ?? '')

  const target = { url: definition.url, title: definition.title, position: node.position }
  if (node.type === 'linkReference') return { type: 'link', ...target, children: node.children }

  const options = [...(node.data?.options ?? []), ...(definition.data?.options ?? [])]
  return { type: 'image', ...target, alt: node.alt, data: options.length > 0 ? { ...node.data, options } : node.data }
}

/** Resolves the blocks one by one, which fills `numbers`, and puts their footnotes after them. */
function placeFootnotes(
  blocks: RootContent[],
  footnotes: FootnoteDefinition[],
  numbers: Map<string, number>,
  resolve: (nodes: RootContent[]) => RootContent[],
): RootContent[] {
  // Of two with one label, the first counts.
  const unplaced = new Map(footnotes.toReversed().map(footnote => [footnote.identifier, footnote]))
  const referenced = new Set(blocks.flatMap(findFootnoteReferences))
  // A footnote is private unless public content refers to it.
  const publicFootnotes = new Set(blocks.filter(({ data }) => !data?.private).flatMap(findFootnoteReferences))

  const createBlocks = ({ children }: FootnoteDefinition, isPrivate: boolean, number: number, label?: string) =>
    numberFootnote(resolve(children), number, label).map(block =>
      isPrivate ? withData(block, { private: true }) : block,
    )

  const takeFootnotes = (node: Nodes): RootContent[] =>
    findFootnoteReferences(node).flatMap(identifier => {
      const footnote = unplaced.get(identifier)
      if (!footnote) return []

      unplaced.delete(identifier)
      const created = createBlocks(footnote, !publicFootnotes.has(identifier), numbers.get(identifier) ?? 0)
      return [...created, ...created.flatMap(takeFootnotes)]
    })

  return blocks.flatMap(block => {
    if (block.type === 'footnoteDefinition' && !referenced.has(block.identifier))
      return createBlocks(block, block.data?.private === true, 0, block.label ?? block.identifier)

    const resolved = resolve([block])
    return [...resolved, ...resolved.flatMap(takeFootnotes)]
  })
}

/** Returns the identifiers of the footnotes that a node refers to. */
export function findFootnoteReferences(node: Nodes): string[] {
  return findNodes(node, 'footnoteReference').map(({ identifier }) => identifier)
}

/** Prefixes a footnote with "[1] " and flags its blocks. */
function numberFootnote(blocks: RootContent[], number: number, label = String(number)): RootContent[] {
  const prefix = createText(`[${label}] `)
  const [first, ...rest] = blocks
  const opened: RootContent[] =
    first?.type === 'paragraph'
      ? [{ ...first, children: [prefix, ...first.children] }]
      : [{ type: 'paragraph', children: [prefix], position: first?.position }, ...blocks.slice(0, 1)]
  return [...opened, ...rest].map(block => withData(block, { footnote: number || 1, isUnreferenced: number === 0 }))
}
