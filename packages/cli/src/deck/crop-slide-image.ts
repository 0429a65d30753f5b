import { extname } from 'node:path'
import { createImageLookup } from './image-lookup.ts'

/**
 * Crops an image of a custom slide, like one of an article.
 * @param url as written, with its `#xywh=`
 * @param slideFile path of the custom slide
 */
export function cropSlideImage(
  url: string,
  slideFile: string,
): { bytes: Uint8Array; extension: string } | { problem: string } {
  const { find, files } = createImageLookup(slideFile, slideFile)
  const found = find(url)
  if ('problem' in found) return found

  // The lookup's only file is the crop.
  const [bytes] = files.values()
  return { bytes: bytes!, extension: extname(found.url) }
}
