import type { CitedArticle } from '../cited-article.ts'
import { decodePath } from '../../model/decode-url.ts'
import { findNodes } from '../../model/tree.ts'
import { RE_CROP } from '../../transform/images/parse-region.ts'

/** What the prompt shows of an article, and so what an answer may use. */
export interface Allowlist {
  hasImage: (url: string) => boolean
  hasLink: (url: string) => boolean
}

const RE_EMAIL_ADDRESS = /(?<![\w.+-])[\w.+-]+@[\w-]+(?:\.[\w-]+)+(?<!\d)\b/g
const RE_URL_IN_TEXT = /(?:https?:\/\/|\bwww\.)[^\s"'<>`]*[^\s"'<>`.,;:)\]]/g

/** Lists the URLs that Markdown would make of a text's web and email addresses. */
export function listAutolinks(text: string): string[] {
  return [
    ...Array.from(text.matchAll(RE_URL_IN_TEXT), ([url]) => (url.startsWith('www.') ? `http://${url}` : url)),
    ...Array.from(text.matchAll(RE_EMAIL_ADDRESS), ([address]) => `mailto:${address}`),
  ]
}

function normalizeImagePath(url: string): string {
  return decodePath(url).replace(/^\.\/(?!\/)/, '')
}

/** Letter case counts, because it leads elsewhere on a URL shortener. */
function normalizeLink(url: string): string {
  return (URL.canParse(url) ? new URL(url).href : url).replace(/\/?(?:#.*)?$/, '')
}

/** `outlineLinks` are those of the outline that the prompt shows too. */
export function createAllowlist({ blocks, imagePaths }: CitedArticle, outlineLinks: readonly string[] = []): Allowlist {
  const nodes = blocks.map(({ node }) => node)
  // `imagePaths` also has the images that aren't published.
  const images = findNodes(nodes, 'image').flatMap(({ url }) => imagePaths.get(url) ?? [])
  const links = [
    ...outlineLinks,
    ...findNodes(nodes, 'link').map(({ url }) => url),
    ...blocks.flatMap(({ fullText }) => listAutolinks(fullText)),
  ]

  const imageKeys = new Set(images.map(normalizeImagePath))
  const linkKeys = new Set(links.map(normalizeLink))
  return {
    // Another crop of a cropped image could show what the article cuts away.
    hasImage: url => [url, url.replace(RE_CROP, '')].some(path => imageKeys.has(normalizeImagePath(path))),
    hasLink: url => url.startsWith('#') || linkKeys.has(normalizeLink(url)),
  }
}
