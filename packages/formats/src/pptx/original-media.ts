import type { ImageRegion } from './dom/read-region.ts'
import type { ImageShape, MediaFile } from './types.ts'
import { hasExifOrientation } from '../images/orient-image.ts'
import { isGif } from '../images/strip-gif.ts'
import { isJpeg } from '../images/strip-jpeg.ts'
import { isMp4 } from '../images/strip-mp4.ts'
import { isPng } from '../images/strip-png.ts'
import { isWebm } from '../images/strip-webm.ts'

/** Only what every viewer shows as a browser does. Not all of them read WebP, or apply a photo's orientation. */
function toImageFile(bytes: Uint8Array): MediaFile | undefined {
  if (hasExifOrientation(bytes)) return undefined
  if (isJpeg(bytes)) return { format: 'jpeg', bytes }
  return isPng(bytes) ? { format: 'png', bytes } : isGif(bytes) ? { format: 'gif', bytes } : undefined
}

/** Fetches a URL of the page. It may fail: a custom slide can show a file of another site, which scripts may not read. */
type Loader = (url: string) => Promise<Uint8Array>

/** Returns the image that a region shows, or undefined if the region has to be rasterized. */
export async function loadOriginalImage(
  { original, alt, role, click }: ImageRegion,
  load: Loader,
): Promise<ImageShape | undefined> {
  if (!original) return undefined
  const { url, ...placement } = original
  const image = await load(url).then(toImageFile, () => undefined)
  return image && { type: 'image', alt, image, role: role === 'inline' ? role : undefined, click, ...placement }
}

export async function loadVideo({ video }: ImageRegion, load: Loader): Promise<ImageShape['video']> {
  if (!video) return undefined

  const { url, ...playback } = video
  const bytes = await load(url).catch(() => undefined)
  if (!bytes) return undefined

  const format = isMp4(bytes) ? 'mp4' : isWebm(bytes) ? 'webm' : undefined
  return format && { format, bytes, ...playback }
}
