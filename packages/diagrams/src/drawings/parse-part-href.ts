import { normalizePath } from '#compiler/photos'
import { decodePath } from '#compiler/utils'

const RE_DRAWING_FILE = /\.drawing\.svg$/i
/** A scheme, a drive, a host or a root. */
const RE_ABSOLUTE = /^(?:[a-z][a-z\d+.-]*:|[\\/])/i

export function isDrawingFile(path: string): boolean {
  return RE_DRAWING_FILE.test(path)
}

/** An `href` is relative to its drawing, as in any SVG, or else spelled as in the article. */
export function listHrefUrls(href: string, drawingUrl: string): string[] {
  const folder = drawingUrl.slice(0, drawingUrl.lastIndexOf('/') + 1)
  return folder ? [folder + href, href] : [href]
}

/** Returns the URLs to try for a `<use>` of another drawing's part. Any other `href` names no file. */
export function parsePartHref(href: string, drawingUrl: string): { urls: string[]; id: string } | undefined {
  const [path = '', ...fragment] = href.split('#')
  if (!isDrawingFile(path) || RE_ABSOLUTE.test(decodePath(path))) return undefined

  return { urls: listHrefUrls(path, drawingUrl).map(normalizePath), id: fragment.join('#') }
}
