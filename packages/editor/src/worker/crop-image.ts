import type { Crop } from '#formats/files'
import { drawCrop, JPEG_QUALITY } from '#formats/images'

/** Crops an image with the browser's codecs. */
export async function cropImage(bytes: Uint8Array, crop: Crop, type: string): Promise<Uint8Array> {
  const bitmap = await createImageBitmap(new Blob([bytes as BlobPart]))
  try {
    const { canvas } = drawCrop(bitmap, crop, (width, height) => new OffscreenCanvas(width, height).getContext('2d')!)
    return new Uint8Array(await (await canvas.convertToBlob({ type, quality: JPEG_QUALITY })).arrayBuffer())
  } finally {
    bitmap.close()
  }
}
