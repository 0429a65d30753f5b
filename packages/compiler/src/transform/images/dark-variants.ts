/**
 * GitHub and Material for MkDocs show one of two images, depending on the colour scheme. Podium keeps the light one,
 * because dark slides put images on a light backing.
 */
import type { Nodes, Parents } from 'mdast'
import { isPhrasing } from '../../model/nodes.ts'

interface Variant {
  node: Nodes
  isDark: boolean
}

/** `#gh-dark-mode-only`, `#dark-only`, `#only-dark` */
const RE_VARIANT = /#(?:(?:gh-)?(?:light|dark)(?:-mode)?-only|only-(?:light|dark))$/i

/** On GitHub, the fragment also works on a link around the image. */
function readVariant(node: Nodes): Variant | undefined {
  const isImage = node.type === 'image' || (node.type === 'link' && node.children.some(({ type }) => type === 'image'))
  const fragment = isImage ? RE_VARIANT.exec(node.url)?.[0] : undefined
  return fragment ? { node, isDark: /dark/i.test(fragment) } : undefined
}

function hasText(node: Nodes): boolean {
  if ('value' in node) return node.value.trim() !== ''
  return 'children' in node && node.children.some(hasText)
}

function isSpace(node?: Nodes): boolean {
  return node?.type === 'break' || (node?.type === 'text' && !hasText(node))
}

/**
 * Pairs the variants in one paragraph, and then those in adjacent blocks without text.
 * @param node where to look
 * @param paired receives the dark variant of each pair
 * @returns the variants that may have a partner next to the node
 */
function pairVariants(node: Nodes, paired: Set<Nodes>): Variant[] {
  if (node.data?.private) return []
  const own = readVariant(node)
  if (own) return [own]
  if (!('children' in node)) return []

  let unpaired: Variant[] = []
  for (const child of node.children) {
    const variants = pairVariants(child, paired)
    if (variants.length === 0 && !isPhrasing(child)) unpaired = []

    for (const variant of variants) {
      const partner = unpaired.find(({ isDark }) => isDark !== variant.isDark)
      unpaired = partner ? unpaired.filter(other => other !== partner) : [...unpaired, variant]
      if (partner) paired.add(variant.isDark ? variant.node : partner.node)
    }
  }

  // A table can compare both variants, each in its own cell.
  const isClosed = node.type === 'heading' || node.type === 'tableCell'
  return unpaired.length > 0 && (isClosed || hasText(node)) ? [] : unpaired
}

/** Also removes the links and paragraphs that become empty, and the spaces that would end up at an edge. */
function removeNodes<T extends Parents>(parent: T, removed: Set<Nodes>): T {
  const original: Nodes[] = parent.children
  const children = original.flatMap((child): Nodes[] => {
    if (removed.has(child)) return []
    if (!('children' in child)) return [child]

    const rest = removeNodes(child, removed)
    const isEmptied = rest !== child && rest.children.length === 0
    return isEmptied ? [] : [rest]
  })
  if (original.every((child, index) => child === children[index])) return parent

  while (isSpace(children[0])) children.shift()
  while (isSpace(children.at(-1))) children.pop()
  return { ...parent, children }
}

/** Removes each dark variant that has a light one next to it. Unchanged nodes keep their identity. */
export function removeDarkVariants<T extends Parents>(tree: T): T {
  const paired = new Set<Nodes>()
  pairVariants(tree, paired)
  return paired.size > 0 ? removeNodes(tree, paired) : tree
}
