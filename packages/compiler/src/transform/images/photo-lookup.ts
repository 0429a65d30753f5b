/** A lookup publishes its file, so a drawing's `href` never reaches one. It only selects among the article's paths. */
import type { FoundImage, ImageLookup, PhotoLookup } from '../../model/image-lookup.ts'
import { decodePath } from '../../model/decode-url.ts'
import { isRemoteUrl } from '../../model/remote-url.ts'
import { RE_CROP } from './parse-region.ts'

const EDGES = ['left', 'top', 'right', 'bottom'] as const
/** Fractions of the same pixel may differ by rounding. */
const TOLERANCE = 1e-9

export function normalizePath(url: string): string {
  const path = url.split(isRemoteUrl(url) ? '#' : /[?#]/)[0]!
  const names: string[] = []

  for (const name of decodePath(path).normalize().split('/')) {
    if (name === '..' && names.length > 0 && names.at(-1) !== '..') names.pop()
    else if (name !== '.') names.push(name)
  }
  return names.join('/')
}

function isInside({ crop }: FoundImage, shown: ReturnType<ImageLookup>): boolean {
  return 'url' in shown && EDGES.every(edge => (crop?.[edge] ?? 0) >= (shown.crop?.[edge] ?? 0) - TOLERANCE)
}

/** An `href` is relative to its drawing, as in any SVG, or else spelled as in the article. */
export function listHrefUrls(href: string, drawingUrl: string): string[] {
  const folder = drawingUrl.slice(0, drawingUrl.lastIndexOf('/') + 1)
  return folder ? [folder + href, href] : [href]
}

export function createPhotoLookup(
  findImage: ImageLookup,
  photoPaths: readonly string[],
  drawingUrl: string,
): PhotoLookup {
  return href => {
    const [paths] = listHrefUrls(href, drawingUrl)
      .map(normalizePath)
      .map(key => photoPaths.filter(candidate => normalizePath(candidate) === key))
      .filter(candidates => candidates.length > 0)
    if (!paths) return undefined

    // Without a crop of its own, it shows what the article shows.
    const path = paths.find(candidate => !RE_CROP.test(candidate)) ?? paths[0]!
    const fragment = RE_CROP.exec(href)?.[0]
    const found = findImage(fragment ? path.replace(RE_CROP, '') + fragment : path)
    if ('problem' in found) return found.isCropFailure ? found : undefined
    if (found.drawing) return undefined

    if (paths.some(shown => isInside(found, findImage(shown)))) return found
    return { problem: "shows a part that the article crops away. Name a region inside the article's crop" }
  }
}
