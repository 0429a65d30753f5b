import type { ImportTarget } from '#formats/documents'
import { createCanvas, loadImage } from '@napi-rs/canvas'

interface RecordingTarget extends ImportTarget {
  images: Uint8Array[]
  /** Each is a page's number and a description. */
  omissions: string[]
}

export function createRecordingTarget(): RecordingTarget {
  const images: Uint8Array[] = []
  const omissions: string[] = []
  return {
    images,
    omissions,
    saveImage: (image, extension) => `${images.push(image)}.${extension}`,
    reportOmission: (description, page) => omissions.push(`${page}: ${description}`),
    reportProgress() {},
  }
}

/** Counts the pixels in which one channel is clearly the strongest. */
export async function countPixels(bytes: Uint8Array, color: 'red' | 'blue'): Promise<number> {
  const image = await loadImage(bytes)
  const context = createCanvas(image.width, image.height).getContext('2d')
  context.drawImage(image, 0, 0)

  const { data } = context.getImageData(0, 0, image.width, image.height)
  const channel = color === 'red' ? 0 : 2
  let count = 0
  for (let index = 0; index < data.length; index += 4) if (data[index + channel]! - data[index + 1]! > 5) count++
  return count
}
