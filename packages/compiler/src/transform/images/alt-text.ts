import type { Image, Nodes } from 'mdast'
import { decodeUrl } from '../../model/decode-url.ts'
import { isLocalPath } from '../../model/local-path.ts'
import { createText } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'

/** Word and Typora use an image's path as its alt text. */
export function getAltText({ alt, url }: Image): string {
  if (!alt) return ''

  const isPath = isLocalPath(alt) || (alt.startsWith('/') && decodeUrl(url).endsWith(decodeUrl(alt)))
  return isPath ? getFileName(alt) : alt
}

export function getFileName(url: string): string {
  if (url.startsWith('data:')) return 'image'
  const path = isLocalPath(url) ? url.replace(/\?.*/, '') : url.replace(/[?#].*/s, '')
  // A name with a literal `%` stays encoded.
  return (
    decodeUrl(path)
      .split(/[/\\]|%5C|%2F/i)
      .at(-1) || 'image'
  )
}

export function replaceImagesWithAlt<T extends Nodes>(tree: T): T {
  return rewriteTree(tree, { enter: node => (node.type === 'image' ? createText(getAltText(node)) : undefined) })
}
