import type { Image, Nodes } from 'mdast'
import { decodeUrl } from '../../model/decode-url.ts'
import { createText } from '../../model/nodes.ts'
import { rewriteTree } from '../../model/tree.ts'
import { LOCAL_PATH } from '../../parse/dialects/local-images.ts'

const RE_LOCAL_PATH = new RegExp(`^${LOCAL_PATH}`, 'i')

/** `bg right:40% contain`, `w:300` */
const RE_MARP_OPTIONS =
  /^(?:bg|[wh]:\S+|width:\S+|height:\S+)(?: +(?:left|right|contain|cover|fit|auto|vertical|[a-z-]+:\S+|[\d.]+%))*$/

/** Word and Typora use an image's path as its alt text, and Marp its options. */
export function getAltText({ alt }: Image): string {
  return alt && RE_LOCAL_PATH.test(alt) ? getFileName(alt) : (alt ?? '').replace(RE_MARP_OPTIONS, '')
}

export function getFileName(url: string): string {
  if (url.startsWith('data:')) return 'image'
  const path = RE_LOCAL_PATH.test(url) ? url.replace(/\?.*/, '') : url.replace(/[?#].*/s, '')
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
