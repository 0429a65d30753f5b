import { isDrawingFile, listHrefUrls, normalizePath } from '#compiler/photos'
import { decodePath } from '#compiler/utils'

/** A scheme, a drive, a host or a root. */
const RE_ABSOLUTE = /^(?:[a-z][a-z\d+.-]*:|[\\/])/i

/** Returns the URLs to try for a `<use>` of another drawing's part. Any other `href` names no file. */
export function parsePartHref(href: string, drawingUrl: string): { urls: string[]; id: string } | undefined {
  const [path = '', ...fragment] = href.split('#')
  if (!isDrawingFile(path) || RE_ABSOLUTE.test(decodePath(path))) return undefined

  return { urls: listHrefUrls(path, drawingUrl).map(normalizePath), id: decodePath(fragment.join('#')) }
}
