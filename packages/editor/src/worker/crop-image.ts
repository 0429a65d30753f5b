import type { Crop } from '#formats/files'

const JPEG_QUALITY = 0.92

/** Crops an image with the browser's codecs. */
export async function cropImage(bytes: Uint8Array, crop: Crop, type: string): Promise<Uint8Array> {
  const bitmap = await createImageBitmap(new Blob([bytes as BlobPart]))
  try {
    const left = Math.round(bitmap.width * crop.left)
    const top = Math.round(bitmap.height * crop.top)
    const width = Math.round(bitmap.width * (1 - crop.right)) - left
    const height = Math.round(bitmap.height * (1 - crop.bottom)) - top
    const canvas = new OffscreenCanvas(width, height)
    canvas.getContext('2d')?.drawImage(bitmap, -left, -top)
    return new Uint8Array(await (await canvas.convertToBlob({ type, quality: JPEG_QUALITY })).arrayBuffer())
  } finally {
    bitmap.close()
  }
}
