import { isDarkImage } from '#formats/images'
import { createContext, decodeImage } from '../import/crop-image.ts'

/** `podium present` would otherwise decode each image on every save. The URLs contain a content hash. */
const cache = new Map<string, boolean>()

/** Whether the lines on a drawing's photo need the dark scheme's colours. */
export function isDarkPhoto(url: string, bytes: Uint8Array): boolean {
  return cache.getOrInsertComputed(url, () => {
    try {
      return !url.endsWith('.svg') && isDarkImage(decodeImage(bytes), createContext)
    } catch {
      // Decoders have no common error type. The usual colours have a backing, and are readable on any photo.
      return false
    }
  })
}
