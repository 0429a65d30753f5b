import type { Nodes } from 'mdast'
import type { LayoutRules } from '../model/layout-rules.ts'
import { withData } from '../model/nodes.ts'
import { rewriteTree } from '../model/tree.ts'

/** Passes the rules along with the content, for the functions that receive only nodes. */
export function attachRules<T extends Nodes>(tree: T, rules: LayoutRules): T {
  return rewriteTree(tree, { exit: node => withData(node, { rules }) as Nodes })
}
