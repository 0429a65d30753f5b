import type { FootnoteDefinition, Nodes, RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { definitions } from 'mdast-util-definitions'
import { createText } from '../model/nodes.ts'

/**
 * Inlines reference links and images, removes definitions, and moves each footnote after the first block that refers to
 * it.
 */
export function resolveReferences<T extends Pick<Article, 'tree'>>(article: T): T {
  const findDefinition = definitions(article.tree)
  const notes = collectFootnotes(article.tree)
  const numbers = new Map<string, number>()
  const placed = new Set<string>()

  const resolve = (node: Nodes): Nodes[] => {
    if (node.type === 'definition') return []
    if (node.type === 'footnoteDefinition') return []
    if (node.type === 'footnoteReference') {
      const number = numbers.get(node.identifier) ?? numbers.size + 1
      numbers.set(node.identifier, number)
      return [{ ...node, label: String(number) }]
    }
    if (node.type === 'imageReference') {
      const found = findDefinition(node.identifier)
      return [
        found
          ? { type: 'image', url: found.url, title: found.title, alt: node.alt, position: node.position }
          : createText(node.alt ?? ''),
      ]
    }
    if (!('children' in node)) return [node]
    const children = (node.children as Nodes[]).flatMap(resolve)
    if (node.type === 'linkReference') {
      const found = findDefinition(node.identifier)
      return found
        ? [{ type: 'link', url: found.url, title: found.title, children, position: node.position } as Nodes]
        : children
    }
    return [{ ...node, children } as Nodes]
  }

  const resolveFootnoteBody = ({ children }: FootnoteDefinition) =>
    (children as Nodes[]).flatMap(resolve) as RootContent[]

  // A footnote is private unless public content refers to it.
  const publicFootnotes = new Set(
    article.tree.children.filter(({ data }) => !data?.private).flatMap(findFootnoteReferences),
  )
  const createFootnoteBlocks = (definition: FootnoteDefinition, isPrivate: boolean, number: number, label?: string) =>
    numberFootnote(resolveFootnoteBody(definition), number, label).map(block =>
      isPrivate ? ({ ...block, data: { ...block.data, private: true } } as RootContent) : block,
    )

  const takeFootnotes = (node: Nodes): RootContent[] =>
    findFootnoteReferences(node).flatMap(identifier => {
      const definition = notes.get(identifier)
      if (!definition || placed.has(identifier)) return []
      placed.add(identifier)
      const blocks = createFootnoteBlocks(definition, !publicFootnotes.has(identifier), numbers.get(identifier) ?? 0)
      return [...blocks, ...blocks.flatMap(takeFootnotes)]
    })

  const children = article.tree.children.flatMap(block => {
    if (block.type === 'footnoteDefinition' && !isReferenced(article.tree, block.identifier))
      return createFootnoteBlocks(block, block.data?.private === true, 0, block.label ?? block.identifier)
    const resolved = resolve(block) as RootContent[]
    return [...resolved, ...resolved.flatMap(takeFootnotes)]
  })
  return { ...article, tree: { ...article.tree, children } }
}

function collectFootnotes(node: Nodes, found = new Map<string, FootnoteDefinition>()): Map<string, FootnoteDefinition> {
  if (node.type === 'footnoteDefinition' && !found.has(node.identifier)) found.set(node.identifier, node)
  if ('children' in node) node.children.forEach(child => collectFootnotes(child as Nodes, found))
  return found
}

/** Returns the identifiers of the footnotes that a node refers to. */
export function findFootnoteReferences(node: Nodes): string[] {
  if (node.type === 'footnoteReference') return [node.identifier]
  return 'children' in node ? (node.children as Nodes[]).flatMap(findFootnoteReferences) : []
}

const referenceCache = new WeakMap<Nodes, Set<string>>()

function isReferenced(tree: Nodes, identifier: string): boolean {
  const known = referenceCache.get(tree) ?? new Set(findFootnoteReferences(tree))
  referenceCache.set(tree, known)
  return known.has(identifier)
}

/** Prefixes a footnote with "[1] " and flags its blocks. */
function numberFootnote(blocks: RootContent[], number: number, label = String(number)): RootContent[] {
  const prefix = createText(`[${label}] `)
  const [first, ...rest] = blocks
  const opened: RootContent[] =
    first?.type === 'paragraph'
      ? [{ ...first, children: [prefix, ...first.children] }]
      : [{ type: 'paragraph', children: [prefix], position: first?.position }, ...blocks.slice(0, 1)]
  return [...opened, ...rest].map(
    block =>
      ({ ...block, data: { ...block.data, footnote: number || 1, isUnreferenced: number === 0 } }) as RootContent,
  )
}
