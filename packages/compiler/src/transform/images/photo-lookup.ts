/** A lookup publishes its file, so a drawing's `href` never reaches one. It only selects among the article's paths. */
import type { ImageLookup, PhotoLookup } from '../../model/image-lookup.ts'
import { decodeUrl } from '../../model/decode-url.ts'
import { isRemoteUrl } from '../../model/remote-url.ts'

function normalizePath(url: string): string {
  const path = url.split(isRemoteUrl(url) ? '#' : /[?#]/)[0]!
  const names: string[] = []

  for (const name of decodeUrl(path).normalize().split('/')) {
    if (name === '..' && names.length > 0 && names.at(-1) !== '..') names.pop()
    else if (name !== '.') names.push(name)
  }
  return names.join('/')
}

/** An `href` is relative to the drawing, as in any SVG, or else spelled as in the article. */
export function createPhotoLookup(
  findImage: ImageLookup,
  photoPaths: readonly string[],
  drawingUrl: string,
): PhotoLookup {
  const folder = drawingUrl.slice(0, drawingUrl.lastIndexOf('/') + 1)

  return href => {
    const [path] = [folder + href, href]
      .map(normalizePath)
      .flatMap(key => photoPaths.filter(candidate => normalizePath(candidate) === key))

    const found = path === undefined ? undefined : findImage(path)
    return found && 'url' in found && !found.drawing ? found : undefined
  }
}

/** Returns a lookup whose drawings can show these images. */
export function allowPhotos(findImage: ImageLookup, photoPaths: readonly string[]): ImageLookup {
  return (url, source) => findImage(url, source, createPhotoLookup(findImage, photoPaths, url))
}
