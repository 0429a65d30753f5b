/**
 * A pasted screenshot is a data URL of a megabyte or more. It counts as an image, not as text, and a short name takes
 * its place while the article is parsed.
 */
import type { RootContent } from 'mdast'
import type { Article } from '../model/article.ts'
import { rewriteTree } from '../model/tree.ts'

/** As the target of an image, a link definition or a `src` attribute. Captures the image type and the data. */
export const RE_EMBEDDED_IMAGE: RegExp =
  /(?<=\]\(<?|\]:[ \t]{0,9}<?|\bsrc=["']?)data:image\/([a-z+]+);base64,([a-z\d+/=]+)/gi
const RE_NAME = /podium-embedded-image-(\d+)\.\w+/g

export function extractEmbeddedImages(source: string): { text: string; urls: string[] } {
  const urls: string[] = []
  const text = source.replace(RE_EMBEDDED_IMAGE, url => `podium-embedded-image-${urls.push(url) - 1}.png`)
  return { text, urls }
}

/** Puts the data URLs back into a text. */
export function restoreDataUrls(text: string, urls: readonly string[]): string {
  return text.replace(RE_NAME, (name, index: string) => urls[Number(index)] ?? name)
}

/** Puts the data URLs back into a tree. Raw HTML keeps the names, because the sanitizer would drop the URLs. */
export function restoreEmbeddedImages(blocks: RootContent[], { embeddedImages: urls }: Article): RootContent[] {
  if (urls.length === 0) return blocks

  return rewriteTree(blocks, {
    exit(node) {
      if ('url' in node) return { ...node, url: restoreDataUrls(node.url, urls) }
      return 'value' in node && node.type !== 'html' ? { ...node, value: restoreDataUrls(node.value, urls) } : node
    },
  })
}
