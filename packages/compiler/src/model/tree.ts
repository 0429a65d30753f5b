/** Reads and rewrites syntax trees. Trees are cached and shared, so no pass mutates one. */
import type { Nodes, Parents } from 'mdast'

type Tree = Nodes | readonly Nodes[]

/** Returns the node or nodes that replace a node, or undefined to keep it. */
type Rewriter = (node: Nodes, parent: Parents | undefined) => Nodes | Nodes[] | undefined

interface Rewriters {
  /** Runs before a node's children. A replacement is final: neither it nor its children are visited. */
  enter?: Rewriter
  /** Receives a node whose children are already rewritten. */
  exit?: Rewriter
}

export function isParent(node: Nodes): node is Parents {
  return 'children' in node
}

function toList(tree: Tree): readonly Nodes[] {
  return 'type' in tree ? [tree] : tree
}

/** Lists the nodes of a type in source order, including the given ones. It doesn't look inside those that are opaque. */
export function findNodes<T extends Nodes['type']>(
  tree: Tree,
  type: T,
  isOpaque?: (node: Nodes) => boolean | undefined,
): (Nodes & { type: T })[] {
  const found: Nodes[] = []

  // Most passes call this, and `visit` is many times slower: it creates and names a function for each node.
  function collect(node: Nodes): void {
    if (node.type === type) found.push(node)
    if (isParent(node) && !isOpaque?.(node)) node.children.forEach(collect)
  }

  toList(tree).forEach(collect)
  return found as (Nodes & { type: T })[]
}

/** Calls `enter` for a node and its descendants, in source order. It is many times faster than `visit`. */
export function walkTree(tree: Nodes, enter: (node: Nodes, parent: Parents | undefined, index: number) => void): void {
  function walk(node: Nodes, parent: Parents | undefined, index: number): void {
    enter(node, parent, index)
    if (isParent(node)) node.children.forEach((child, childIndex) => walk(child, node, childIndex))
  }

  walk(tree, undefined, 0)
}

/** Whether a node passes the test, including the given ones. */
export function hasNode(tree: Tree, test: (node: Nodes) => boolean): boolean {
  return toList(tree).some(node => test(node) || (isParent(node) && hasNode(node.children, test)))
}

/**
 * Returns a rewritten copy of a tree, or of a list of trees. The rewriters also receive the given nodes, so pass a list
 * if they may remove or split one.
 */
export function rewriteTree<T extends Nodes>(tree: T, rewriters: Rewriters): T
export function rewriteTree<T extends Nodes>(tree: readonly T[], rewriters: Rewriters): T[]
export function rewriteTree(tree: Tree, { enter, exit }: Rewriters): Nodes | Nodes[] {
  function rewriteNode(node: Nodes, parent?: Parents): Nodes | Nodes[] {
    const replacement = enter?.(node, parent)
    if (replacement) return replacement

    const copy = isParent(node) ? ({ ...node, children: rewriteNodes(node.children, node) } as Parents) : node
    return exit?.(copy, parent) ?? copy
  }

  // Several times faster than `flatMap`.
  function rewriteNodes(nodes: readonly Nodes[], parent?: Parents): Nodes[] {
    const rewritten: Nodes[] = []
    for (const node of nodes) {
      const result = rewriteNode(node, parent)
      if (!Array.isArray(result)) rewritten.push(result)
      else for (const part of result) rewritten.push(part)
    }
    return rewritten
  }

  return 'type' in tree ? rewriteNode(tree) : rewriteNodes(tree)
}
