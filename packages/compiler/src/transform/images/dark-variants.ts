/**
 * GitHub and Material for MkDocs show one of two images, depending on the colour scheme. Podium keeps the light one,
 * because dark slides put images on a light backing.
 */
import type { Heading, Nodes, RootContent } from 'mdast'
import type { Article } from '../../model/article.ts'
import type { NormalizeContext } from '../article-transform.ts'
import { createReporter } from '../../model/diagnostics.ts'
import { getSlugText } from '../../model/headings.ts'
import { isPhrasing } from '../../model/nodes.ts'
import { hasNode, isParent, rewriteTree } from '../../model/tree.ts'
import { resolveImages } from './resolve-images.ts'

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

function hasText(tree: Nodes): boolean {
  return hasNode(tree, node => 'value' in node && node.value.trim() !== '')
}

function isSpace(node: Nodes): boolean {
  return node.type === 'break' || (node.type === 'text' && node.value.trim() === '')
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
  if (!isParent(node)) return []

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

/** Removes the spaces at a node's edges, and the node itself if nothing else is left. */
function trimChildren(node: Nodes): Nodes | Nodes[] | undefined {
  if (!isParent(node)) return undefined

  const start = node.children.findIndex(child => !isSpace(child))
  const end = node.children.findLastIndex(child => !isSpace(child))
  return start < 0 ? [] : ({ ...node, children: node.children.slice(start, end + 1) } as Nodes)
}

/** Removes each dark variant that has a light one next to it. */
export function removeDarkVariants(article: Article, context: NormalizeContext): Article {
  const paired = new Set<Nodes>()
  pairVariants(article.tree, paired)
  if (paired.size === 0) return article

  function removeVariant(node: Nodes): Nodes | Nodes[] | undefined {
    if (paired.has(node)) return []
    return hasNode(node, inner => paired.has(inner)) ? undefined : node
  }

  // A heading's ID can contain the alt text of both variants, and links rely on it.
  function keepHeadingId(block: RootContent): RootContent {
    const { tree, file } = article
    if (block.type !== 'heading' || tree.children.includes(block)) return block

    const children = tree.children.filter(({ type, position }) => type === 'heading' && position === block.position)
    const original = { ...article, tree: { ...tree, children }, report: createReporter(file) }
    const [heading] = resolveImages(original, context).tree.children
    return { ...block, data: { ...block.data, slugText: getSlugText(heading as Heading) } }
  }

  const blocks = rewriteTree(article.tree.children, { enter: removeVariant, exit: trimChildren })
  return { ...article, tree: { ...article.tree, children: blocks.map(keepHeadingId) } }
}
