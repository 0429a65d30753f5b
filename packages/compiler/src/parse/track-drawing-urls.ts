/** Searches the source, because private images are removed before they are resolved. */
import type { TextLookup } from '../model/compile-options.ts'

/** The target of an image, a definition, an embed, a `src` attribute or a MyST directive. A copy's name has "(1)". */
const RE_DRAWING_URL =
  /(?<=\]\( ?<?|\]: {0,9}<?|\[\[|src ?= ?["']?|\{(?:figure|image)\} )(?![ '])(?:[^\n"<>()[\]]|\([^\n()]{0,30}\)|\[[^\n[\]]{0,30}\]){1,300}?\.drawing\.svg/gi

export function listDrawingUrls(text = ''): string[] {
  return Array.from(text.match(RE_DRAWING_URL) ?? [], url => url.trim())
}

/** Collects the URLs of the drawings in a source, and in the files that the returned lookup reads. */
export function trackDrawingUrls(source: string, lookup: TextLookup): { urls: string[]; findText: TextLookup } {
  const urls = listDrawingUrls(source)

  const findText: TextLookup = (address, ...rest) => {
    const text = lookup(address, ...rest)
    const folder = address.slice(0, address.lastIndexOf('/') + 1)
    for (const url of listDrawingUrls(text)) urls.push(url, folder + url)
    return text
  }
  return { urls, findText: Object.assign(findText, lookup) }
}
