import type { FoundImage, ImageLookup } from '../../model/image-lookup.ts'

/** Trailing URL segments that must match to identify a local file. */
const MIN_MATCHING_SEGMENTS = 2

/** The prefix of a file URL on a Git host: owner, repository and branch. */
const RE_RAW =
  /^(?:raw\.githubusercontent\.com\/[^/]+\/[^/]+|(?:github|gitlab|codeberg)\.\w+\/[^/]+\/[^/]+(?:\/-)?\/(?:blob|raw|tree))\/(?:refs\/heads\/)?[^/]+\//i

/** Guesses the local file for a remote URL, since articles often link to their published location. */
export function findLocalMatch(url: string, locate: ImageLookup): { path: string; found: FoundImage } | undefined {
  const location = url.replace(/^(?:https?:)?\/\//i, '').split(/[?#]/)[0]!
  const isWhole = RE_RAW.test(location)
  const parts = location
    .replace(isWhole ? RE_RAW : /^[^/]*\//, '')
    .split('/')
    .filter(Boolean)
  const tries = isWhole ? 1 : Math.max(0, parts.length - MIN_MATCHING_SEGMENTS + 1)
  for (let from = 0; from < tries; from++) {
    const path = `/${parts.slice(from).join('/')}`
    const found = locate(path)
    if (!('problem' in found)) return { path, found }
  }
  return undefined
}
