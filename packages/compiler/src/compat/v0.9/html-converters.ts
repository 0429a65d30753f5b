/** The HTML converters as 0.9.0 knew them. Merged formats and dropped `file:` URLs would move its slide breaks. */
import type { Nodes as HastNodes } from 'hast'
import type { Handle, Options as MdastOptions } from 'hast-util-to-mdast'
import type { Nodes } from 'mdast'
import type { Options as HastOptions } from 'mdast-util-to-hast'
import { toMdast as convertToMdast, defaultHandlers } from 'hast-util-to-mdast'
import { toHast as convertToHast } from 'mdast-util-to-hast'
import { rewriteTree } from '../../model/tree.ts'
import { isolateNode, unwrapIsolatedNode } from '../../transform/html/isolate-node.ts'

export { defaultHandlers }

export function toHast(tree: Nodes, options: HastOptions): HastNodes {
  return convertToHast(tree, { ...options, allowDangerousProtocol: true })
}

/** An empty format is dropped, as it is today, so that offsets in both trees mean the same. */
function isolateFormat(node: Nodes): Nodes {
  const isFormat = node.type === 'emphasis' || node.type === 'strong'
  return node.type === 'inlineCode' || (isFormat && node.children.length > 0) ? isolateNode(node) : node
}

function isolateResults(convert: Handle): Handle {
  return (state, element, parent) => [convert(state, element, parent) ?? []].flat().map(isolateFormat)
}

export function toMdast(tree: HastNodes, options: MdastOptions): Nodes {
  const converters = Object.entries({ ...defaultHandlers, ...options.handlers }) as [string, Handle][]
  const handlers = Object.fromEntries(converters.map(([tagName, convert]) => [tagName, isolateResults(convert)]))

  return rewriteTree(convertToMdast(tree, { ...options, handlers }), { exit: unwrapIsolatedNode })
}
