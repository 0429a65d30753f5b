import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { normalizeRemoteUrl } from '#compiler/utils'

export const COPY_FOLDER = 'downloaded-images'
export const COPY_TYPES = ['png', 'jpg', 'gif', 'svg', 'webp', 'avif']

/** The path of a remote image's copy from the article's folder, without an extension. Users commit these files. */
export function getCopyStem(url: string): string {
  const [resource = ''] = normalizeRemoteUrl(url).split('#')
  // Markdown, HTML and outlines encode the same URL differently.
  const canonical = URL.canParse(resource) ? new URL(resource).href : resource
  return `${COPY_FOLDER}/${bytesToHex(sha256(utf8ToBytes(canonical))).slice(0, 16)}`
}

/** The paths that the copy can have. Its extension depends on its content, not on the URL. */
export function listCopyPaths(url: string): string[] {
  const stem = getCopyStem(url)
  return COPY_TYPES.map(type => `${stem}.${type}`)
}
