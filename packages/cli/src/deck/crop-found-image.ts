import type { FoundImage } from '#compiler'
import type { CropSource } from '#formats/images'
import { describeCrop, planCrop, refuseCrop } from '#formats/images'
import { cropImage } from '../import/crop-image.ts'

interface CroppedImage {
  bytes: Uint8Array
  extension: string
  image: Omit<FoundImage, 'url'>
}

/** `podium present` would otherwise decode each image on every save. The keys contain a content hash. */
const cache = new Map<string, Uint8Array>()

/** Returns a new file with only the pixels that a URL's `#xywh=` names. */
export function cropFoundImage(
  url: string,
  whole: FoundImage,
  source?: CropSource,
): CroppedImage | { problem: string } {
  try {
    const job = planCrop(url, whole, source)
    if ('problem' in job) return job

    const key = JSON.stringify([whole.url, job.crop])
    const bytes = cache.getOrInsertComputed(key, () => job.finish(cropImage(job.bytes, job.crop, job.type)))
    return { bytes, extension: job.type === 'image/jpeg' ? '.jpg' : '.png', image: describeCrop(whole, job, source!) }
  } catch (error) {
    // Decoders have no common error type for a damaged file.
    const isMissing = (error as NodeJS.ErrnoException).code === 'MODULE_NOT_FOUND'
    return refuseCrop(
      isMissing
        ? 'the optional dependency @napi-rs/canvas is missing'
        : 'it is damaged, too large or cropped to nothing',
    )
  }
}
