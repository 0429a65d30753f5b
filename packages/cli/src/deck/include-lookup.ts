import type { TextLookup } from '#compiler'
import { readFileSync } from 'node:fs'
import { rethrowUnlessSystemError } from '#base/errors'
import { decodeFile } from '#base/text'
import { isSecretFile, MAX_ARTICLE_BYTES } from '#compiler/inputs'
import { createSiteResolver } from './resolve-site-generator-paths.ts'

/** Returns the real path of a file that an article or outline may read, or undefined. */
export function findIncludedFile(article: string, url: string, site = createSiteResolver(article)): string | undefined {
  const path = site.findInProject(url)
  return path && !isSecretFile(path) ? path : undefined
}

function readIncludedFile(path: string | undefined, maxBytes = MAX_ARTICLE_BYTES): string | { cause: string } {
  if (!path) return { cause: 'Check the path. Hidden files and files outside the project are never read' }
  if (isSecretFile(path))
    return { cause: 'Its name suggests credentials. Use a copy with another name and made-up values' }

  try {
    const bytes = readFileSync(path)
    if (bytes.length > maxBytes)
      return { cause: `It is larger than ${maxBytes / 1e6} MB. Keep only the part that you show` }

    const text = decodeFile(bytes, path)
    return text.includes('\0') ? { cause: 'It is binary, or in an unsupported encoding. Save it as UTF-8' } : text
  } catch (error) {
    rethrowUnlessSystemError(error)
    return { cause: 'Check its permissions' }
  }
}

/**
 * Reads the text files that an article includes. Only non-hidden files of its own site are allowed, so an untrusted
 * article can't expose other files.
 * @param article path of the article
 * @param site records the requested paths, for watching
 * @returns a lookup that throws a `UserError` for a file with invalid bytes
 */
export function createTextLookup(article: string, site = createSiteResolver(article)): TextLookup {
  const findText: TextLookup = (url, options) => {
    const path = site.findInProject(url)
    if (path) options?.onFound?.(site.toRelativePath(path))

    const result = readIncludedFile(path, options?.maxBytes)
    if (typeof result === 'string') return result

    options?.onRefusal?.(result.cause)
    return undefined
  }
  findText.hasProjectFile = site.hasProjectFile

  return findText
}
