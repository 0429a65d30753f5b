import type { Definition, Image, Nodes, RootContent } from 'mdast'
import type { TreeContext } from '../context.ts'
import { withData } from '../../model/nodes.ts'
import { isRemoteUrl } from '../../model/remote-url.ts'
import { findNodes, rewriteTree } from '../../model/tree.ts'

const RE_DESTINATION = /\][(:][\s>]*(?:<([^<>\n]*)>|(\S+))/g
const RE_ESCAPE = /\\((?=\p{ASCII})[\p{P}\p{S}])/gu

/** Returns a URL as it was typed, before Markdown removed its escapes. */
function findTypedUrl({ type, url, position }: Image | Definition, text: string): string | undefined {
  const source = text.slice(position?.start.offset ?? 0, position?.end.offset ?? 0)
  const withoutParenthesis = type === 'image' ? source.slice(0, -1) : source

  return [...withoutParenthesis.matchAll(RE_DESTINATION)]
    .map(([, bracketed, bare = '']) => bracketed ?? bare)
    .find(typed => typed.replace(RE_ESCAPE, '$1') === url)
}

/** Lists the paths that a URL with escapes may mean, the likelier first. */
function listReadings(node: Image | Definition, text: string): [first: string, second: string] | undefined {
  const typed = findTypedUrl(node, text)
  if (typed === undefined || typed === node.url) return undefined

  const windowsPath = typed.replaceAll('\\', '/')
  if (isRemoteUrl(windowsPath)) return undefined

  const hasOnlyEscapes = !typed.replace(RE_ESCAPE, '').includes('\\')
  return hasOnlyEscapes ? [node.url, windowsPath] : [windowsPath, node.url]
}

/**
 * In `figures\_net.png`, `\_` is Markdown's escape or a Windows folder separator. The image gets both readings as its
 * sources, and shows the one that exists.
 */
export function readWindowsPaths(blocks: RootContent[], { text }: TreeContext): RootContent[] {
  if (!text.includes('\\')) return blocks

  const imageLabels = new Set(findNodes(blocks, 'imageReference').map(({ identifier }) => identifier))

  function addReadings(node: Nodes): Nodes | undefined {
    const isImage = node.type === 'image' || (node.type === 'definition' && imageLabels.has(node.identifier))
    const readings = isImage && listReadings(node, text)
    if (!readings) return undefined

    const [url, fallback] = readings
    return withData(
      { ...node, url },
      { options: [...(node.data?.options ?? []), { name: 'sources', value: fallback }] },
    )
  }

  return rewriteTree(blocks, { enter: addReadings })
}
