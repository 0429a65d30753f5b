import type { TextLookup } from '#compiler'
import { readFileSync } from 'node:fs'
import { isSecretFile, MAX_ARTICLE_BYTES } from '#compiler'
import { decodeIncludedText } from '#compiler/utils'
import { rethrowUnlessSystemError } from '../../errors.ts'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** Returns the real path of a file that an article or outline may read, or undefined. */
export function findIncludedFile(article: string, url: string, site = createSiteResolver(article)): string | undefined {
  const path = site.findInProject(url)
  return path && !isSecretFile(path) ? path : undefined
}

/**
 * Reads the text files that an article includes. Only non-hidden files of its own site are allowed, so an untrusted
 * article can't expose other files.
 * @param article path of the article
 * @param site records the requested paths, for watching
 */
export function createTextLookup(article: string, site = createSiteResolver(article)): TextLookup {
  return url => {
    const path = findIncludedFile(article, url, site)
    if (!path) return undefined
    try {
      const bytes = readFileSync(path)
      const text = bytes.length > MAX_ARTICLE_BYTES ? undefined : decodeIncludedText(bytes)
      return text?.includes('\0') ? undefined : text
    } catch (error) {
      rethrowUnlessSystemError(error)
      return undefined
    }
  }
}
